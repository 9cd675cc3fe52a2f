# Whole logs of this node, and what Cilium's own tool for bug reports says about it.
import glob, json, os, re, subprocess, sys, tarfile
data = os.environ['RKE2_DATA']

# cilium-bugtool runs the commands of a configuration file instead of its own list, which takes minutes, has files of many megabytes, and before
# Cilium 1.17.15, 1.18.9 and 1.19.3 copies the private key of WireGuard.
COMMANDS = [
    'cilium-dbg status --verbose', 'cilium-health status --verbose', 'cilium-dbg config -a', 'cilium-dbg encrypt status', 'cilium-dbg node list',
    'cilium-dbg endpoint list', 'cilium-dbg identity list', 'cilium-dbg service list', 'cilium-dbg policy selectors', 'cilium-dbg metrics list',
    'cilium-dbg bpf metrics list', 'cilium-dbg bpf lb list', 'cilium-dbg bpf endpoint list', 'cilium-dbg bpf ipcache list',
    'cilium-dbg bpf policy get --all --numeric', 'ip a', 'ip -4 r', 'ip -6 r', 'ip rule', 'ip -s l', 'iptables-save -c', 'ip6tables-save -c',
    'bpftool net show', 'hubble observe --last 1000 --verdict DROPPED', 'sysctl -ar net.ipv4.conf', 'uname -a',
]

def add_bugtool():
    agents = re.findall(r'^[0-9a-f]+$', run('crictl', 'ps', '--label', 'io.kubernetes.container.name=cilium-agent', '--quiet').decode(), re.M)
    if not agents:
        return
    bugtool = 'cilium-bugtool --config <(printf %s "$0") --parallel-workers=8 --envoy-dump=false --envoy-metrics=false --tmp -'
    # It waits for each command, however long, and some ask an agent that may hang.
    config = json.dumps({'commands': ['timeout 5 ' + command for command in COMMANDS]})
    command = ['timeout', str(int(seconds_left() * 2)), 'crictl', 'exec', agents[0], 'bash', '-c', bugtool, config]
    tool = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL)
    try:
        with tarfile.open(fileobj=tool.stdout, mode='r|') as archive:
            for entry in archive:
                # If it ignores the configuration, there are copied files in further directories.
                name = re.search(r'/cmd/(?:timeout-5-)?([\w.-]+)\.md$', entry.name)
                if entry.isfile() and name:
                    add('cilium/%s.txt' % name.group(1), archive.extractfile(entry).read(MOST_TEXT))
    except (OSError, tarfile.TarError) as error:
        add('cilium/incomplete.txt', ('The output of cilium-bugtool could not be read: %s\n' % error).encode())
    finally:
        tool.stdout.close()
        tool.wait()

unit = 'rke2-server' if os.path.isdir(data + '/server') else 'rke2-agent'
add('rke2.log', run('journalctl', '-u', unit, '--no-pager', '-n', '20000'))
add('kubelet.log', read(data + '/agent/logs/kubelet.log'))
add_bugtool()
add('containerd.log', read(data + '/agent/containerd/containerd.log'))
for container in sorted(glob.glob('/var/log/pods/kube-system_*/*')):
    # Also the one before the last restart.
    for path in sorted(glob.glob(container + '/*.log'), key=os.path.getmtime)[-2:]:
        add('pods/' + path[len('/var/log/pods/kube-system_'):], read(path))
add('kernel.log', run('dmesg'))
pack(sys.argv[1])
