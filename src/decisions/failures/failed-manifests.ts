/** A manifest that RKE2 could not apply, and its reason. */
export interface FailedManifest {
  /** The name of the file, without its directory. */
  readonly file: string
  readonly reason: string
}

/** Parses RKE2's message "Failed to process config", which has a line for each file (k3s, pkg/deploy/controller.go). */
export function parseFailedManifests(message: string): FailedManifest[] {
  // logrus writes line ends and quotes inside of a message with a backslash.
  const text = message.replaceAll('\\n', '\n').replaceAll('\\"', '"').replace(/"$/, '')
  return [...text.matchAll(/failed to process (\/\S+): (.*)/g)].map(([, path = '', reason = '']) => ({
    file: path.slice(path.lastIndexOf('/') + 1),
    reason,
  }))
}
