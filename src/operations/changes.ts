// How `up` reaches the feature that changes a running cluster.
export {
  applyChanges,
  type ChangePreview,
  finishChanges,
  forRepair,
  previewChanges,
} from '../features/changes/apply-changes.ts'
export type { ChangeLimitInputs } from '../features/drills/change-limits.ts'
