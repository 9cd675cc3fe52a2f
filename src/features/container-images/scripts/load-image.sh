# Reads the URL of an image's archive, and runs load-image.py. The URL is a secret, so it is in no argument.
source lib/parameter-store.sh
exec 9>"$OWN_DATA/load-image.lock"
flock 9

# Parameter Store may still answer with the URL of the previous image.
read_url() {
  local url
  for _ in 1 2 3 4 5; do
    url=$(parameter_store get "$URL_PARAMETER" 2>&1) || break
    if [[ $url == *"$FILE?"* ]]; then
      export IMAGE_URL=$url
      return
    fi
    url='it has the URL of another image'
    sleep 1
  done
  export URL_FAULT="cannot read parameter $URL_PARAMETER: $url"
}

if [ -n "${URL_PARAMETER:-}" ]; then read_url; fi
load_image
