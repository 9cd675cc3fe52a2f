import { lastingErrors, quote } from './log-errors.ts'
import { describeWrongAddress } from './logged-addresses.ts'
import { isPartOfRke2, ownerOf, podsOf, servicesUsedBy, subjectOf } from './look-up.ts'
import { messageAdvice } from './message-advice.ts'
import type { Problem, Scene } from './problem.ts'
import type { Pod } from './snapshot.ts'

const MAX_PEERS = 2

/** Pods that work, but log errors. Healthy programs do that too, so they are only suspects. */
export const logProblems = (scene: Scene): Problem[] =>
  scene.pods
    .filter((pod) => (pod.ready || pod.phase === 'Succeeded') && !pod.deletedAt && !isPartOfRke2(subjectOf(pod)))
    .flatMap((pod): Problem[] => {
      const errors = lastingErrors(scene, pod)
      if (!errors.length) return []
      return [
        {
          kind: 'logged',
          standing: 'suspect',
          about: [subjectOf(pod)],
          title: `${ownerOf(pod)} ${pod.ready ? 'is ready, but logs' : 'has succeeded, but logged'} errors`,
          details: [
            ...quote('From its log:', errors),
            describeWrongAddress(scene, pod),
            messageAdvice(errors.join('\n')),
            ...quotePeers(scene, pod),
          ],
        },
      ]
    })
    // The one that also quotes the other side tells the whole story.
    .toSorted((first, second) => second.details.length - first.details.length)

/** The errors of the ready pods that a pod uses: a client often learns less than the server logs. */
export const quotePeers = (scene: Scene, pod: Pod): string[] =>
  [...new Set(servicesUsedBy(scene, pod).flatMap((service) => podsOf(scene, service)))]
    .filter((peer) => peer.ready && !isPartOfRke2(subjectOf(peer)))
    .map((peer) => quote(`It uses ${ownerOf(peer)}, which logs:`, lastingErrors(scene, peer)))
    .filter((lines) => lines.length)
    .slice(0, MAX_PEERS)
    .flat()
