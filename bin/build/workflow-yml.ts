import { stringify } from 'yaml'

/** An input of a reusable workflow. It has the type of its default, and a required one is a string. */
export type WorkflowInput = { readonly description: string } & (
  | { readonly required: true }
  | { readonly default: string | number | boolean }
)

export type WorkflowInputs = Readonly<Record<string, WorkflowInput>>

/** The depth of the keys of `on.workflow_call`. */
const INDENT = '    '
const START = '# generated from bin/build/workflow-inputs.ts'
const END = '# /generated'

const declarationOf = ({ description, ...rest }: WorkflowInput) => ({
  description,
  type: 'default' in rest ? typeof rest.default : 'string',
  ...rest,
})

/**
 * Replaces the `inputs` of a reusable workflow, and keeps the rest of its text.
 * @throws Error if the workflow has no marks for them
 */
export function withInputs(workflow: string, inputs: WorkflowInputs, file: string): string {
  const lines = workflow.split('\n')
  const start = lines.indexOf(INDENT + START)
  const end = lines.indexOf(INDENT + END, start)
  if (start < 0 || end < 0)
    throw new Error(`${file} needs the marks "${START}" and "${END}" under workflow_call`)
  const declarations = Object.entries(inputs).map(([name, input]) => [name, declarationOf(input)])
  const block = stringify({ inputs: Object.fromEntries(declarations) }, { lineWidth: 0, singleQuote: true })
    .trimEnd()
    .split('\n')
    .map((line) => INDENT + line)
  return [...lines.slice(0, start + 1), ...block, ...lines.slice(end)].join('\n')
}
