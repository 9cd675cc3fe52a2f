import { afterEach } from '@jest/globals'
import { takeEmptyFiles } from '../../src/runtime/read-text-file.ts'

// Tests share their modules, so a file that one test has read would cause a warning in the next.
afterEach(() => void takeEmptyFiles())
