// CloudFormation's intrinsic functions.

/** A parameter or resource inside a text. `withSubstitutions` has CloudFormation fill it in. */
export const ref = (name: string) => `\${${name}}`

/** The value if the template's condition holds. Otherwise CloudFormation leaves it out. */
export const onlyIf = (condition: string, value: unknown) => ({
  'Fn::If': [condition, value, { Ref: 'AWS::NoValue' }],
})

/** A condition: the parameter is not empty. */
export const isSet = (parameter: string) => ({ 'Fn::Not': [{ 'Fn::Equals': [{ Ref: parameter }, ''] }] })

/** Wraps each text with a `ref` in it. The variables of IAM begin with a small letter, and stay. */
export function withSubstitutions(value: unknown): unknown {
  if (typeof value === 'string') {
    if (!/\$\{[A-Z]/.test(value)) return value
    const [, whole] = /^\$\{(\w+)\}$/.exec(value) ?? []
    return whole ? { Ref: whole } : { 'Fn::Sub': value.replace(/\$\{(?=[a-z])/g, '$&!') }
  }
  if (Array.isArray(value)) return value.map(withSubstitutions)
  if (typeof value !== 'object' || value === null) return value
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, withSubstitutions(one)]))
}
