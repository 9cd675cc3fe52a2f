"""The kubelet's reasons for a container without its image. See pod-reasons.ts."""

UNPULLED = 'ErrImagePull', 'ImagePullBackOff', 'InvalidImageName', 'ErrImageNeverPull', 'RegistryUnavailable'
