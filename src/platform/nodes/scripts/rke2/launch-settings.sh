# Reads the mirror of RKE2 from cloud-init's copy of the user data, for a cluster without stored settings.
url=$(sed -n "s/^export ARTIFACTS_URL='\([^\"\\]*\)'$/\1/p" /var/lib/cloud/instance/user-data.txt)
answer "{\"artifactsUrl\":\"$url\"}"
