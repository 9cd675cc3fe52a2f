#!/usr/bin/env bash
# Fails unless a new server with cloud: local has taken each quick way. Where one fails, the start only takes longer, and mostly says nothing.
set -euo pipefail

fail() {
  echo "$1" >&2
  exit 1
}

on_server() { rke2-action exec --on servers -- sh -c "$1"; }
chart() { kubectl get helmchart --namespace kube-system "$1" --output "jsonpath={.spec.$2}"; }

on_server 'test -L /usr/local/bin/rke2' || fail 'The server has installed RKE2 by itself.'
on_server 'test -e /run/skip-waits.log && ! grep . /run/skip-waits.log' || fail 'skip-waits did not run, or has failed.'

log=$(on_server 'journalctl -u rke2-server')
if grep -E 'Waiting for cri connection|not synced|Failed to test etcd connection' <<<"$log"; then fail 'RKE2 has paused.'; fi

[ "$(chart rke2-coredns valuesContent)" ] || fail 'RKE2 has installed its charts without our values.'
[ "$(chart rke2-metrics-server bootstrap)" = true ] || fail 'The charts have waited for Cilium.'

docker build -t shortcuts:1 "$(dirname "$0")/app"
loaded=$(rke2-action load shortcuts:1 2>&1) || fail "$loaded"
if grep 'slower' <<<"$loaded"; then fail 'The image did not go through S3.'; fi
