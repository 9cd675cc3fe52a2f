import * as operations from './all-operations.ts'
import type { OperationDefinition } from './define-operation.ts'

// The cast is needed because the operations have different inputs.
export const allActions = Object.values(operations) as unknown as readonly OperationDefinition[]
