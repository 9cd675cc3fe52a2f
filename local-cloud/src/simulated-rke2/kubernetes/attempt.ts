import { EtcdError } from '../etcd/gateway.ts'
import { ApiError } from './api-client.ts'

/** Runs a controller's step. Errors of the API or etcd are ignored, because the step will be repeated. */
export async function attempt(step: () => Promise<void>): Promise<void> {
  try {
    await step()
  } catch (error) {
    if (!(error instanceof ApiError) && !(error instanceof EtcdError)) throw error
  }
}
