apiVersion: v2
name: rke2-cilium
description: What stands for Cilium in the local cloud, under the real chart's names and values.
version: 1.20.4
appVersion: 1.20.4
