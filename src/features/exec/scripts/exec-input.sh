# Functions that receive the encrypted stdin of a command. exec.py passes the file `input` on, and deletes it.
source lib/command-directory.sh
mkdir -p "$COMMAND_DIRECTORY"
cd "$COMMAND_DIRECTORY" || exit
# A second delivery of a step may arrive at any time.
exec 9>input.lock
flock 9

create_input_key() {
  command -v openssl >/dev/null || fail 'input for a command needs openssl, which is not installed'
  if [ ! -e key.pem ]; then
    openssl genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out key.new 2>/dev/null
    mv key.new key.pem
  fi
  local key
  key=$(openssl pkey -in key.pem -pubout)
  answer "{\"key\":\"${key//$'\n'/\\n}\"}"
}

write_input_part() {
  if [ ! -e decrypted ]; then base64 -d <<<"${DATA:?}" >"part-${PART:?}"; fi
  answer '{}'
}

password() {
  sed -n "s/^${AWS_SSM_INSTANCE_ID:?} //p" <<<"${PASSWORDS:?}" | base64 -d |
    openssl pkeyutl -decrypt -inkey key.pem -pkeyopt rsa_padding_mode:oaep
}

decrypt_input() {
  if [ ! -e decrypted ]; then
    trap 'on_exit; rm -f key.pem part-* input.new' EXIT
    seq -f 'part-%.0f' 0 $((${PARTS:?} - 1)) | xargs cat |
      openssl enc -d -aes-256-cbc -pbkdf2 -iter 1 -md sha256 -pass file:<(password) | gunzip >input.new
    mv input.new input
    touch decrypted
    # The command has already ended without its input.
    if [ -e result.json.gz ]; then rm -f input; fi
  fi
  answer '{}'
}
