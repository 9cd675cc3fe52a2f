import * as z from 'zod'

/** Lines of NAME=value, as in Docker's env files: the value is the rest of the line. A fault never quotes a line. */
export const secretVariables = z.string().transform((text, context): Record<string, string> => {
  const entries = text.split('\n').flatMap((line, at) => {
    if (/^\s*(#|$)/.test(line)) return []
    const [, name, value = ''] = /^\s*([A-Za-z_]\w*)=(.*)$/s.exec(line) ?? []
    if (!name)
      context.addIssue(`line ${at + 1} must be NAME=value. Encode a value of several lines with base64`)
    return name ? [[name, value] as const] : []
  })
  return Object.fromEntries(entries)
})
