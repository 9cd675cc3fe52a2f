# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Upgrade an RKE2 cluster
description: Upgrades RKE2 on a running cluster, restarting its nodes in turn, and stops if a node does not come back.
author: rke2-action
branding:
  icon: chevrons-up
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. Without it, the root action and provision-nodes create a temporary cluster, which the job’s later steps use.
    required: false
  rke2-version:
    description: "Target version: stable, latest, a minor version (v1.36), or an exact one. Default: the newest version on any server, which resumes an interrupted upgrade."
    required: false
  cluster-owner:
    description: Repository that owns the cluster, such as `acme/shop`. Workflows of any other repository need this to use the cluster. It also applies to the job’s later steps.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  on-busy:
    description: Whether to `fail` or `wait` (up to `timeout`) if another run is using the cluster.
    required: false
    default: fail
  timeout:
    description: Time limit for each wait, such as for nodes to join. It doesn’t limit the whole run.
    required: false
    default: 20m
  api-access:
    description: "How kubectl reaches the API. `session`: through a Systems Manager tunnel. `balancer`: through the load balancer. `none`: no kubeconfig is written."
    required: false
    default: session
  tls-san:
    description: Extra names and addresses for the API’s certificate.
    required: false
  network:
    description: "Preset for the timeouts of etcd and Kubernetes. `lan`: RKE2’s defaults. `wan`: for several sites. `edge`: nodes may be offline for a minute. Default: `lan`, or `edge` with `topology: edge`."
    required: false
  channel-url:
    description: "URL of RKE2’s release channels. Default: https://update.rke2.io/v1-release/channels."
    required: false
  artifact-url:
    description: "Base URL from which nodes download RKE2, as <version>/<file>. Default: https://github.com/rancher/rke2/releases/download."
    required: false
  rke2-config:
    description: RKE2’s config.yaml for all nodes, as YAML or a file path. Agents get only the keys that apply to them.
    required: false
  rke2-server-config:
    description: Overrides of `rke2-config` for servers. `key+` appends to a list.
    required: false
  rke2-agent-config:
    description: Overrides of `rke2-config` for agents. `key+` appends to a list.
    required: false
  audit-policy:
    description: Kubernetes audit policy, as YAML or a file path.
    required: false
  run:
    description: Bash command, such as your tests, to run against the cluster during the upgrade. It runs with -e -o pipefail, and fails the step if it fails.
    required: false
  restart:
    description: Restart RKE2 on the nodes in turn, even if there is nothing to upgrade. This renews certificates that expire within 120 days.
    required: false
    default: "false"
  replace-outdated:
    description: Replace the machines whose image is out of date, one at a time and each new one first. This is how EC2 machines get a patched operating system.
    required: false
    default: "false"
  confirm:
    description: The cluster’s name, to confirm replacing the only server, a node with local volumes, or one whose pods can’t move.
    required: false
  drain-timeout:
    description: "How long draining an agent may take before the upgrade stops. Default: 10m, or `timeout` if that is shorter."
    required: false
  dry-run:
    description: Only show the plan.
    required: false
    default: "false"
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
  max-failed-writes:
    description: "Share of API writes that may fail, such as 0.5%. Default: 1%, but at least 100 writes; no limit with a single server or without a load balancer."
    required: false
  longest-server-outage:
    description: "How long one server’s API or etcd may be down. Default: 120s, or `longest-write-gap` if that is longer; no limit with a single server."
    required: false
outputs:
  cluster:
    description: JSON with `name`, `region`, `endpoint` (the API), `host` (the load balancer), `servers` and `agents` (names and private addresses), and `exposed` (host:port for each port in `expose`). It has no secrets.
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: When the cluster expires, such as 2026-11-21T19:00:00Z. The year is 9999 if it never expires.
  kubeconfig-path:
    description: Path of the admin kubeconfig, readable in this job only.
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
  steps:
    description: What was done (or planned, in a dry run), as a JSON list of sentences.
  exit-code:
    description: Exit code of the command in `run`.
runs:
  using: node24
  main: ../../dist/upgrade/index.js
  post: ../../dist/upgrade/post.js
  post-if: always()
