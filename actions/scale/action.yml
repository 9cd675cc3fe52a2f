# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Scale an RKE2 cluster
description: Adds or removes servers and agents of a running cluster. Nodes are drained first, and servers are removed from etcd.
author: rke2-action
branding:
  icon: maximize-2
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster. Without it, the root action and provision-nodes create a temporary cluster, which the job’s later steps use.
    required: false
  servers:
    description: "Number of servers: 1, 3, 5 or 7. Default: the cluster’s current setting."
    required: false
  agents:
    description: "Number of agents. Default: the cluster’s current setting."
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
  node-setup:
    description: Script or script file to run as root on each node before RKE2 first starts. At most 16 KiB; `none` removes an earlier script.
    required: false
  on-busy:
    description: Whether to `fail` or `wait` (up to `timeout`) if another run is using the cluster.
    required: false
    default: fail
  timeout:
    description: Time limit for each wait, such as for nodes to join. It doesn’t limit the whole run.
    required: false
    default: 20m
  drain-timeout:
    description: How long draining a node may take. If a PodDisruptionBudget blocks it for longer, the run fails without removing the node.
    required: false
    default: 5m
  confirm:
    description: The cluster’s name, to confirm removing nodes whose local volumes would be lost, whose pods fit nowhere else, or whose group is missing from `node-groups`. Without it, such a run changes nothing.
    required: false
  dry-run:
    description: Only show the plan.
    required: false
    default: "false"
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
  max-failed-writes:
    description: "Share of API writes that may fail, such as 0.5%. Default: 1%, but at least 100 writes; no limit with a single server or without a load balancer."
    required: false
  longest-server-outage:
    description: "How long one server’s API or etcd may be down. Default: 120s, or `longest-write-gap` if that is longer; no limit with a single server."
    required: false
  report-path:
    description: "Path of the availability report. Default: scale-report.json in RUNNER_TEMP."
    required: false
outputs:
  cluster:
    description: JSON with `name`, `region`, `endpoint` (the API), `host` (the load balancer), `servers` and `agents` (names and private addresses), and `exposed` (host:port for each port in `expose`). It has no secrets.
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: When the cluster expires, such as 2026-11-21T19:00:00Z. The year is 9999 if it never expires.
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
    description: What was done (or planned, in a dry run), as a JSON list of sentences. Empty if the size is already right.
runs:
  using: node24
  main: ../../dist/scale/index.js
  post: ../../dist/scale/post.js
  post-if: always()
