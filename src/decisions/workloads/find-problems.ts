import { blockedProblems } from './blocked-problems.ts'
import { deletedProblems } from './deleted-problems.ts'
import { exposedProblems } from './exposed-problems.ts'
import { addressProblems, claimProblems, nodeProblems, refusalProblems } from './object-problems.ts'
import { podProblems } from './pod-problems.ts'
import { ORDER, type Problem, type Scene } from './problem.ts'
import { routeProblems } from './route-problems.ts'
import { routesOf } from './routes.ts'

/** Everything that keeps applications from working: causes before their symptoms, and each once. */
export function findProblems(scene: Scene): Problem[] {
  const routes = routesOf(scene)
  return [
    ...nodeProblems(scene),
    ...refusalProblems(scene),
    ...claimProblems(scene),
    ...podProblems(scene),
    ...blockedProblems(scene, routes),
    ...routeProblems(scene, routes),
    ...addressProblems(scene),
    ...deletedProblems(scene),
    ...exposedProblems(scene),
  ]
    .filter(({ title }, at, all) => all.findIndex((other) => other.title === title) === at)
    .toSorted((one, other) => ORDER.indexOf(one.kind) - ORDER.indexOf(other.kind))
    .map((problem) => ({ ...problem, details: problem.details.filter(Boolean) }))
}
