import { createServingMachine, NOTHING } from '../../../../platform/nodes/scripts/serving-machine.ts'

/**
 * A server whose API answers by patterns of bash for "PATH BODY", each with a status and an object.
 * Any other request with a body succeeds, and any other without one gets 404.
 */
export function withApi(routes: Record<string, [number, object]>) {
  const cases = Object.entries(routes).map(
    ([pattern, [status, body]]) => `${pattern}) echo ${status} '${JSON.stringify(body)}' ;;`,
  )
  return createServingMachine([6443], {
    serve: `echo "$1 $2" >>"$FAKE/calls"
case "$1 $2" in
${cases.join('\n')}
*' {}') echo 200 {} ;;
*' {'*) echo 201 {} ;;
*) ${NOTHING} ;;
esac`,
  })
}

export const listOf = (...items: object[]): [number, object] => [200, { items }]
