# The first script on a machine checks for Python, which most other scripts need.
require_python() {
  local version
  version=$(python3 -V 2>/dev/null) || fail 'nodes need Python 3.6 or later, but python3 is not installed'
  if [[ $version = 'Python 3.'[0-5].* ]]; then fail "nodes need Python 3.6 or later, but python3 is $version"; fi
}
