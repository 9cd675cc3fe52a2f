"""Prints what RKE2 could not apply in its latest round over its manifests. A round takes place every 15 s (k3s, pkg/deploy)."""
import json
import subprocess

journal = subprocess.run(
    ["journalctl", "--unit=rke2-server", "--since=-20s", "--output=cat", "--no-pager"],
    stdout=subprocess.PIPE,
    stderr=subprocess.DEVNULL,
)
failed = [line for line in journal.stdout.decode(errors="replace").splitlines() if "Failed to process config" in line]
print(json.dumps({"message": failed[-1][:6000] if failed else ""}))
