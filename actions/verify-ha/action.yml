# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Prove that an RKE2 cluster is highly available
description: Checks etcd, the API, the load balancer, leases, nodes and Cilium, and runs a conformance test. On request it powers off a server, measures the outage, and restores the server.
author: rke2-action
branding:
  icon: check-circle
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. With instance-ids or instance-tags it is only the title of the report.
    required: false
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  config:
    description: "Settings as YAML: inline, or the path of a file. Keys are the names of the inputs. An input that differs from its default overrides the file."
    required: false
  node-groups:
    description: "Groups of agents with different settings, as a YAML list: name, count, instance-type, architecture, capacity-type, image, labels, taints, node-setup. Replaces agents. What a group leaves out comes from the other inputs."
    required: false
  on-busy:
    description: "What to do if another run has a drill on the cluster: fail and name that run, or wait for it, at most for timeout."
    required: false
    default: fail
  timeout:
    description: "How long to wait for another run, with on-busy: wait."
    required: false
    default: 20m
  server-taints:
    description: "Taints for servers, key=value:Effect. Not set if agents is 0, since workloads need a node. Taints that RKE2’s install jobs don’t tolerate are rejected. Default: CriticalAddonsOnly=true:NoExecute."
    required: false
  server-labels:
    description: Labels for servers, key=value.
    required: false
  agent-labels:
    description: Labels for agents, key=value. The role label worker is always set.
    required: false
  agent-taints:
    description: Taints for agents, key=value:Effect.
    required: false
  wireguard:
    description: "Encrypt pod traffic between nodes with WireGuard. Default: true, with mesh: tailscale false, as Tailscale encrypts it already."
    required: false
  instance-ids:
    description: "Machines of any RKE2 cluster, instead of cluster-name: the ids of all its EC2 instances, or of its managed nodes in Systems Manager (mi-…)."
    required: false
    default: ""
  instance-tags:
    description: The same by tags, key=value, which all machines of the cluster have, and no others.
    required: false
    default: ""
  checks:
    description: "Checks to run: all, or some of machines, etcd, api, balancer, ingress, leases, nodes, zones, cilium, connectivity, ports, encryption, hubble, mesh, certificates, clock, disk, snapshots, secrets, policies, conformance, cis, connectivity-test; !name excludes one."
    required: false
    default: all
  profile:
    description: "What all means: quick leaves out policies and conformance, which start pods, standard has every check but cis and connectivity-test, and full also runs every drill but lose-quorum, and cis if RKE2 has its profile: cis. Checks and drills that you name run in any profile."
    required: false
    default: standard
  conformance:
    description: "How much of Kubernetes’ conformance suite to run. smoke: five tests, in a few minutes. quick: all that can run side by side, in about half an hour. certified: all, one by one, as the CNCF requires; this takes hours and evicts pods. Default: smoke; if you set it, the check conformance runs in any profile."
    required: false
  connectivity-test:
    description: "Also run Cilium’s own connectivity test. smoke: pods, services and nodes without policies, in a few minutes. offline: all that needs no internet access, in about half an hour. full: that too."
    required: false
  cis-image:
    description: "Image of kube-bench for the check cis, such as a copy in your own registry. Default: aquasec/kube-bench from Docker Hub."
    required: false
  skip-checks:
    description: "Checks to skip until a date, one per line, with the last day and the reason, which the report shows. Example: zones until 2027-03-01: this region has two zones."
    required: false
    default: ""
  known-failures:
    description: "Failures of the checks connectivity, ports, conformance, cis and connectivity-test that only give a warning: a YAML file, or its text. Each has check, pattern, reason and until."
    required: false
    default: ""
  drills:
    description: "Drills to run once every check has passed: none, or lose-one-server, lose-leader, restart-servers, lose-agent, partition-server, lose-zone, lose-balancer, lose-link, lose-quorum. A drill breaks something on purpose, measures the effect, and repairs it."
    required: false
    default: none
  settle-time:
    description: How long a failed check is retried, because a node may still be starting. 0s runs each check once. Load balancer targets that are still registering get the 5 minutes that AWS takes.
    required: false
    default: 60s
  longest-write-gap:
    description: "The longest time that writes to the API may fail during a drill, upgrade or scale. Default: 20s; 120s for upgrade and scale with a single server."
    required: false
  max-write-latency:
    description: "Limit for the slowest 1 % of these writes, such as 500ms. Default: none."
    required: false
  probe:
    description: "URL of your application, which two nodes request ten times a second during a drill, upgrade or scale. For the Service shop in the namespace default: http://shop.default/health."
    required: false
  longest-probe-gap:
    description: "The longest time that probe may go without an answer. Default: 20s."
    required: false
  max-probe-latency:
    description: "Limit for the slowest 1 % of the answers to probe, such as 500ms. Default: none."
    required: false
  max-failed-probes:
    description: "How many requests to probe may fail in each drill, upgrade or scale. Default: any number."
    required: false
  report-path:
    description: "Where to write the report. Default: ha-report.json in RUNNER_TEMP."
    required: false
  html-path:
    description: "Where to write the report as a web page. Default: beside report-path, as ha-report.html."
    required: false
  compare-with:
    description: Path of an earlier ha-report.json. The report then says what has changed since.
    required: false
  junit-path:
    description: Where to write the report as JUnit XML too, for tools that show test results.
    required: false
outputs:
  verdict:
    description: pass or fail.
  report-path:
    description: "Path of the report as JSON: every finding with its evidence, the topology, and the measurements of drills."
  html-path:
    description: Path of the report as a web page, for people.
  requests-path:
    description: Directory with the raw log of requests, a CSV file for each drill, upgrade or scale. Empty without these.
runs:
  using: node24
  main: ../../dist/verify-ha/index.js
