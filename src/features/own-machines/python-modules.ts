// What this feature's programs may also name in `from lib import …`.
export { default as machine_network } from './scripts/lib/machine_network.py'
export { default as machine_pair } from './scripts/lib/machine_pair.py'
export { default as machine_paths } from './scripts/lib/machine_paths.py'
export { default as machine_system } from './scripts/lib/machine_system.py'
export { default as usable_paths } from './scripts/lib/usable_paths.py'
export { default as vrrp } from './scripts/lib/vrrp.py'
