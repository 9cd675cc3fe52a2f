import type { ClusterSpec } from '../table/spec.ts'

/**
 * Whether the kubelet has a program that logs in to registries with the machine’s role, such as ecr-credential-provider. That program has to be in the
 * user’s image.
 */
export const hasCredentialProvider = ({
  rke2Config = {},
  rke2ServerConfig = {},
  rke2AgentConfig = {},
}: Partial<Pick<ClusterSpec, 'rke2Config' | 'rke2ServerConfig' | 'rke2AgentConfig'>>): boolean =>
  [rke2Config, rke2ServerConfig, rke2AgentConfig].some((file) => file['image-credential-provider-config'])
