import { describeUpstream } from '../../../local-cloud/test/contract/describe-upstream.ts'
import { findKubernetes } from '../../../local-cloud/test/contract/upstream-kubernetes.ts'
import { columnTests } from './column.ts'

describeUpstream("upstream's control plane", () => columnTests('upstream', findKubernetes()))
