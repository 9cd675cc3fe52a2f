import { AwsFault } from '../../wire/service.ts'

/**
 * Checks that nothing depends on a resource before it is deleted.
 * @param what EC2's name of the resource type, such as `routeTable`
 * @throws AwsFault DependencyViolation
 */
export function checkNoDependencies(what: string, id: string, isNeeded: boolean): void {
  if (isNeeded)
    throw new AwsFault('DependencyViolation', `The ${what} '${id}' has dependencies and cannot be deleted.`)
}
