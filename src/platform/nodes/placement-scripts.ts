import * as z from 'zod'
import { defineScript, pythonFunction, pythonProgram } from './define-script.ts'
import { filePart } from './file-parts.ts'
import inspectVolumesProgram from './scripts/kubernetes/inspect-volumes.py'
import readPlacementProgram from './scripts/kubernetes/read-placement.py'
import packFiles from './scripts/shared/pack-files.sh'

/** One part of a packed `Placement`. Part 0 reads it from the API. Runs on a server. */
export const placementPart = ({ id, part, withPods }: { id: string; part: number; withPods: boolean }) =>
  defineScript({
    name: 'read-placement',
    body: `${part === 0 ? pythonFunction('pack_files', readPlacementProgram) : ''}${packFiles}`,
    settings: { ID: id, PART: String(part), WITH_PODS: String(withPods) },
    answer: filePart,
    keepsProbes: true,
  })

/** Which of these directories are missing or empty on a node, by their indexes. At most 200 fit into a command. */
export const inspectVolumes = (paths: readonly string[]) =>
  defineScript({
    name: 'inspect-volumes',
    body: pythonProgram(inspectVolumesProgram),
    settings: { PATHS: JSON.stringify(paths) },
    answer: z.object({ missing: z.array(z.number()), empty: z.array(z.number()) }),
    keepsProbes: true,
  })
