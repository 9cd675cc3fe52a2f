import { existsSync } from 'node:fs'
import { mkdir, rm, symlink, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { stringify } from 'yaml'
import containerd from '../containerd/containerd.sh'
import ctr from '../containerd/ctr.sh'
import { paths } from '../paths.ts'
import crictl from './crictl.sh'

/** Installs the programs of the runtime image at the first start: /var/lib/rancher/rke2/bin with kubectl, crictl, ctr and containerd. */
export async function installBinaries(version: string): Promise<void> {
  const data = join(paths.data, 'data', `${version.replace('+', '-')}-local-cloud`, 'bin')
  await mkdir(data, { recursive: true })
  await replaceLink(join(paths.localCloud, 'kubectl'), join(data, 'kubectl'))
  for (const [name, text] of Object.entries({ crictl, ctr, containerd })) {
    await rm(join(data, name), { force: true })
    await writeFile(join(data, name), text, { mode: 0o755 })
  }
  await replaceLink(data, paths.bin)
  const config = join(paths.agent, 'etc/crictl.yaml')
  await mkdir(join(paths.agent, 'etc/containerd'), { recursive: true })
  await writeFile(join(paths.agent, 'etc/containerd/config.toml'), 'version = 3\n')
  const endpoint = `unix://${join(paths.containerd, 'containerd.sock')}`
  if (!existsSync(config))
    await writeFile(config, stringify({ 'runtime-endpoint': endpoint }), { mode: 0o600 })
}

async function replaceLink(target: string, link: string): Promise<void> {
  await rm(link, { force: true, recursive: true })
  await symlink(target, link)
}
