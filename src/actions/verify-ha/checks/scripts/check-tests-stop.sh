# Deletes a test run, without waiting for the end of the deletion.
source ./check-tests-run.sh

rm -f "$OWN_DATA/$NAMESPACE"-*.gz
[[ ! $INTERRUPT ]] || interrupt_tests
delete_run || fail "the test run is not deleted: HTTP ${code:-}"
answer '{"end":true}'
