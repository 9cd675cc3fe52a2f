import {
  GetAWSDefaultServiceQuotaCommand,
  GetServiceQuotaCommand,
  type ServiceQuotasClient,
} from '@aws-sdk/client-service-quotas'
import type { QuotaName } from '../../decisions/machines/quota.ts'
import { ignoreErrors } from './errors.ts'

/** The account's quota, or AWS's default if Service Quotas has no value for the account. */
export async function readQuota(
  client: ServiceQuotasClient,
  { serviceCode, code }: QuotaName,
): Promise<number> {
  const which = { ServiceCode: serviceCode, QuotaCode: code }
  const granted = await ignoreErrors(['NoSuchResource'], client.send(new GetServiceQuotaCommand(which)))
  const { Quota: quota } = granted ?? (await client.send(new GetAWSDefaultServiceQuotaCommand(which)))
  if (quota?.Value === undefined) throw new Error(`Service Quotas has no value for ${serviceCode}/${code}`)
  return quota.Value
}
