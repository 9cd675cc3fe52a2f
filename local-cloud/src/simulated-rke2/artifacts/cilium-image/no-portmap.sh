#!/bin/sh
# The image's entrypoint. The chart starts rancher/hardened-cni-plugins without a command to install the portmap plugin.
echo "no portmap plugin to install: the local cloud's cilium-cni opens host ports itself"
