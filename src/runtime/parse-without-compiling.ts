import { config } from 'zod'

// An action parses a few things once: compiling the parsers, which zod does for speed, would take longer than parsing. A schema decides when it
// is created, so this module must be imported before any module with a schema.
config({ jitless: true })
