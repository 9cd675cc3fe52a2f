import { asciiJson } from '../decisions/values/ascii-json.ts'

// 2e1b13ca dropped the settings that it didn't know when it stored the others. Releases up to 492a2bda kept a copy of them in the folder `newer`.

/**
 * Stored settings, with what they have lost.
 * @param read returns the JSON object in a folder below the settings
 */
export async function withNewerSettings(
  text: string,
  read: (folder: string) => Promise<string | undefined>,
): Promise<string> {
  const settings = JSON.parse(text) as object
  // Later releases store `node-setup` also when it is empty.
  const newer = 'node-setup' in settings ? undefined : await read('newer')
  return newer === undefined ? text : asciiJson({ ...JSON.parse(newer), ...settings })
}
