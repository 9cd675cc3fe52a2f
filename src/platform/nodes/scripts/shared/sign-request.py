# Signs requests to AWS with the machine's own role. Included before other programs.
import datetime
import hashlib
import hmac
import json
import os
import re
import sys
import time
import urllib.error
import urllib.parse
import urllib.request

METADATA = "http://169.254.169.254/latest/"
OUTSIDE_EC2 = os.environ.get("AWS_SSM_INSTANCE_ID", "").startswith("mi-")
# In EC2, a proxy is only for downloads, unless it is that of node-proxy.
USES_PROXY = OUTSIDE_EC2 or "HAS_NODE_PROXY" in os.environ
OPENER = urllib.request.build_opener(*([] if USES_PROXY else [urllib.request.ProxyHandler({})]))


def http(url, method="GET", headers=None, body=None):
    request = urllib.request.Request(url, data=body, headers=headers or {}, method=method)
    with OPENER.open(request, timeout=10) as response:
        return response.read().decode()


def metadata(token, path):
    return http(METADATA + path, headers={"X-aws-ec2-metadata-token": token})


def read_text(path):
    try:
        with open(path, encoding="utf-8", errors="replace") as file:
            return file.read()
    except FileNotFoundError:
        return ""


def shared_keys():
    """Outside EC2 the SSM agent keeps the keys of its role in a profile, and renews them."""
    # The agent notes their place. It also sets the variables, but without a ShareProfile, AWS_PROFILE may be the owner's.
    noted = dict(re.findall(r'"(Share\w+)":\s*"([^"]*)"', read_text("/var/lib/amazon/ssm/runtimeconfig/identity_config.json")))
    path = noted.get("ShareFile") or os.environ.get("AWS_SHARED_CREDENTIALS_FILE") or "/root/.aws/credentials"
    profiles = [noted.get("ShareProfile") or "default"] if noted else []
    profiles.append(os.environ.get("AWS_PROFILE") or "default")
    # configparser would fail on the owner's part of the file, and quote its secrets.
    sections = dict(re.findall(r"(?ms)^\[([^]\n]*)\](.*?)(?=^\[|\Z)", read_text(path)))
    for profile in profiles:
        keys = dict(re.findall(r"(?m)^aws_(\w+) *= *(\S+)", sections.get(profile, "")))
        if "session_token" in keys:
            return {"AccessKeyId": keys["access_key_id"], "SecretAccessKey": keys["secret_access_key"], "Token": keys["session_token"]}
    raise OSError(f"the SSM agent's keys are not in the profile {profiles[0]} of {path}")


def caller():
    """The region, the domain of AWS if it is known, and the credentials."""
    if OUTSIDE_EC2:
        region = os.environ["AWS_SSM_REGION_NAME"]
        return region, None, shared_keys()
    token = http(METADATA + "api/token", "PUT", {"X-aws-ec2-metadata-token-ttl-seconds": "60"})
    roles = "meta-data/iam/security-credentials/"
    role = metadata(token, roles).split()[0]
    region = os.environ.get("AWS_SSM_REGION_NAME") or metadata(token, "meta-data/placement/region")
    return region, metadata(token, "meta-data/services/domain"), json.loads(metadata(token, roles + role))


def sign(key, text):
    return hmac.new(key, text.encode(), hashlib.sha256).digest()


def signed_headers(method, url, headers, body_hash, place, keys):
    """AWS Signature Version 4. `place` is region and service. The query of the URL must be sorted."""
    now = datetime.datetime.now(datetime.timezone.utc).strftime("%Y%m%dT%H%M%SZ")
    url = urllib.parse.urlsplit(url)
    headers = dict(sorted({**headers, "host": url.netloc, "x-amz-date": now, "x-amz-security-token": keys["Token"]}.items()))
    names = ";".join(headers)
    canonical = "\n".join(
        [method, url.path, url.query, *(f"{name}:{value}" for name, value in headers.items()), "", names, body_hash]
    )
    scope = "/".join([now[:8], *place, "aws4_request"])
    text = "\n".join(["AWS4-HMAC-SHA256", now, scope, hashlib.sha256(canonical.encode()).hexdigest()])
    key = ("AWS4" + keys["SecretAccessKey"]).encode()
    for part in scope.split("/"):
        key = sign(key, part)
    signature = hmac.new(key, text.encode(), hashlib.sha256).hexdigest()
    headers["authorization"] = (
        f"AWS4-HMAC-SHA256 Credential={keys['AccessKeyId']}/{scope}, SignedHeaders={names}, Signature={signature}"
    )
    return headers
