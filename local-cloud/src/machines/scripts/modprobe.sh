#!/bin/sh
# Replaces modprobe: a machine can't load modules, so this checks whether the kernel has them. Our Cilium doesn't encrypt, so it
# needs no WireGuard.
for module; do
  case $module in -*) continue ;; esac
  if [ "$module" = wireguard ] && [ ! -e /opt/local-cloud/real-cilium ]; then continue; fi
  name=$(printf %s "$module" | tr - _)
  [ -e "/sys/module/$name" ] || grep -qw "$module" /proc/filesystems || {
    printf 'modprobe: FATAL: Module %s not found in directory /lib/modules/%s\n' "$module" "$(uname -r)" >&2
    exit 1
  }
done
