import { main, reportStatus } from '../index.js'
import { getOctokit } from './octokit.js'
await main(reportStatus(getOctokit))
