// What changes between the supported minors of Kubernetes, by the minor that changes it. From kubernetes/kubernetes,
// test/compatibility_lifecycle/reference/versioned_feature_list.yaml at v1.33.0 to v1.37.0, and compared with a later patch of each minor.

/** Feature gates that no longer exist. */
export const REMOVED_GATES: Readonly<Record<number, string>> = {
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
export const LOCKED_GATES: Readonly<Record<number, string>> = {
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
