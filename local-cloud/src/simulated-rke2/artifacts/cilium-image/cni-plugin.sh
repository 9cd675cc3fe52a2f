#!/bin/sh
# Called by containerd on the machine, so it uses the machine's node.js instead of the image's.
exec /opt/local-cloud/node "${0%/*}/cilium-local-cloud/rke2.js" cilium "${0##*/}"
