# Starts rke2-server on an existing member. It has its configuration and its data, so it does not join again.
systemctl enable rke2-server
# systemd does not reset the counter if a unit is stopped between two attempts, and old failures would count as new ones.
systemctl reset-failed rke2-server || true
systemctl start --no-block rke2-server
answer '{"started":true}'
