#!/usr/bin/env bash
# Fails on what a step with cloud: local only warns of: nodes that had to install RKE2 themselves, and pods of kube-system that are not ready.
set -euo pipefail
log=$(<"$RUNNER_TEMP/local-cloud.log")
if grep '^warning: ' <<<"$log"; then exit 1; fi
kubectl wait pods --all --namespace kube-system --field-selector 'status.phase!=Succeeded' --for condition=Ready --timeout 2m
