// A step of the job: writes what the post step would read to the file in its argument, and keeps the cluster.
import { writeFileSync } from 'node:fs'
import { openContext } from '../../src/context/open-context.ts'
import { QUERY } from '../../src/features/diagnosis/explain-failure.ts'
import { readDiagnosisInput } from '../../src/features/diagnosis/read-diagnosis-input.ts'
import { enterJobCloud } from '../../src/platform/github/job-cloud.ts'
import { findRecording, readJobClusters } from '../../src/platform/github/job-records.ts'
import { systemClock } from '../../src/runtime/clock.ts'
import { fileLog } from '../../src/runtime/file-log.ts'
import { required } from '../../src/runtime/required.ts'

const { env, argv } = process
required(enterJobCloud(env), 'the local cloud of the job')
const recording = required(findRecording(env, readJobClusters(env)[0]?.name ?? ''), 'the recording')
const io = { env, log: fileLog(() => {}), clock: systemClock, signal: new AbortController().signal }
const context = openContext(recording, io)
const { servers } = await context.nodes()
const input = await readDiagnosisInput(context, servers, { ...QUERY, logsOf: recording.logsOf, recording })
writeFileSync(required(argv[2], 'the file'), JSON.stringify(input))
