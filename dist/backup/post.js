import { main, backup } from '../index.js'
await main(backup, 'post')
