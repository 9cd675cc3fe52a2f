# Sets what RKE2's helm controller does after a chart has failed. OBJECTS are HelmCharts and HelmChartConfigs as KIND/NAME, and POLICY is `retry` or
# `abort`. Their CRDs fill a missing policy with `reinstall`, which uninstalls the chart (k3s-io/helm-controller, pkg/crds).
: "${OBJECTS:?}" "${POLICY:?}"
source lib/kube.sh
in_system() { kube -n kube-system "$@"; }

set_policies() {
  local object policy
  for object in $OBJECTS; do
    policy=$(in_system get "$object" --ignore-not-found -o 'jsonpath={.kind}:{.spec.failurePolicy}')
    [ "$policy" ] || continue
    if [ "${policy#*:}" != "$POLICY" ]; then
      in_system patch "$object" --type merge -p "{\"spec\":{\"failurePolicy\":\"$POLICY\"}}"
    fi
    # With `abort`, Helm's record of a failure would keep the chart from being tried again.
    if [ "$POLICY" = abort ]; then
      in_system delete secrets -l "owner=helm,name=${object#*/},status=failed" --ignore-not-found
    fi
  done
}
