"""Prints one line about this machine's login to Tailscale: STATE ADDRESS NAME TAGGED SERVER, with - for what is unknown."""
import json
import subprocess


def tailscale(*arguments):
    try:
        done = subprocess.run(["tailscale", *arguments], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, timeout=15)
        return json.loads(done.stdout or b"{}") or {}
    except (OSError, ValueError, subprocess.TimeoutExpired):
        return {}


status = tailscale("status", "--json")
own = status.get("Self") or {}
addresses = [address for address in status.get("TailscaleIPs") or [] if "." in address]
print(
    status.get("BackendState") or "-",
    (addresses or ["-"])[0],
    (own.get("DNSName") or "").rstrip(".") or "-",
    "tagged" if own.get("Tags") else "untagged",
    (tailscale("debug", "prefs").get("ControlURL") or "-").rstrip("/"),
)
