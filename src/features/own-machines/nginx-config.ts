/** The settings of nginx. */
interface NginxOptions {
  /** Addresses of the servers that have joined. */
  readonly servers: readonly string[]
  /** Seconds until an idle connection is closed. */
  readonly idleTimeout: number
}

const PORTS = { api: 6443, supervisor: 9345 } as const

/**
 * The configuration of nginx in front of the servers. It doesn't load the module `stream`, whose path differs between systems: the machine
 * adds that line. An nginx without a subscription notices a dead server only by failed connections, so it gets no server that still joins, and
 * check-servers.sh adds `down` to the lines of a server whose API is not ready.
 */
export const nginxConfig = ({ servers, idleTimeout }: NginxOptions): string => `daemon off;
worker_processes auto;
pid /run/rke2-action-nginx.pid;
error_log stderr;
events { worker_connections 16384; }
stream {
  # A server without power doesn't answer. After this time the connection goes to the next one.
  proxy_connect_timeout 1s;
  # Watches, kubectl exec and kubectl logs -f may be silent for long. TCP keepalive detects lost clients and servers.
  proxy_timeout ${idleTimeout}s;
  proxy_socket_keepalive on;
${Object.entries(PORTS)
  .map(
    ([name, port]) => `  upstream ${name} {
    least_conn;
${servers.map((server) => `    server ${server}:${port} max_fails=1 fail_timeout=10s;`).join('\n')}
  }
  server {
    listen ${port} so_keepalive=60s:10s:6;
    proxy_pass ${name};
  }`,
  )
  .join('\n')}
}
`
