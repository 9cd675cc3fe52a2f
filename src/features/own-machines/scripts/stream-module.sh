# The module of nginx for TCP. The owner's nginx may have it built in, or keep its modules in a place of its own.

has_builtin_stream() { [[ "$(nginx -V 2>&1) " = *'--with-stream '* ]]; }

# Prints the file that this nginx must load, if there is one.
find_stream_module() {
  local file own
  if has_builtin_stream; then return; fi
  own=$(nginx -V 2>&1 | sed -nE 's/.*--modules-path=([^ ]+).*/\1/p') || true
  for file in {"$own",/usr/lib*/nginx/modules}/ngx_stream_module.so; do
    if [ -e "$file" ]; then echo "$file" && return; fi
  done
}
