import os


def ssm_endpoint(region, domain=None, service="ssm"):
    """Where Systems Manager, or another service, answers. Each partition has a domain of its own; an instance's metadata names it."""
    named = os.environ.get("AWS_ENDPOINT_URL_" + service.upper()) or os.environ.get("AWS_ENDPOINT_URL")
    domain = domain or {"cn": "amazonaws.com.cn", "eusc": "amazonaws.eu"}.get(region.split("-")[0], "amazonaws.com")
    return (named or f"https://{service}.{region}.{domain}").rstrip("/")
