"""The library for programs that run on nodes. Standard library only, for Python 3.6 and later."""
