// The entry point of a bundle of its own. In the main bundle, every action would have to load it.
import type { getOctokit } from '@actions/github'

export { getOctokit } from '@actions/github'

export type GetOctokit = typeof getOctokit
