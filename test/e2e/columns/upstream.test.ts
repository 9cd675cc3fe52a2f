import { describe } from '@jest/globals'
import { findKubernetes, NOT_RUN } from '../../../local-cloud/test/contract/upstream-kubernetes.ts'
import { columnTests } from './column.ts'

const programs = findKubernetes()

if (programs) describe("upstream's control plane", () => columnTests('upstream', programs))
else describe.skip(NOT_RUN, () => columnTests('upstream'))
