import { main, save } from '../index.js'
await main(save, 'post')
