import { kubeletFlagName, REMOVED_FLAGS } from './kubelet-flags.ts'
import { numbersOf } from './rke2-releases.ts'
import { type Rke2Settings, splitItems, withoutPlus } from './rke2-settings.ts'

/** The settings for programs with Kubernetes' own feature gates. */
const WITH_GATES = ['kubelet-arg', 'kube-apiserver-arg', 'kube-controller-manager-arg', 'kube-scheduler-arg']

/**
 * Arguments with which a program of this version exits at once: flags of the kubelet and feature gates that Kubernetes has removed, and gates
 * that it has locked. A name that is merely unknown is accepted.
 * @param version as far as it is known: v1.35.2+rke2r1, v1.35, stable
 */
export function removedArguments(settings: Rke2Settings, version: string): string[] {
  const { minor = 0 } = numbersOf(version)
  return Object.entries(settings).flatMap(([key, value]) => {
    const setting = withoutPlus(key)
    if (!WITH_GATES.includes(setting)) return []
    const given = [value].flat().map(String)
    const flags = setting === 'kubelet-arg' ? given.flatMap((one) => flagFault(one, minor)) : []
    // A program that emulates an older version has the locks of that version.
    const emulates = given.some((one) => /^(--)?emulated-version=/.test(one))
    const gates = given
      .flatMap((one) => splitItems(/^(?:--)?feature[-_]gates[+-]?=(.*)/.exec(one)?.[1] ?? ''))
      .flatMap((gate) => gateFault(gate.replace(/^kube:/, ''), minor, emulates))
    return [...flags, ...gates].map((fault) => `"${key}" has ${fault}`)
  })
}

/** The minor, up to `minor`, under which a table has this word. */
const minorWith = (table: Readonly<Record<number, string>>, word: string, minor: number) =>
  Object.entries(table).find(
    ([since, words]) => Number(since) <= minor && words.split(/\s+/).includes(word),
  )?.[0]

function flagFault(argument: string, minor: number): string[] {
  const name = kubeletFlagName(argument)
  const since = minorWith(REMOVED_FLAGS, name, minor)
  const remedy = name === 'pod-infra-container-image' ? 'use pause-image' : 'remove it'
  return since ? [`${name}, which was removed in v1.${since}: ${remedy}`] : []
}

function gateFault(gate: string, minor: number, emulates: boolean): string[] {
  const [name = '', value = ''] = gate.split('=').map((part) => part.trim())
  const removed = minorWith(REMOVED_GATES, name, minor)
  if (removed) return [`the feature gate ${name}, which was removed in v1.${removed}: remove it`]
  const opposite = { true: 'false', false: 'true' }[value.toLowerCase()]
  const locked = !emulates && minorWith(LOCKED_GATES, `${name}=${opposite}`, minor)
  return locked ? [`the feature gate ${name}, which is always ${opposite} from v1.${locked}: remove it`] : []
}

// What changes between the supported minors of Kubernetes, by the minor that changes it. From kubernetes/kubernetes,
// test/compatibility_lifecycle/reference/versioned_feature_list.yaml at v1.33.0 to v1.37.0, and compared with a later patch of each minor.

/** Feature gates that no longer exist. */
const REMOVED_GATES: Readonly<Record<number, string>> = {
  34: `DevicePluginCDIDevices ElasticIndexedJob LegacySidecarContainers PodDisruptionConditions StatefulSetStartOrdinal`,
  35: `AllowServiceLBStatusOnNonLB ComponentSLIs CronJobsScheduledAnnotation LoadBalancerIPMode PodIndexLabel
    ProbeHostPodSecurityStandards SizeMemoryBackedVolumes StatefulSetAutoDeletePVC StrictCostEnforcementForVAP
    StrictCostEnforcementForWebhooks UserNamespacesPodSecurityStandards`,
  36: `CSIMigrationPortworx HonorPVReclaimPolicy InPlacePodVerticalScalingAllocatedStatus InTreePluginPortworxUnregister MemoryManager
    ServiceTrafficDistribution StructuredAuthorizationConfiguration TopologyAwareHints WatchFromStorageWithoutResourceVersion`,
  37: `AnonymousAuthConfigurableEndpoints AnyVolumeDataSource APIServerTracing AuthorizeNodeWithSelectors AuthorizeWithSelectors
    BtreeWatchCache ConsistentListFromCache GangScheduling JobBackoffLimitPerIndex JobPodReplacementPolicy JobSuccessPolicy
    LogarithmicScaleDown OrderedNamespaceDeletion PodLifecycleSleepAction PodLifecycleSleepActionAllowZero
    PreventStaticPodAPIReferences RelaxedDNSSearchValidation ResilientWatchCacheInitialization RetryGenerateName
    SchedulerQueueingHints SidecarContainers StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf
    StructuredAuthenticationConfiguration WorkloadAwarePreemption`,
}

/** Feature gates that can only have this value. */
const LOCKED_GATES: Readonly<Record<number, string>> = {
  34: `AnonymousAuthConfigurableEndpoints=true APIServerTracing=true AuthorizeNodeWithSelectors=true AuthorizeWithSelectors=true
    ConsistentListFromCache=true JobPodReplacementPolicy=true KubeletCgroupDriverFromCRI=true KubeletTracing=true
    MultiCIDRServiceAllocator=true NodeSwap=true OrderedNamespaceDeletion=true PodLifecycleSleepAction=true
    PodLifecycleSleepActionAllowZero=true ProbeHostPodSecurityStandards=true RecoverVolumeExpansionFailure=true
    RelaxedDNSSearchValidation=true RelaxedEnvironmentVariableValidation=true ResilientWatchCacheInitialization=true
    SchedulerQueueingHints=true SeparateTaintEvictionController=true StreamingCollectionEncodingToJSON=true
    StreamingCollectionEncodingToProtobuf=true StructuredAuthenticationConfiguration=true WinDSR=true WinOverlay=true`,
  35: `AggregatedDiscoveryRemoveBetaType=true AllowOverwriteTerminationGracePeriodSeconds=false DisableAllocatorDualWrite=true
    DynamicResourceAllocation=true ExecProbeTimeout=true ImageMaximumGCAge=true InPlacePodVerticalScaling=true JobManagedBy=true
    PodObservedGenerationTracking=true PreferSameTrafficDistribution=true SupplementalGroupsPolicy=true SystemdWatchdog=true`,
  36: `CSIServiceAccountTokenSecrets=true DeclarativeValidation=true DisableNodeKubeProxyVersion=true DRAAdminAccess=true
    ExternalServiceAccountTokenSigner=true GitRepoVolumeDriver=false ImageVolume=true KubeletFineGrainedAuthz=true
    KubeletPodResourcesDynamicResources=true KubeletPodResourcesGet=true KubeletPSI=true MutableCSINodeAllocatableCount=true
    NodeLogQuery=true ProcMountType=true SELinuxChangePolicy=true SELinuxMountReadWriteOncePod=true SeparateCacheWatchRPC=false
    TopologyManagerPolicyOptions=true UserNamespacesSupport=true VolumeAttributesClass=true`,
  37: `DeclarativeValidationTakeover=false DisableCPUQuotaWithExclusiveCPUs=true DRAExtendedResource=true DRAPrioritizedList=true
    DRAResourceClaimDeviceStatus=true HostnameOverride=true HPAConfigurableTolerance=true InPlacePodVerticalScalingInitContainers=true
    NodeDeclaredFeatures=true PLEGOnDemandRelist=true PodReadyToStartContainersCondition=true RelaxedServiceNameValidation=true
    WatchCacheInitializationPostStartHook=true`,
}
