# For scripts that change objects from a server. If the API server is busy or unavailable, the caller retries.
# If it rejects the request, the script fails.
source lib/kube.sh
missing='' output=''

# Sets `output`, or `missing` to the reason of a failure. After a failure it does nothing more.
try_kubectl() {
  [ -z "$missing" ] || return 0
  if ! output=$(kube "$@" 2>&1); then
    case $output in
      *'Error from server (NotFound)'* | *'Error from server (Forbidden)'* | *'Error from server (Invalid)'* | *'Error from server (BadRequest)'*)
        fail "$output"
        ;;
    esac
    missing=${output##*$'\n'}
    missing=${missing:-kubectl failed}
  fi
}
