/** A third-party test suite that runs as one pod in the cluster. */
export interface TestSuite {
  /** Name of the check and of its input, of the pod, and of its first container. */
  readonly name: string
  /** The suite's name in sentences, such as `conformance tests`. */
  readonly title: string
  readonly log: LogPatterns
  /** Results of a lasting run, below /tmp/results in the pod. The first one is the log, which a failed short run keeps too. */
  readonly files: readonly string[]
  /** The one of `files` that is the log of the pod, if the tests don't write it themselves. */
  readonly logFile?: string
  /** Whether the tests delete what they have created when they get SIGINT. Its image needs a shell. */
  readonly cleansUpOnInterrupt?: true
  /** A label of the namespaces that the tests create under random names. */
  readonly namespaceLabel?: string
  /** Python that converts a log that is not made of lines. Its argument is the path of the log. */
  readonly readLog?: string
}

/** Python regular expressions that find progress and results in the log. */
interface LogPatterns {
  /** The first group captures the number of selected tests. */
  readonly total: string
  /** Separates the output of one test from that of the next. */
  readonly next: string
  /** Matches the output of a failed test. */
  readonly failed: string
  /** The first group captures a failed test's name in its output. */
  readonly name?: string
  /** The images that the tests need; default is all. Some tests ask for one that does not exist. */
  readonly image?: string
  /** Lines that count the results. */
  readonly summary: string
  /** Lines that name what failed. */
  readonly failure: string
  /** The line in a failed test's output that says why. */
  readonly cause?: string
  /** Lines of a test that tries again and again, instead of failing. */
  readonly retry?: string
}

export interface TestRun {
  readonly suite: TestSuite
  /** Each mode has its own namespace, so that a short run does not stop a long one. */
  readonly namespace: string
  /** The time limit of the tests. */
  readonly testSeconds: number
  /** Whether the run outlives a lost runner: the next run in the same mode resumes waiting for it. Its files are copied from the cluster. */
  readonly lasting: boolean
  /** What the tests create outside of `namespace`, as paths of the API. It is deleted with the run. */
  readonly alsoCreated: readonly string[]
}
