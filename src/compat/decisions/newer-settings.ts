import * as z from 'zod'
import { asciiJson } from '../../decisions/values/ascii-json.ts'

type NewerValues = Readonly<Record<string, unknown>>

/**
 * The settings that release 2e1b13ca does not know. Pinned workflows still run it. It stops with an error if one of them is
 * stored as null, and leaves them out when it stores the settings. Add each new setting here.
 */
export const NEWER_SETTINGS: readonly string[] = ['kms-key', 'images-bucket', 'node-setup']

/**
 * Settings in JSON's values, without the nulls that would stop 2e1b13ca. It can't read groups of which one has a script, and would replace their
 * machines with default agents. So such a cluster keeps the nulls that c687163b stored, and stops it before it changes anything.
 */
export function forEarlierReleases(values: NewerValues): NewerValues {
  const groups = values['node-groups']
  if (Array.isArray(groups) && groups.some((group) => 'node-setup' in group))
    return {
      ...values,
      'kms-key': values['kms-key'] ?? null,
      'images-bucket': values['images-bucket'] ?? null,
    }
  return Object.fromEntries(
    Object.entries(values).filter(([name, value]) => value !== null || !NEWER_SETTINGS.includes(name)),
  )
}

const parse = (text: string): NewerValues => z.record(z.string(), z.unknown()).parse(JSON.parse(text))

/** What 2e1b13ca would drop of the settings that are in use. */
export const newerPart = (text: string): string =>
  asciiJson(
    Object.fromEntries(
      Object.entries(parse(text)).filter(([name, value]) => value && NEWER_SETTINGS.includes(name)),
    ),
  )

/** Whether 2e1b13ca may have stored these settings. Later releases keep `node-setup`, also when it is empty. */
export const mayLackNewer = (text: string): boolean => !('node-setup' in parse(text))

/** Stored settings, with what they have lost of `newer`. */
export const withNewer = (text: string, newer: string): string =>
  asciiJson({ ...parse(newer), ...parse(text) })
