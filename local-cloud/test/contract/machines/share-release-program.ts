import { linkRelease } from '../../../src/host/preinstall/release-disk.ts'
import { shareRelease } from '../../../src/host/preinstall/share-release.ts'

// What the cloud does with a release, in the namespaces of share-release.test.ts.

const [settings = '', store = '', disk = ''] = process.argv.slice(2)
const { diskBytes, preinstalled } = await shareRelease(JSON.parse(settings), store, console.log)
if (preinstalled) await linkRelease(preinstalled, store, disk)
console.log(`disks of ${diskBytes} bytes, ${preinstalled ? 'shared' : 'not shared'}`)
