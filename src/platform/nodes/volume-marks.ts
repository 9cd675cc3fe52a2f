import { gzipSync } from 'node:zlib'
import * as z from 'zod'
import { tagKeys } from '../../decisions/state/tags.ts'
import { defineScript } from './define-script.ts'
import { linkPython } from './lib/link.ts'
import body from './scripts/kubernetes/install-volume-marks.sh'
import markVolumes from './scripts/kubernetes/mark-volumes.py'
import signRequest from './scripts/shared/sign-request.py'
import ssmEndpoint from './scripts/shared/ssm-endpoint.py'

export const markVolumesProgram = (): string =>
  linkPython(markVolumes, { signing: `${ssmEndpoint}\n${signRequest}` })

/** Makes a server tag each EBS volume with its reclaim policy when it shuts down. */
export const installVolumeMarks = (cluster: string) =>
  defineScript({
    name: 'install-volume-marks',
    body,
    settings: {
      PROGRAM: gzipSync(markVolumesProgram()).toString('base64'),
      CLUSTER: cluster,
      TAG: tagKeys.reclaimPolicy,
    },
    answer: z.object({}),
  })
