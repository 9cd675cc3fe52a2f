#!/bin/sh
exec /usr/local/bin/rke2 containerd "$@"
