import { main, recover } from '../index.js'
await main(recover)
