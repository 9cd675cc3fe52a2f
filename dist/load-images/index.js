import { main, loadImages } from '../index.js'
await main(loadImages)
