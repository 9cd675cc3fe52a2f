/** @returns what undoes it */
export function replaceMembers(holder: object, members: object): () => void {
  const real = Object.fromEntries(Object.keys(members).map((name) => [name, holder[name]]))
  Object.assign(holder, members)
  return () => Object.assign(holder, real)
}
