# Starts to download RKE2 and does not wait for it, as user data does for RKE2's own releases: while the first server starts, the other machines are idle.
# The installation waits for the download, and reports any failure.
source lib/install.sh
(stage_rke2) </dev/null 3>&- &
answer '{"started":true}'
