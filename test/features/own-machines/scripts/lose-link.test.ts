import { expect, test } from '@jest/globals'
import { awaitNode, loseLinkScript } from '../../../../src/features/own-machines/lose-link.ts'
import { createMachine } from '../../../platform/nodes/scripts/machine.ts'

test('the link is suspended for a while, and comes back by itself; a controller may exit meanwhile', () => {
  const { run, calls } = createMachine({
    // It logs when it continues.
    tailscaled: `trap 'echo continued >>"$FAKE/calls"; exit' CONT
      echo $$ | tee "$FAKE/pid"; exec >&-
      while [ -d "$FAKE" ]; do /bin/sleep 0.05; done`,
    systemctl: 'tailscaled 2>/dev/null 3>&- &',
    // The time without a link ends as soon as it has begun.
    sleep: `while grep -q '^State:.[^T]' "/proc/$(<"$FAKE/pid")/status"; do /bin/sleep 0.02; done`,
    crictl: `list() { echo CONTAINER IMAGE CREATED STATE NAME; for name; do echo "id-$name 62f26b 2 minutes ago   Running   $name   0"; done; }
      if mkdir "$FAKE/asked"; then list c a cilium-operator b; exit; fi
      until [ -s "$FAKE/calls" ]; do /bin/sleep 0.02; done; list b a`,
  })
  expect(run(loseLinkScript(0)).answer).toEqual({ containers: 3, kept: 2, exited: ['c'] })
  expect(calls()).toBe('continued\n')
})

/** \`lease\` and \`ready\` are what kubectl prints of the node. */
const server = (lease: string, ready: string) =>
  createMachine({ kubectl: `case "$*" in *lease*) ${lease} ;; *) ${ready} ;; esac` })

test('a node is back when it has renewed its lease, and was Ready all the time', () => {
  const { run } = server('date -u +%FT%T.123456Z', 'echo "True 2026-01-02T03:04:05Z"')
  const { answer } = run(awaitNode('agent-1', 0))
  expect(answer).toMatchObject({ back: true })
  expect((answer as { changedAgo: number }).changedAgo).not.toBe(0)
})

test('a node with an old lease is not back yet', () => {
  const { run } = server('echo 2020-01-02T03:04:05.000000Z', 'date -u +"True %FT%TZ"')
  const { back, changedAgo } = run(awaitNode('agent-1', 0)).answer as { back: boolean; changedAgo: number }
  expect(back).toBe(false)
  expect(changedAgo).toBeLessThan(60)
})
