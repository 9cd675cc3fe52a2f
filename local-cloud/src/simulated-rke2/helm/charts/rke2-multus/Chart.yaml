apiVersion: v2
name: rke2-multus
description: What stands for Multus in the local cloud. It does nothing.
version: 1.0.0
