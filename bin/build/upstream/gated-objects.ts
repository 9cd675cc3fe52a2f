import { at } from '../../../src/decisions/cilium/cilium-rules.ts'
import { isObject, type YamlObject } from '../../../src/decisions/values/yaml-object.ts'

const KINDS =
  /^(CustomResourceDefinition|APIService|Deployment|DaemonSet|StatefulSet|(Cron)?Job)$|WebhookConfiguration$|Policy(Binding)?$/

/** Names an object of a chart, once for each of its webhooks. Empty unless its kind can change a verdict. */
export function gatedNames(object: YamlObject): string[] {
  const { kind, webhooks } = object
  if (!KINDS.test(String(kind))) return []
  const name = `${kind}/${at(object, 'metadata.name')}`
  if (Array.isArray(webhooks))
    return webhooks
      .filter(isObject)
      .map((one) => `${name} with ${one['name']} (${one['failurePolicy'] ?? 'Fail'})`)
  return [at(object, 'spec.conversion.strategy') === 'Webhook' ? `${name} with a conversion webhook` : name]
}

/** Those with which a real cluster has passed its checks. docs/what-is-tested.md lists the releases. */
export const VERIFIED_OBJECTS: readonly string[] = [
  'APIService/v1beta1.metrics.k8s.io',
  'CronJob/rke2-security-responder',
  'CustomResourceDefinition/accesscontrolpolicies.hub.traefik.io',
  'CustomResourceDefinition/aiservices.hub.traefik.io',
  'CustomResourceDefinition/apiaccesses.hub.traefik.io',
  'CustomResourceDefinition/apiauths.hub.traefik.io',
  'CustomResourceDefinition/apibundles.hub.traefik.io',
  'CustomResourceDefinition/apicatalogitems.hub.traefik.io',
  'CustomResourceDefinition/apiplans.hub.traefik.io',
  'CustomResourceDefinition/apiportalauths.hub.traefik.io',
  'CustomResourceDefinition/apiportals.hub.traefik.io',
  'CustomResourceDefinition/apiratelimits.hub.traefik.io',
  'CustomResourceDefinition/apis.hub.traefik.io',
  'CustomResourceDefinition/apiversions.hub.traefik.io',
  'CustomResourceDefinition/backendtlspolicies.gateway.networking.k8s.io',
  'CustomResourceDefinition/contentitems.hub.traefik.io',
  'CustomResourceDefinition/gatewayclasses.gateway.networking.k8s.io',
  'CustomResourceDefinition/gateways.gateway.networking.k8s.io',
  'CustomResourceDefinition/grpcroutes.gateway.networking.k8s.io',
  'CustomResourceDefinition/httproutes.gateway.networking.k8s.io',
  'CustomResourceDefinition/ingressroutes.traefik.io',
  'CustomResourceDefinition/ingressroutetcps.traefik.io',
  'CustomResourceDefinition/ingressrouteudps.traefik.io',
  'CustomResourceDefinition/listenersets.gateway.networking.k8s.io',
  'CustomResourceDefinition/managedapplications.hub.traefik.io',
  'CustomResourceDefinition/managedsubscriptions.hub.traefik.io',
  'CustomResourceDefinition/middlewares.traefik.io',
  'CustomResourceDefinition/middlewaretcps.traefik.io',
  'CustomResourceDefinition/referencegrants.gateway.networking.k8s.io',
  'CustomResourceDefinition/serverstransports.traefik.io',
  'CustomResourceDefinition/serverstransporttcps.traefik.io',
  'CustomResourceDefinition/tlsoptions.traefik.io',
  'CustomResourceDefinition/tlsroutes.gateway.networking.k8s.io',
  'CustomResourceDefinition/tlsstores.traefik.io',
  'CustomResourceDefinition/traefikservices.traefik.io',
  'CustomResourceDefinition/uplinks.hub.traefik.io',
  'CustomResourceDefinition/volumegroupsnapshotclasses.groupsnapshot.storage.k8s.io',
  'CustomResourceDefinition/volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io',
  'CustomResourceDefinition/volumegroupsnapshotcontents.groupsnapshot.storage.k8s.io with a conversion webhook',
  'CustomResourceDefinition/volumegroupsnapshots.groupsnapshot.storage.k8s.io',
  'CustomResourceDefinition/volumesnapshotclasses.snapshot.storage.k8s.io',
  'CustomResourceDefinition/volumesnapshotcontents.snapshot.storage.k8s.io',
  'CustomResourceDefinition/volumesnapshots.snapshot.storage.k8s.io',
  'DaemonSet/cilium',
  'DaemonSet/rke2-ingress-nginx-controller',
  'DaemonSet/rke2-traefik',
  'Deployment/cilium-operator',
  'Deployment/hubble-relay',
  'Deployment/hubble-ui',
  'Deployment/rke2-coredns-rke2-coredns',
  'Deployment/rke2-coredns-rke2-coredns-autoscaler',
  'Deployment/rke2-metrics-server',
  'Deployment/rke2-snapshot-controller',
  'Job/rke2-ingress-nginx-admission-create',
  'Job/rke2-ingress-nginx-admission-patch',
  'ValidatingAdmissionPolicy/safe-upgrades.gateway.networking.k8s.io',
  'ValidatingAdmissionPolicyBinding/safe-upgrades.gateway.networking.k8s.io',
  'ValidatingWebhookConfiguration/rke2-ingress-nginx-admission with validate.nginx.ingress.kubernetes.io (Fail)',
]
