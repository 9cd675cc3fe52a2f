#!/usr/bin/env node
// Prints a software bill of materials (CycloneDX) for the packages that are bundled in dist/.
// Needs no installed packages, so that a release runs no third-party code for it.
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'

/** @param notices dist/licenses.txt, which lists the bundled packages @param sbom of all packages in package-lock.json */
export function sbomOfBundles(notices, sbom) {
  const bundled = [...notices.matchAll(/^ {2}(\S+@\d\S*) \(/gm)].map(([, name]) => name)
  const known = new Map(sbom.components.map((component) => [component['bom-ref'], component]))
  const missing = bundled.filter((name) => !known.has(name))
  if (missing.length)
    throw new Error(
      `package-lock.json lacks ${missing.join(', ')}, which dist/ was built with: run npm ci, then npm run bundle`,
    )
  const root = sbom.metadata.component
  const names = new Set(bundled)
  return {
    ...sbom,
    // npm uses the name of the folder.
    metadata: { ...sbom.metadata, component: { ...root, name: root['bom-ref'].replace(/@[^@]*$/, '') } },
    // npm lists them as development dependencies, since they are bundled.
    components: bundled.map((name) => {
      const { properties, ...component } = known.get(name)
      return { ...component, scope: 'required' }
    }),
    dependencies: [
      { ref: root['bom-ref'], dependsOn: bundled },
      ...sbom.dependencies
        .filter(({ ref }) => names.has(ref))
        .map(({ ref, dependsOn }) => ({ ref, dependsOn: dependsOn.filter((name) => names.has(name)) })),
    ],
  }
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const sbom = execFileSync(
    'npm',
    ['sbom', '--package-lock-only', '--sbom-format=cyclonedx', '--sbom-type=application'],
    { encoding: 'utf8', maxBuffer: 1e8 },
  )
  console.log(
    JSON.stringify(sbomOfBundles(readFileSync('dist/licenses.txt', 'utf8'), JSON.parse(sbom)), null, 2),
  )
}
