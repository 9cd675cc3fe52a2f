# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Prove that an RKE2 cluster is highly available
description: Checks etcd, the API, the load balancer, the nodes and Cilium, and runs conformance tests. On request, it also causes failures and measures the outage.
author: rke2-action
branding:
  icon: check-circle
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. With `instance-ids` or `instance-tags`, it is only the title of the report.
    required: false
  config:
    description: Settings as YAML or a file path, with input names as keys. Inputs override these settings.
    required: false
  cluster-owner:
    description: Repository that owns the cluster, such as `acme/shop`. Workflows of any other repository need this to use the cluster. It also applies to the job’s later steps.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  node-groups:
    description: Groups of agents with different settings, as a YAML list. It lists all agents, and can’t be combined with `agents`. A group has `name` and `count`, and optionally `instance-type`, `architecture`, `capacity-type`, `image`, `labels`, `taints` and `node-setup`.
    required: false
  on-busy:
    description: "Whether to `fail` or `wait` (up to `timeout`) if another run is in a drill on this cluster. Default: fail."
    required: false
  timeout:
    description: "How long to wait for another run, with `on-busy: wait`. Default: 20m."
    required: false
  server-taints:
    description: "Taints for servers, as key=value:Effect, or `none`. RKE2’s install Jobs must tolerate these taints. Ignored without agents, except in an isolated restore. Default: CriticalAddonsOnly=true:NoExecute."
    required: false
  server-labels:
    description: Labels for servers, as key=value.
    required: false
  agent-labels:
    description: Labels for agents, as key=value.
    required: false
  agent-taints:
    description: Taints for agents, as key=value:Effect.
    required: false
  wireguard:
    description: "Encrypt pod traffic with WireGuard. Default: `true`, or `false` with Tailscale."
    required: false
  instance-ids:
    description: Ids of all the EC2 instances or managed nodes (mi-…) of a cluster. Use them instead of `cluster-name` to verify any RKE2 cluster.
    required: false
    default: ""
  instance-tags:
    description: Like `instance-ids`, but selects by tags, as key=value. All the cluster’s machines must have them, and no others.
    required: false
    default: ""
  checks:
    description: "Checks to run: `all`, or any of machines, etcd, api, balancer, ingress, leases, nodes, zones, cilium, components, pods, connectivity, ports, encryption, hubble, mesh, certificates, clock, disk, snapshots, secrets, policies, conformance, cis, connectivity-test. `!name` excludes a check."
    required: false
    default: all
  profile:
    description: "Which checks `all` includes. `standard`: all except cis and connectivity-test. `local`: also omits conformance. `quick`: omits every test that starts pods. `full`: `standard`, plus every possible drill except lose-quorum, plus cis on a hardened cluster. Checks named in `checks` run with any profile. Default: standard."
    required: false
  conformance:
    description: "Which conformance tests to run. `smoke`: five tests (minutes). `quick`: all but the serial, slow and disruptive tests (half an hour). `certified`: all, as the CNCF requires (hours; evicts pods). Default: `smoke`, if `profile` includes conformance."
    required: false
  connectivity-test:
    description: "Also run Cilium’s connectivity test. `smoke`: pods, services and nodes (minutes). `offline`: all tests that need no internet (half an hour). `full`: all tests."
    required: false
  cis-image:
    description: "kube-bench image for the cis check. Default: aquasec/kube-bench from Docker Hub."
    required: false
  skip-checks:
    description: "Checks to skip until a date, one per line, such as `zones until 2027-03-01: only two zones here`."
    required: false
    default: ""
  known-failures:
    description: Failures to report as warnings, as YAML or a file path. Each has `check`, `pattern`, `reason` and `until`. Works for connectivity, ports, conformance, cis and connectivity-test.
    required: false
    default: ""
  drills:
    description: "Failures to cause and measure once all checks pass: `none`, or any of lose-one-server, lose-leader, restart-servers, lose-agent, partition-server, lose-zone, lose-balancer, lose-link, lose-quorum."
    required: false
    default: none
  victim:
    description: "The node that drills power off: its name, or a pod on it as NAMESPACE/NAME. Default: the drill chooses one, and with `probe` goes on to each that holds a stateful pod."
    required: false
  settle-time:
    description: How long to retry a failed check. Load balancer targets that are still registering get 5 minutes.
    required: false
    default: 60s
  longest-write-gap:
    description: "How long API writes may fail during a drill, upgrade or scale. Default: 20s, or 120s if an upgrade restarts the only server."
    required: false
  max-write-latency:
    description: Limit for the p99 latency of API writes, such as 500ms.
    required: false
  probe:
    description: URL of your application, such as http://SERVICE.NAMESPACE/health. Two nodes request it up to ten times a second during a drill, upgrade or scale.
    required: false
  longest-probe-gap:
    description: "How long `probe` may go unanswered. Default: 20s."
    required: false
  max-probe-latency:
    description: Limit for the p99 latency of `probe`.
    required: false
  max-failed-probes:
    description: "How many `probe` requests may fail in each loss of a drill, or in an upgrade or scale. Default: any number, but not for more than 120s continuously."
    required: false
  report-path:
    description: "Path of the JSON report. Default: ha-report.json in RUNNER_TEMP."
    required: false
  html-path:
    description: "Path of the HTML report. Default: ha-report.html next to `report-path`."
    required: false
  compare-with:
    description: An earlier ha-report.json to compare with.
    required: false
  junit-path:
    description: Path of an additional JUnit XML report.
    required: false
outputs:
  verdict:
    description: "`pass` or `fail`."
  skipped-gates:
    description: Which of the three main tests (quorum, conformance, connectivity) did not run in full, separated by commas.
  caveats:
    description: "What limits a `pass`: omitted checks, missing components, warnings and a simulation. Empty if nothing does."
  report-path:
    description: Path of the JSON report.
  html-path:
    description: Path of the HTML report.
  requests-path:
    description: Directory with a CSV request log for each drill, upgrade or scale. Empty if none ran.
  failure:
    description: "If the step fails: the action’s name and the cause in one line, for a commit status."
runs:
  using: node24
  main: ../../dist/verify-ha/index.js
