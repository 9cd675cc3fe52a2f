import { entries } from './inputs.ts'
import { allSettings, type Fault, type Settings } from './settings.ts'
import { type ChosenMachines, chosenMachines } from './topology.ts'

/** Settings without an effect on the chosen machines. GitHub passes a default like a value that the user wrote, so it is no fault. */
export function unusedSettings(settings: Partial<Settings>): Fault[] {
  const chosen = chosenMachines(settings)
  const isDefault = (name: keyof Settings) =>
    JSON.stringify(settings[name]) === JSON.stringify(allSettings.shape[name].parse(undefined))
  const names = Object.keys(settings) as (keyof Settings)[]
  const unused = names.flatMap((input) => {
    const needs = Object.entries(entries[input].only ?? {}) as [keyof ChosenMachines, string][]
    const missing = needs.find(([name, value]) => chosen[name] !== value)
    if (!missing || settings[input] === undefined || isDefault(input)) return []
    return [{ input, message: `has no effect without ${missing.join(': ')}. Remove it` }]
  })
  return [...unused, ...(chosen.machines === 'own' ? choicesForEc2(settings) : [])]
}

const FOR_EC2 = {
  balancer: ['nlb', 'choose nginx or none'],
  storage: ['ebs', 'choose local or none'],
  'cloud-provider': ['aws', 'remove it, or install your own'],
} as const

const choicesForEc2 = (settings: Partial<Settings>): Fault[] =>
  Object.entries(FOR_EC2)
    .filter(([input, [value]]) => settings[input as keyof typeof FOR_EC2] === value)
    .map(([input, [value, remedy]]) => ({
      input,
      message: `${value} is for EC2 instances. On your own machines, ${remedy}`,
    }))
