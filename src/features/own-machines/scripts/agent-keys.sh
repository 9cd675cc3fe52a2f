# shellcheck shell=sh
# The profile in which the SSM agent keeps the temporary keys of its role. All other profiles in that file are the owner's.
setting() { grep -soP "\"$1\"\s*:\s*\"\K[^\"]+" "$2" || echo "$3"; }

find_keys() {
  profile=$(setting ShareProfile /etc/amazon/ssm/amazon-ssm-agent.json default)
  keys=/root/.aws/credentials
  identity=/var/lib/amazon/ssm/runtimeconfig/identity_config.json
  # The agent's environment may name another file.
  if grep -qs OnPrem $identity; then keys=$(setting ShareFile $identity $keys); fi
  heading="/^\[$profile\]/"
}

has_keys() { sed -n "$heading,/^\[/p" "$keys" 2>/dev/null | grep -q ^aws_session_token; }

# No variable in braces: systemd would expand it in the command of a unit.
forget_keys() { if has_keys; then sed -i --follow-symlinks "$heading,/^\[/{$heading d;/^\[/!d}" "$keys"; fi; }
