# What keepalived's two health checks share. They set `dir` and `floating` first.
: "${dir:?}" "${floating:?}"

# readyz ADDRESS SECONDS [PORT]: asks the API there whether it is ready. Returns curl's exit code.
# The owner's .curlrc and proxy are not meant for this request.
readyz() {
  curl -q --noproxy '*' -sf -m "$2" -o /dev/null --cacert "$dir/identity.pem" --cert "$dir/identity.pem" \
    --connect-to "$floating:6443:$1:${3:-6443}" "https://$floating:6443/readyz"
}

list_servers() { sed -nE 's/^ *server (.+):6443 .*/\1/p' "$dir/nginx.conf"; }
