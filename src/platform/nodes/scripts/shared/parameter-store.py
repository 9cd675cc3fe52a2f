"""Reads or writes one parameter of Parameter Store with the machine's own role; only Python's standard library.

  parameter-store.py get NAME                  prints the value
  parameter-store.py put NAME [KEY=VALUE ...]    stores standard input as a SecureString, with these tags when it is new

The variable KMS_KEY names the key that encrypts it.

curl could sign since 7.75, but before 7.86 (Ubuntu 22.04, RHEL 9) it leaves the session token unsigned.
"""
import hashlib, json, os, random, sys, time, urllib.error
from http.client import HTTPException

# An account has 40 reads a second in each region ("Managing Parameter Store throughput"), so 1,000 agents that read two parameters need 50 s.
# Run Command gives a script at least 120 s, and 300 s to one that reads three.
RETRY_SECONDS = 90
THROTTLED = ("ThrottlingException", "TooManyUpdates")


def call(target, request, deadline):
    """Calls SSM. Retries throttling until the deadline, and other errors five times: it may take seconds until a new role works everywhere."""
    body = json.dumps(request).encode()
    headers = {"content-type": "application/x-amz-json-1.1", "x-amz-target": "AmazonSSM." + target}
    failures = throttles = 0
    while True:
        source = "the credentials of this machine"
        try:
            region, domain, keys = caller()
            source = url = ssm_endpoint(region, domain) + "/"
            signed = signed_headers("POST", url, headers, hashlib.sha256(body).hexdigest(), (region, "ssm"), keys)
            return json.loads(http(url, "POST", signed, body) or "{}")
        except urllib.error.HTTPError as error:
            try:
                refusal = json.loads(error.read().decode()) if error.fp else {}
            except (ValueError, OSError, HTTPException):
                # A proxy or a load balancer answers in HTML.
                refusal = {}
            kind = str(refusal.get("__type", error.code)).split("#")[-1]
            message = refusal.get("message") or refusal.get("Message") or ""
            final = kind in ("ParameterNotFound", "ParameterAlreadyExists", "ValidationException")
        except (urllib.error.URLError, OSError, HTTPException) as error:
            kind, message, final = type(error).__name__, str(error), False
        if kind in THROTTLED:
            # At random, or nodes that were throttled together would also come back together.
            pause, throttles = random.uniform(0, min(8, 2**throttles)), throttles + 1
        else:
            pause, failures = 0.5 * 2**failures, failures + 1
        if final or failures == 6 or time.monotonic() + pause > deadline:
            raise SystemExit(kind if final else f"{target} {request['Name']}: {kind} {message} (from {source})")
        time.sleep(pause)


def put(name, value, tags, deadline):
    # Above 4 KB a parameter needs the advanced tier, which costs money.
    tier = "Advanced" if len(value.encode()) > 4096 else "Standard"
    request = {"Name": name, "Value": value, "Type": "SecureString", "Tier": tier}
    if os.environ.get("KMS_KEY"):
        request["KeyId"] = os.environ["KMS_KEY"]
    try:
        # Tags can only be set when the parameter is created.
        call("PutParameter", {**request, "Tags": tags}, deadline)
    except SystemExit as refusal:
        if refusal.code != "ParameterAlreadyExists":
            raise
        call("PutParameter", {**request, "Overwrite": True}, deadline)


def main(action, name, *pairs):
    deadline = time.monotonic() + RETRY_SECONDS
    if action == "get":
        sys.stdout.write(call("GetParameter", {"Name": name, "WithDecryption": True}, deadline)["Parameter"]["Value"])
    else:
        tags = [dict(zip(("Key", "Value"), pair.split("=", 1))) for pair in pairs]
        put(name, sys.stdin.read(), tags, deadline)


main(*sys.argv[1:])
