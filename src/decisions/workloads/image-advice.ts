import { settingOf } from '../../runtime/next-step.ts'
import { fullImageName, shortImageName } from '../values/image-name.ts'
import { listNames } from './problem.ts'

const repositoryOf = (name: string) =>
  name
    .replace(/@.*/, '')
    .replace(/:[^/]*$/, '')
    .split('/')
    .at(-1)

/** What to change for an image that can't be pulled. @param loaded full names of the images on the nodes */
export function imageAdvice(image: string, loaded: readonly string[]): string {
  const full = fullImageName(image)
  if (full && loaded.includes(full))
    return `${shortImageName(full)} is loaded, but imagePullPolicy: Always, the default for the tag latest, asks a registry anyway. Set imagePullPolicy: IfNotPresent.`
  const similar = loaded.filter((name) => repositoryOf(name) === repositoryOf(image)).map(shortImageName)
  if (similar.length) return `Loaded: ${listNames(similar)}. Use exactly that name and tag in the chart.`
  const others = loaded.length ? ` Loaded: ${listNames(loaded.map(shortImageName))}.` : ''
  return `Check the name, the tag and imagePullSecrets. If the job builds this image, load it with ${settingOf('images', image)}.${others}`
}
