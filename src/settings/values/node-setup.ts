import * as z from 'zod'
import { scriptFault } from '../../decisions/values/script.ts'
import { userDataFault } from '../../decisions/values/user-data.ts'
import { normalText } from '../../runtime/decode-text.ts'
import { isFile, readTextFile } from '../../runtime/read-text-file.ts'

/** A script, or the path of a file with one. Empty for `none`. The result ends with a line break, so a stored script is never mistaken for a path. */
export const setupScript = z
  .string({
    error: 'must be a script, or the path of a file with one. YAML such as cloud-config can’t run here',
  })
  .transform((value, context) => {
    if (['', 'none'].includes(value.trim())) return ''
    const isPath = isFile(value) || !(/\s/.test(value) || userDataFault(value))
    const read = isPath ? readTextFile(value) : { text: normalText(value) }
    const script = 'text' in read ? `${read.text.trim()}\n` : ''
    const fault = 'fault' in read ? read.fault : scriptFault(script)
    if (fault) context.addIssue(fault)
    return script.trim() ? script : ''
  })
