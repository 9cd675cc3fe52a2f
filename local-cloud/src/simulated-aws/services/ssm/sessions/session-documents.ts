import { AwsFault } from '../../../wire/service.ts'

interface Parameter {
  type: 'String'
  description: string
  allowedPattern: string
  default: string
}

/** A document of the type Session, schema 1.0, as sent to the agent. */
export interface SessionDocument {
  schemaVersion: '1.0'
  description: string
  sessionType: 'Port'
  parameters: Readonly<Record<string, Parameter>>
  properties: Readonly<Record<string, string>>
}

const PORT = '([1-9]|[1-9][0-9]{1,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])'
const port = (description: string, allowedPattern: string, standard: string): Parameter => ({
  type: 'String',
  description,
  allowedPattern,
  default: standard,
})

/** Supported session documents of AWS. Those for shells and remote hosts are not supported. */
const DOCUMENTS: Readonly<Record<string, SessionDocument>> = {
  'AWS-StartPortForwardingSession': {
    schemaVersion: '1.0',
    description: 'Forwards a local port to one of the node',
    sessionType: 'Port',
    parameters: {
      portNumber: port('(Optional) Port of the node', `^${PORT}$`, '80'),
      localPortNumber: port('(Optional) Port of the client, any free one for 0', `^(0|${PORT})$`, '0'),
    },
    properties: {
      portNumber: '{{ portNumber }}',
      type: 'LocalPortForwarding',
      localPortNumber: '{{ localPortNumber }}',
    },
  },
}
/** AWS's documents for shells, which the local cloud does not support. */
const SHELLS = ['SSM-SessionManagerRunShell', 'AWS-StartInteractiveCommand', 'AWS-StartNonInteractiveCommand']
const OTHERS = [...SHELLS, 'AWS-StartSSHSession', 'AWS-StartPortForwardingSessionToRemoteHost']

/** @throws AwsFault InvalidDocument, and ValidationException for an unsupported document of AWS */
export function sessionDocumentOf(name: string): SessionDocument {
  const document = DOCUMENTS[name]
  if (document) return document
  if (OTHERS.includes(name))
    throw new AwsFault(
      'ValidationException',
      `the local cloud supports only port sessions (AWS-StartPortForwardingSession), not ${name}`,
    )
  throw new AwsFault('InvalidDocument', `Document with name ${name} does not exist.`)
}

type Values = Readonly<Record<string, readonly string[]>>

/** @throws AwsFault InvalidParameters */
export function checkSessionParameters(name: string, { parameters }: SessionDocument, values: Values): void {
  const invalid = (message: string) => new AwsFault('InvalidParameters', message)
  for (const [key, list] of Object.entries(values)) {
    const parameter = parameters[key]
    if (!parameter) throw invalid(`Parameter ${key} is not supported by document ${name}.`)
    if (list.length !== 1) throw invalid(`Parameter ${key} takes one value.`)
    if (!new RegExp(parameter.allowedPattern).test(list[0] ?? ''))
      throw invalid(`Parameter ${key} doesn't match ${parameter.allowedPattern}.`)
  }
}
