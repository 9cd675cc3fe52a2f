import { main, runCommand } from '../index.js'
await main(runCommand)
