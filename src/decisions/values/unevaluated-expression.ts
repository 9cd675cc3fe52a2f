/** What is wrong if a value has an expression of GitHub Actions. The message does not quote the value, which may have a password. */
export const expressionFault = (value: unknown): string | undefined =>
  /\$\{\{\s*[A-Za-z][^{}]*\}\}/.test(JSON.stringify(value) ?? '')
    ? 'GitHub evaluates expressions only in a workflow, and not in a file. Set this value under with: in the workflow'
    : undefined
