import { expect, test } from '@jest/globals'
import { names } from '../../../src/decisions/state/names.ts'
import { ONE, running, start } from '../../operations/running.ts'
import type { Result } from '../../simulator/play.ts'

const settingsOf = ({ scripts }: Result, name: string) =>
  scripts.filter((one) => one.name === name).map(({ settings }) => settings)

const BUCKET = `--rke2-config '{etcd-s3: true, etcd-s3-bucket: acme, etcd-s3-region: eu-west-1}'`
const V137 = '--rke2-version v1.37.2+rke2r1'

test('profile: cis prepares every machine, and warns of the standard for pods', async () => {
  const { ok } = await running()
  const result = await ok(`upgrade shop --rke2-config 'profile: cis'`)
  const prepared = { PROFILE: 'cis', PROTECT_KERNEL: 'true' }
  expect(settingsOf(result, 'upgrade-rke2')).toMatchObject([prepared, prepared])
  expect(result.text).toContain('restricted Pod Security Standard')
})

test('a new bucket for snapshots is allowed in the role of the nodes, but not by a dry run', async () => {
  const { ok, call, world } = await running()
  const RoleName = names.role('shop', world.region)
  const policy = async () => {
    const [{ PolicyNames }] = await call('iam', 'ListRolePolicies', { RoleName })
    const [found] = await call('iam', 'GetRolePolicy', { RoleName, PolicyName: PolicyNames[0] })
    return decodeURIComponent(found.PolicyDocument)
  }
  await ok(`upgrade shop ${BUCKET} --dry-run`)
  expect(await policy()).not.toContain('acme')
  await ok(`upgrade shop ${BUCKET}`)
  expect(await policy()).toContain('arn:aws:s3:::acme/*')
})

test('a policy is written to its new path, and a port that stays closed is named', async () => {
  const { ok } = await running(`${ONE} --pod-security baseline`)
  const config = '{pod-security-admission-config-file: /etc/pss.yaml, etcd-expose-metrics: true}'
  const { scripts, text } = await ok(`upgrade shop --rke2-config '${config}'`)
  const order = scripts.map(({ name }) => name).filter((name) => /write-policies|upgrade-rke2/.test(name))
  expect(order[0]).toBe('write-policies')
  expect(text).toContain('add 2381 to ports-between-nodes')
})

test.each(['', '--dry-run'])('all faults are named at once, before any change: %s', async (flag) => {
  const config = '{kubelet-arg: [pod-infra-container-image=r.example.com/pause:3.9]}'
  const { run, account } = await running(`${ONE} --rke2-version v1.34.3+rke2r1 --rke2-config '${config}'`)
  account.scripts['check-settings'] = () => ({
    faults: ['/etc/rancher/rke2/config.yaml.d/50.yaml sets debug'],
  })
  const servers =
    '{debug: true, cluster-domain: shop.local, kube-apiserver-arg: [feature-gates=PodIndexLabel=true]}'
  const { exitCode, text, scripts } = await run(
    `upgrade shop --rke2-version v1.35.10+rke2r1 --rke2-server-config '${servers}' ${flag}`,
  )
  expect(exitCode).toBe(1)
  for (const part of [
    'Cilium would go from 1.18 to 1.20',
    'rke2-config: "kubelet-arg" has pod-infra-container-image',
    'use pause-image',
    'rke2-server-config: "kube-apiserver-arg" has the feature gate PodIndexLabel',
    '"cluster-domain" can’t change from cluster.local to shop.local',
    'shop-server-1: /etc/rancher/rke2/config.yaml.d/50.yaml sets debug',
  ])
    expect(text).toContain(part)
  expect(scripts.map(({ name }) => name).join()).not.toMatch(/save-snapshot|download-rke2|upgrade-rke2/)
})

test('a new cluster is checked against its version too', async () => {
  const { refused } = await start()
  const config = `--rke2-agent-config 'kubelet-arg: [pod-infra-container-image=pause]'`
  await refused(
    `up shop ${ONE} --rke2-version v1.36 ${config}`,
    'settings-unsupported',
    'rke2-agent-config: "kubelet-arg"',
  )
})

test('a cluster with ingress-nginx gets its images for v1.36, and chooses before v1.37', async () => {
  const { ok, refused, account } = await running(`${ONE} --rke2-version v1.35`)
  account.scripts['download-rke2'] = ({ settings }) => ({
    version: settings['RKE2_VERSION'],
    lacksNginx: true,
  })
  const result = await ok('upgrade shop --rke2-version v1.36')
  expect(settingsOf(result, 'download-rke2')).toMatchObject([{ WITH_NGINX: 'true' }, { WITH_NGINX: 'true' }])
  expect(result.text).toContain('could not download the archive rke2-images-ingress-nginx')
  await refused(`upgrade shop ${V137}`, 'ingress-choice-required', 'ingress-nginx')
  await ok(`upgrade shop ${V137} --rke2-server-config 'ingress-controller: [traefik, ingress-nginx]'`)
})

test('a cluster with Traefik needs neither', async () => {
  const { ok } = await running(`${ONE} --rke2-version v1.36`)
  expect(settingsOf(await ok(`upgrade shop ${V137}`), 'download-rke2')[0]).toMatchObject({
    WITH_NGINX: 'false',
  })
})
