import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Resource } from '../store/resources.ts'
import type { Api } from './api.ts'
import type { Identity } from './identity.ts'
import type { RequestInfo } from './request-info.ts'

export type ResourceInfo = Extract<RequestInfo, { about: 'resource' }>

/** A resource request with the context for its handler. */
export interface ResourceCall {
  api: Api
  identity: Identity
  request: IncomingMessage
  response: ServerResponse
  query: URLSearchParams
  info: ResourceInfo
  resource: Resource
}
