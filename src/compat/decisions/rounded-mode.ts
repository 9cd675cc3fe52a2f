import { isObject } from '../../decisions/values/yaml-object.ts'
/** Up to release ebf14cc4, `config` stored the mode 0644 as 644. RKE2 reads both as octal, so this makes them equal. */
export function withRoundedMode(file: unknown): unknown {
  const key = 'write-kubeconfig-mode'
  return isObject(file) && key in file ? { ...file, [key]: Number(file[key]) } : file
}
