apiVersion: v2
name: rke2-coredns
description: What stands for RKE2's coredns in the local cloud.
version: 1.0.0
