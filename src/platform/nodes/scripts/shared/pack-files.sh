# Packs files with `pack_files`, and answers with one part. They are in memory, as the disk may be full.
source lib/kube.sh
: "${ID:?}" "${PART:?}"
packed=/dev/shm/rke2-action-$ID.gz
if ((PART == 0)); then
  find /dev/shm -maxdepth 1 -name 'rke2-action-*.gz' -mmin +60 -delete
  pack_files "$packed"
fi
source lib/file-part.sh
