# parameter_store get|put NAME. parameter-store.ts supplies the program.
# It is an argument of python3, since `put` reads its input.
parameter_store() { KMS_KEY=${KMS_KEY:-} python3 -IS -c "$PARAMETER_STORE_PY" "$@"; }
