import { reliancesOn } from './reliance.ts'

/** A command of ctr, which is looked up in its own files. The flags that several commands share are in commands.go. */
const ctr = (words: string, ...files: string[]) => ({
  ours: `ctr ${words}`,
  within: [...files, 'commands.go'].map((file) => `cmd/ctr/commands/${file}`),
})

/** containerd names a plugin by its type and its ID. */
const plugin = (ours: string) => {
  const [, type, id] = /^(.*\.v\d)\.(\w+)/.exec(ours) ?? []
  return { ours, theirs: [`"${type}"`, new RegExp(`ID: +"${id}"`)] }
}

/** What we rely on in containerd and ctr. */
export const ON_CONTAINERD = reliancesOn('containerd', {
  message: ['wrong diff id', 'failed to extract layer', 'mismatched image rootfs', 'failed to resolve'],
  command: [
    { ours: 'containerd --config --root --state --address', within: ['cmd/containerd/command/main.go'] },
    { ours: 'ctr --address --namespace --timeout', within: ['cmd/ctr/app/main.go'] },
    ctr('content ingest --expected-digest --expected-size', 'content/content.go'),
    ctr('content rm', 'content/content.go'),
    ctr('content prune references', 'content/content.go', 'content/prune.go'),
    ctr('images import --local --no-unpack --snapshotter', 'images/images.go', 'images/import.go'),
    ctr('images tag --local --force', 'images/images.go', 'images/tag.go'),
    ctr('images label', 'images/images.go'),
    ctr('images ls', 'images/images.go'),
    ctr('images rm', 'images/images.go'),
    ctr('images mount', 'images/images.go', 'images/mount.go'),
    ctr('snapshots unpack', 'snapshots/snapshots.go'),
  ],
  key: [
    'CONTAINERD_ADDRESS',
    'CONTAINERD_NAMESPACE',
    'io.containerd.image.name',
    { ours: 'io.cri-containerd.pinned', theirs: ['"io.cri-containerd"', '".pinned"'] },
    plugin('io.containerd.cri.v1.images'),
    plugin('io.containerd.cri.v1.runtime'),
    plugin('io.containerd.gc.v1.scheduler'),
    plugin('io.containerd.grpc.v1.cri'),
    plugin('io.containerd.internal.v1.opt'),
    plugin('io.containerd.nri.v1.nri'),
    plugin('io.containerd.content.v1.content'),
    plugin('io.containerd.metadata.v1.bolt'),
    'disabled_plugins',
    'mutation_threshold',
    'startup_delay',
    'restrict_oom_score_adj',
    'BinaryName',
    {
      ours: 'stats_collect_period',
      theirs: ['StatsCollectPeriod string `toml:"stats_collect_period"'],
      since: { 33: Infinity, 34: Infinity, 35: Infinity, 36: 2 },
    },
  ],
  path: [
    'io.containerd.metadata.v1.bolt/meta.db',
    {
      ours: 'io.containerd.content.v1.content/blobs/sha256',
      theirs: ['"blobs"'],
      within: ['plugins/content/local/'],
    },
    {
      ours: 'overlayfs/snapshots',
      theirs: ['"overlayfs"', '"snapshots"'],
      within: ['plugins/snapshots/overlay/'],
    },
    { ours: 'runtime.v2.task', theirs: ['"io.containerd.runtime.v2"', /ID: +"task"/] },
    { ours: 'sandboxes', within: ['internal/cri/'] },
    { ours: 'containerd-shim', theirs: ['containerd-shim-'] },
  ],
})
