#!/bin/sh
# Replaces the scripts by which Cilium's own image prepares a node for eBPF, or cleans up.
echo "${0##*/}: nothing to do in the local cloud, whose Cilium has no eBPF"
