import { main, exec } from '../index.js'
await main(exec)
