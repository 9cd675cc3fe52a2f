#!/bin/sh
# One program with many names: the name selects what it does.
exec /usr/bin/node /opt/cilium/rke2.js cilium "${0##*/}" "$@"
