import type { CreateTargetGroupInput } from '@aws-sdk/client-elastic-load-balancing-v2'
import { AwsFault } from '../../wire/service.ts'
import type { HealthCheck } from '../../world/target-group.ts'

type CheckInput = Pick<
  CreateTargetGroupInput,
  | 'HealthCheckProtocol'
  | 'HealthCheckPort'
  | 'HealthCheckPath'
  | 'Matcher'
  | 'HealthCheckIntervalSeconds'
  | 'HealthCheckTimeoutSeconds'
  | 'HealthyThresholdCount'
  | 'UnhealthyThresholdCount'
>

/** Merges the request into the previous settings. @throws AwsFault for any protocol but TCP and HTTPS, or a timeout longer than the interval */
export function healthCheckOf(input: CheckInput, before: HealthCheck): HealthCheck {
  const port = input.HealthCheckPort ?? before.port
  if (port !== 'traffic-port' && !(/^\d+$/.test(port) && Number(port) >= 1 && Number(port) <= 65_535))
    throw new AwsFault(
      'ValidationError',
      `Health check port '${port}' must be 'traffic-port' or between 1 and 65535`,
    )
  const check: HealthCheck = {
    port,
    ...requestOf(input, before),
    intervalSeconds: input.HealthCheckIntervalSeconds ?? before.intervalSeconds,
    timeoutSeconds: input.HealthCheckTimeoutSeconds ?? before.timeoutSeconds,
    healthyThreshold: input.HealthyThresholdCount ?? before.healthyThreshold,
    unhealthyThreshold: input.UnhealthyThresholdCount ?? before.unhealthyThreshold,
  }
  if (check.timeoutSeconds > check.intervalSeconds)
    throw new AwsFault(
      'ValidationError',
      `Health check interval must be greater than or equal to the timeout (${check.intervalSeconds} < ${check.timeoutSeconds})`,
    )
  return check
}

function requestOf(input: CheckInput, { https }: HealthCheck): Pick<HealthCheck, 'https'> {
  const protocol = input.HealthCheckProtocol ?? (https ? 'HTTPS' : 'TCP')
  if (protocol === 'TCP') {
    if (input.HealthCheckPath === undefined && input.Matcher === undefined) return {}
    throw new AwsFault(
      'ValidationError',
      'Health check paths and matchers are not supported for TCP health checks',
    )
  }
  if (protocol !== 'HTTPS')
    throw new AwsFault(
      'InvalidConfigurationRequest',
      'the local cloud supports only TCP and HTTPS health checks',
    )
  const codes = input.Matcher?.HttpCode ?? https?.codes ?? '200-399'
  if (!codes.split(/[,-]/).every((code) => /^[2-5]\d\d$/.test(code)))
    throw new AwsFault(
      'ValidationError',
      `Health check matcher HTTP code '${codes}' must be within '200-599' inclusive`,
    )
  return { https: { path: input.HealthCheckPath ?? https?.path ?? '/', codes } }
}
