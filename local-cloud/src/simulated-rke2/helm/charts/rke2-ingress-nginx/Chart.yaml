apiVersion: v2
name: rke2-ingress-nginx
description: What stands for RKE2's ingress-nginx in the local cloud.
version: 1.0.0
