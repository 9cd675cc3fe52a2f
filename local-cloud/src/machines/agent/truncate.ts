// Limits are in bytes, as in the real agent (iohandler.go of amazon-ssm-agent 3.3), so a character may be cut in two.
const STREAM_BYTES = 24_000
const STREAM_SUFFIX = '--output truncated--'
const OUTPUT_BYTES = 2_500
const OUTPUT_SUFFIX = '\n---Output truncated---'
const ERROR_TITLE = '\n----------ERROR-------\n'
const ERROR_SUFFIX = '\n---Error truncated----'

/** Truncates a stream of 24,000 bytes or more to its first 23,980 bytes and a suffix. */
export function truncateStream(stream: Buffer): string {
  if (stream.length < STREAM_BYTES) return stream.toString('utf8')
  return stream.subarray(0, STREAM_BYTES - STREAM_SUFFIX.length).toString('utf8') + STREAM_SUFFIX
}

const cut = (text: string, bytes: number, suffix: string): string => {
  const buffer = Buffer.from(text)
  if (buffer.length <= bytes) return text
  return buffer.subarray(0, Math.max(0, bytes - suffix.length)).toString('utf8') + suffix
}

/** Combines both streams into at most 2,500 bytes. The longer one is truncated first. */
export function combineOutput(stdout: string, stderr: string): string {
  const title = stderr ? ERROR_TITLE : ''
  const space = OUTPUT_BYTES - title.length
  const [out, err] = [Buffer.byteLength(stdout), Buffer.byteLength(stderr)]
  const half = Math.floor(space / 2)
  const forErrors = Math.min(err, Math.max(half, space - out))
  return cut(stdout, space - forErrors, OUTPUT_SUFFIX) + title + cut(stderr, forErrors, ERROR_SUFFIX)
}
