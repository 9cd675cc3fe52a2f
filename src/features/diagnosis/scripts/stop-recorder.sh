# The process of record-workloads.py ends within a second once its socket is gone.
rm -f "/dev/shm/rke2-action-${RECORDER:?}.sock" "/dev/shm/rke2-action-$RECORDER".*.gz
answer '{"end":true}'
