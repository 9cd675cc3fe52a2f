# The id of this machine, for scripts that the SSM agent does not run.
instance_id() {
  local token ask=(curl -fsS --noproxy '*' --max-time 5 --retry 5 --retry-connrefused)
  token=$("${ask[@]}" -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 60' http://169.254.169.254/latest/api/token) &&
    "${ask[@]}" -H "X-aws-ec2-metadata-token: $token" http://169.254.169.254/latest/meta-data/instance-id
}

# Whether a command has reached this machine, and not only the one that its disk was saved from. See ready.sh.
has_answered() {
  local id
  id=$(instance_id) && grep -qsxF "$id" /var/lib/rke2-action/ready
}
