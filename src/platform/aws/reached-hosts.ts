import { jobFiles } from '../github/job-files.ts'
import type { Env } from '../github/job-store.ts'

/**
 * The hosts from which AWS has answered this run, or an earlier step of its job. A lost connection to one of them is an outage, and worth
 * a wait. Any other host may be wrong.
 */
export class ReachedHosts {
  readonly #env: Env
  readonly #hosts: Set<string>

  constructor(env: Env) {
    this.#env = env
    this.#hosts = new Set(jobFiles.reached.tryRead(env)?.hosts)
  }

  has(host: string): boolean {
    return this.#hosts.has(host)
  }

  all(): string[] {
    return [...this.#hosts]
  }

  add(host: string): void {
    if (this.#hosts.has(host)) return
    // A process in the background may have added others.
    for (const one of [host, ...(jobFiles.reached.tryRead(this.#env)?.hosts ?? [])]) this.#hosts.add(one)
    jobFiles.reached.tryWrite(this.#env, { hosts: this.all() })
  }
}
