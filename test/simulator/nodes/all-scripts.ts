import { backupScripts } from './backup-scripts.ts'
import { changeScripts } from './change-scripts.ts'
import { checkScripts } from './check-scripts.ts'
import { commandScripts } from './command-scripts.ts'
import { imageScripts } from './image-scripts.ts'
import { placementScripts } from './placement-scripts.ts'
import { podScripts } from './pod-scripts.ts'
import { recoveryScripts } from './recovery-scripts.ts'
import type { Scripts } from './script.ts'
import { settingsScripts } from './settings-scripts.ts'
import { siteScripts } from './site-scripts.ts'
import { startScripts } from './start-scripts.ts'

export const allScripts: Scripts = {
  ...startScripts,
  ...changeScripts,
  ...placementScripts,
  ...recoveryScripts,
  ...backupScripts,
  ...imageScripts,
  ...checkScripts,
  ...podScripts,
  ...settingsScripts,
  ...siteScripts,
  ...commandScripts,
}
