/** The commands by subject, in the order of the help. */
export const commandGroups: Readonly<Record<string, readonly string[]>> = {
  'Create and delete': ['up', 'down', 'plan', 'list', 'sweep', 'local'],
  'Use and test': ['kubeconfig', 'load', 'exec', 'verify', 'report', 'logs'],
  Maintain: ['scale', 'upgrade', 'backup', 'recover', 'save'],
  'Set up': ['setup', 'invite', 'bake-image', 'completion'],
}
