/** The API's table of Helm's Secrets. @param revisions such as `1 rke2-cilium failed,2 rke2-cilium deployed` */
export const releaseTable = (revisions: string) => ({
  rows: revisions
    .split(',')
    .filter(Boolean)
    .map((revision) => {
      const [version, name, status] = revision.split(' ')
      return { object: { metadata: { labels: { version, name, status } } } }
    }),
})
