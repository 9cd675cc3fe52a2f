/** The warning for a successful backup after which the server could not delete older files. */
export const tidyWarning = (error: string) => ({
  detail: `older backups or snapshots could not be deleted: ${error}`,
  remedy:
    'If the bucket intentionally denies deletion, let a lifecycle rule remove old backups, and raise backup-keep above the number that the rule keeps. Otherwise fix the cause, and the next backup will delete them.',
})
