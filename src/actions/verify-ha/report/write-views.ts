import { mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { messageOf } from '../../../runtime/errors.ts'
import { reportHtml } from './html.ts'
import { reportJunit } from './junit.ts'
import type { Report } from './report.ts'

export interface ViewPaths {
  /** Path of the report as a web page. Default is beside ha-report.json. */
  readonly 'html-path'?: string | undefined
  /** Path of the report as JUnit XML, which is only written if this is set. */
  readonly 'junit-path'?: string | undefined
}

/**
 * Writes the web page and the JUnit file.
 * @param reportPath path of the report's JSON
 * @param directory for the page, if the JSON has no file of its own: it may go to /dev/stdout
 * @returns the path of the page, undefined if it was not written, and all errors
 */
export async function writeViews(
  report: Report,
  { 'html-path': htmlPath, 'junit-path': junitPath }: ViewPaths,
  reportPath: string,
  directory: string,
): Promise<{ page: string | undefined; faults: string[] }> {
  const beside = reportPath.endsWith('.json')
    ? reportPath.replace(/json$/, 'html')
    : join(directory, 'ha-report.html')
  const path = htmlPath ?? beside
  const [pageFault, junitFault] = await Promise.all([
    writeText(path, reportHtml(report)),
    junitPath ? writeText(junitPath, reportJunit(report)) : undefined,
  ])
  return {
    page: pageFault ? undefined : path,
    faults: [pageFault, junitFault].filter((fault) => fault !== undefined),
  }
}

/** @returns the error, if any: the other files are still written */
export async function writeText(path: string, text: string): Promise<string | undefined> {
  try {
    await mkdir(dirname(path), { recursive: true })
    await writeFile(path, text)
    return undefined
  } catch (error) {
    return `the report could not be written to ${path}: ${messageOf(error)}`
  }
}
