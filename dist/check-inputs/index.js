import { main, checkInputs } from '../index.js'
await main(checkInputs)
