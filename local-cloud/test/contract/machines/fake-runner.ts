import { type ChildProcess, execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { resolve } from 'node:path'
import { promisify } from 'node:util'

// A host like GitHub's runners, in namespaces of its own: no test may change the firewall of the machine that it runs on, or reach its network.

const INTERNET = resolve('local-cloud/test/contract/machines/fake-internet.py')

/** The runner's address on the fake internet. */
export const RUNNER_ADDRESS = '203.0.113.2'
/** The fake internet's web server has these addresses too, which the runner reaches and its machines must not. */
export const CLOSED_ADDRESSES = ['10.9.9.9', '100.64.0.9', '168.63.129.16', '169.254.9.9']
/** Of the runner's default route. */
export const PATH_MTU = 1_300

const runnerScript = `mount -t tmpfs run /run
mkdir -p "$(dirname "$(realpath -m /etc/resolv.conf)")"
[ -e /etc/resolv.conf ] || touch "$(realpath -m /etc/resolv.conf)"
echo 'nameserver 127.0.0.53' >/run/resolv.conf
mount --bind /run/resolv.conf /etc/resolv.conf
ip link set lo up
echo 0 >/proc/sys/net/ipv4/ip_forward
ip link add eth0 type veth peer name eth0 netns "$1"
ip address add ${RUNNER_ADDRESS}/32 dev eth0
ip link set eth0 up
ip route add default via 203.0.113.10 dev eth0 onlink mtu ${PATH_MTU}
for address in 203.0.113.10/24 203.0.113.11 ${CLOSED_ADDRESSES.join(' ')}; do nsenter -t "$1" -n ip address add $address dev eth0; done
nsenter -t "$1" -n ip link set eth0 up
iptables -N DOCKER-USER
iptables -A DOCKER-USER -j RETURN
iptables -A FORWARD -j DOCKER-USER
iptables -P FORWARD DROP
exec python3 "$0" dns`

const STATE = `ip -o link | cut -d: -f2; ip -4 route; iptables -S; nft -s list ruleset 2>/dev/null; ls -A /run
grep -r . /proc/sys/net/ipv4/conf /proc/sys/net/ipv4/ip_forward; cat /proc/self/mounts`

export interface FakeRunner {
  /** Command prefix that runs a program there. */
  enter: [string, ...string[]]
  /** Runs a script there as root, and returns its output. */
  run(script: string): Promise<string>
  /** Its links, routes, firewall, network sysctls, mounts and /run. */
  state(): Promise<string>
  stop(): void
}

/** Starts a runner with Docker's dropping FORWARD chain and a stub resolver, and an internet that has only http://web.example. */
export async function startFakeRunner(): Promise<FakeRunner> {
  const internet = await startServer(['--net', 'python3', INTERNET, 'web'])
  const runner = await startServer([
    '--net',
    '--mount',
    'bash',
    '-ec',
    runnerScript,
    INTERNET,
    `${internet.pid}`,
  ])
  const args = ['--target', `${runner.pid}`, '--net', '--mount', `--wdns=${process.cwd()}`]
  const run = async (script: string) =>
    (await promisify(execFile)('nsenter', [...args, 'bash', '-c', script])).stdout.trim()
  return {
    enter: ['nsenter', ...args],
    run,
    state: () => run(STATE),
    stop() {
      for (const server of [runner, internet]) server.stdin?.end()
    },
  }
}

/** It ends with its standard input, and so with this process. */
async function startServer(args: readonly string[]): Promise<ChildProcess> {
  const server = spawn('unshare', args, { stdio: ['pipe', 'pipe', 'inherit'] })
  const isReady = await Promise.race([
    once(server.stdout, 'data').then(() => true),
    once(server, 'exit').then(() => false),
  ])
  if (!isReady) throw new Error('the fake runner did not start: it needs root, iptables and nftables')
  return server
}
