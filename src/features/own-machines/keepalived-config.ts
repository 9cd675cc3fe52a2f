// configure-balancer.sh writes two scripts to this directory. check-api fails if this machine keeps the API from answering, and check-servers takes
// servers whose API is not ready out of nginx.
const DIRECTORY = '/var/lib/rke2-action/balancer'

interface KeepalivedOptions {
  /** The floating address. */
  readonly address: string
  readonly routerId: number
  /** This machine's own address, and that of the other one, if there is one. */
  readonly own: string
  readonly peer: string | undefined
}

/**
 * The configuration of keepalived, which keeps the floating address on one of two machines. The machine itself defines $INTERFACE,
 * which has its own address, and $FLOATING_INTERFACE.
 * Bash is given the checks as files to read: on a noexec mount keepalived could not execute them, and would count that as a success.
 * The check `api` has no weight: with nopreempt, a lower priority alone would not move the address away from a machine that fails.
 * For the same reason `servers` does have a weight: keepalived only serves as its timer.
 * The requests of `api` end after 6.5 s in all. Its `timeout` is far longer, because keepalived counts a check that is merely slow as failed.
 * Whichever machine has lost the address doesn't take it back, so a repaired one interrupts nothing.
 */
export const keepalivedConfig = ({
  address,
  routerId,
  own,
  peer,
}: KeepalivedOptions): string => `global_defs {
  enable_script_security
  script_user root
  vrrp_version 3
}
vrrp_script api {
  script "/bin/bash ${DIRECTORY}/check-api"
  interval 1
  timeout 15
  fall 2
  rise 1
  init_fail
}
vrrp_script servers {
  script "/bin/bash ${DIRECTORY}/check-servers ${DIRECTORY} ${address}"
  interval 4
  timeout 10
  weight 1
  init_fail
}
vrrp_instance api {
  state BACKUP
  nopreempt
  interface $INTERFACE
  virtual_router_id ${routerId}
  priority 100
  advert_int 0.5
${peer ? `  unicast_src_ip ${own}\n  unicast_peer {\n    ${peer}\n  }\n` : ''}  virtual_ipaddress {
    ${address}/32 dev $FLOATING_INTERFACE
  }
  track_script {
    api
    servers
  }
}
`
