import * as z from 'zod'
import { defineScript, pythonProgram } from './define-script.ts'
import addServerNameBody from './scripts/rke2/add-server-name.sh'
import findRecordsBody from './scripts/rke2/find-records.py'
import readTokensBody from './scripts/rke2/read-tokens.sh'

// For a cluster that has lost something in AWS. All run on servers.

/** Answers with the tokens in RSA-OAEP, or empty ones if the server has never started. */
export const readServerTokens = (publicKey: string) =>
  defineScript({
    name: 'server-tokens',
    body: readTokensBody,
    settings: { PUBLIC_KEY: publicKey },
    answer: z.object({ token: z.base64(), agentToken: z.base64() }),
    timeoutSeconds: 30,
  })

export const findRecords = () =>
  defineScript({
    name: 'find-records',
    body: pythonProgram(findRecordsBody),
    answer: z.object({
      /** Whether it has ever stored the kubeconfig. */
      hasPublished: z.boolean(),
      hasRegistries: z.boolean(),
      /** The secrets that it puts into backups; empty if it takes none. */
      sealed: z.base64(),
    }),
    timeoutSeconds: 30,
  })

/** Restarts RKE2 with one more name in its certificates, unless it has that. Returns before RKE2 is ready again. */
export const addServerName = (name: string) =>
  defineScript({
    name: 'add-server-name',
    body: addServerNameBody,
    settings: { NAME: name },
    answer: z.object({ isStarted: z.boolean() }),
    timeoutSeconds: 300,
  })
