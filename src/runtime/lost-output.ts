/**
 * Keeps the process alive when its output is lost: a pipe's reader or a terminal has closed, or a log's disk is full. Otherwise Node.js ends
 * the process at its next line, before it can clean up.
 * @param onLost called at the first failed write to each stream
 */
export function surviveLostOutput(
  onLost: (stream: NodeJS.WriteStream, error: NodeJS.ErrnoException) => void = () => {},
): void {
  for (const stream of [process.stdout, process.stderr]) {
    let isLost = false
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (!isLost) onLost(stream, error)
      isLost = true
    })
  }
}
