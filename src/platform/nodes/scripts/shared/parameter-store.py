"""Reads or writes one parameter of Parameter Store with the machine's own role; only Python's standard library.

  parameter-store.py get NAME                  prints the value
  parameter-store.py put NAME [KEY=VALUE ...]    stores standard input as a SecureString, with these tags when it is new

The variable KMS_KEY names the key that encrypts it.

curl could sign since 7.75, but before 7.86 (Ubuntu 22.04, RHEL 9) it leaves the session token unsigned.
"""
from http.client import HTTPException


def call(target, request):
    """Calls SSM. Retries errors, because it may take some seconds until a new role works everywhere."""
    body = json.dumps(request).encode()
    headers = {"content-type": "application/x-amz-json-1.1", "x-amz-target": "AmazonSSM." + target}
    for attempt in range(6):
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
        if final or attempt == 5:
            raise SystemExit(kind if final else f"{target} {request['Name']}: {kind} {message} (from {source})")
        time.sleep(0.5 * 2**attempt)


def put(name, value, tags):
    # Above 4 KB a parameter needs the advanced tier, which costs money.
    tier = "Advanced" if len(value.encode()) > 4096 else "Standard"
    request = {"Name": name, "Value": value, "Type": "SecureString", "Tier": tier}
    if os.environ.get("KMS_KEY"):
        request["KeyId"] = os.environ["KMS_KEY"]
    try:
        # Tags can only be set when the parameter is created.
        call("PutParameter", {**request, "Tags": tags})
    except SystemExit as refusal:
        if refusal.code != "ParameterAlreadyExists":
            raise
        call("PutParameter", {**request, "Overwrite": True})


def main(action, name, *pairs):
    if action == "get":
        sys.stdout.write(call("GetParameter", {"Name": name, "WithDecryption": True})["Parameter"]["Value"])
    else:
        tags = [dict(zip(("Key", "Value"), pair.split("=", 1))) for pair in pairs]
        put(name, sys.stdin.read(), tags)


main(*sys.argv[1:])
