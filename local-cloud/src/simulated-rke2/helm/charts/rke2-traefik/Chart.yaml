apiVersion: v2
name: rke2-traefik
description: What stands for RKE2's Traefik in the local cloud.
version: 1.0.0
