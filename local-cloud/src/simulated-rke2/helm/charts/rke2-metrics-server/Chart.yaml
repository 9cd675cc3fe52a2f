apiVersion: v2
name: rke2-metrics-server
description: What stands for RKE2's metrics-server in the local cloud.
version: 1.0.0
