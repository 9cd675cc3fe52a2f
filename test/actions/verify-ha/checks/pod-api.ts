import type { TestRun } from '../../../../src/actions/verify-ha/checks/test-runs/test-suite.ts'
import type { Programs } from './run-script.ts'

/** An API of one pod, that of a test run. A program that is called for anything else fails the test. */
export const podApi = (
  { suite: { name }, namespace, alsoCreated }: TestRun,
  pod: object | undefined,
  { log = '', created = 'true', deleted = '200' } = {},
) =>
  ({
    // It would wait for half an hour.
    setsid: 'exit 0',
    kubectl: `case "$*" in *'create --validate=false -f -') ${created} ;; *) exit 9 ;; esac`,
    curl: `
    while (($#)); do case $1 in -o) file=$2 ;; -X) method=$2 ;; esac; last=$1; shift; done
    say() { cat >"$file"; printf %s "$1"; }
    case "$method $last" in
      ${[`*/namespaces/${namespace}`, `*/clusterrolebindings/${namespace}`, ...alsoCreated.map((path) => `*${path}`)].map((path) => `'DELETE '${path}`).join(' | ')})
        echo "$last" >>"\${0%/bin/*}/deleted"; printf ${deleted} ;;
      'GET '*'/pods/${name}/log?container=${name}') ${log === 'refused' ? 'say 500 <<<"container not found"' : `say 200 <<'BODY'\n${log}\nBODY`}
        ;;
      'GET '*/pods/${name}) ${pod ? `say 200 <<'BODY'\n${JSON.stringify(pod)}\nBODY` : 'say 404 </dev/null'}
        ;;
      *) exit 9 ;;
    esac`,
  }) satisfies Programs

/** The pod after the end of its tests. */
export const ended = (phase: string, exitCode: number) => ({
  spec: { nodeName: 'pr-42-agent-1' },
  status: {
    phase,
    containerStatuses: [{ state: { terminated: { exitCode, reason: exitCode ? 'Error' : 'Completed' } } }],
  },
})
