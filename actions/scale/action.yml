# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Scale an RKE2 cluster
description: Adds or removes servers and agents of a running cluster. Nodes are drained first, and servers are removed from etcd.
author: rke2-action
branding:
  icon: maximize-2
  color: blue
inputs:
  cluster-name:
    description: Name of the cluster, and the tag on all its resources. In a GitHub job, the root action and provision-nodes create a temporary cluster without it, and later steps use that one.
    required: false
  aws-region:
    description: "AWS region. Default: AWS_REGION."
    required: false
  servers:
    description: "Number of servers: 1, 3, 5 or 7. Default: the cluster’s current setting."
    required: false
  agents:
    description: "Number of agents. Default: the cluster’s current setting."
    required: false
  node-groups:
    description: Groups of agents, instead of agents. A YAML list with name, count, and optionally instance-type, architecture, capacity-type, image, labels, taints and node-setup. Omitted keys come from the other inputs.
    required: false
  node-setup:
    description: Script or file to run as root on each node before RKE2 first starts. At most 16 KiB; none removes it. Exit code 194 reboots and reruns it. Don’t include secrets, because Systems Manager keeps commands for 30 days.
    required: false
  on-busy:
    description: "If another run is using the cluster: fail, or wait up to timeout."
    required: false
    default: fail
  timeout:
    description: Timeout for each wait. A phase may have several.
    required: false
    default: 20m
  drain-timeout:
    description: How long draining a node may take. If a PodDisruptionBudget blocks it for longer, the run fails and the node stays.
    required: false
    default: 5m
  confirm:
    description: Repeat the cluster’s name to remove nodes even if their local volumes are lost, or their pods fit nowhere else. Without it, such a run changes nothing.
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
    description: Application URL that two nodes request up to ten times a second during a drill, upgrade or scale, such as http://SERVICE.NAMESPACE/health.
    required: false
  longest-probe-gap:
    description: "How long probe may go unanswered. Default: 20s."
    required: false
  max-probe-latency:
    description: Limit for the p99 latency of probe, such as 500ms.
    required: false
  max-failed-probes:
    description: Limit for failed probe requests in each drill, upgrade or scale.
    required: false
  max-failed-writes:
    description: "Share of API writes that may fail, such as 0.5%. Default: 1%, but at least 100 writes; no limit with a single server or without a load balancer."
    required: false
  longest-server-outage:
    description: "How long one server’s API or etcd may be down. Default: 120s; with a single server, longest-write-gap applies instead."
    required: false
  report-path:
    description: "Path of the availability report. Default: scale-report.json in RUNNER_TEMP."
    required: false
outputs:
  cluster:
    description: "JSON without secrets: name, region, endpoint (the API), host (the load balancer), servers and agents (names and private addresses). With expose, exposed has each port’s host:port. With cloud: local, endpoint, host and exposed are on this runner’s loopback."
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: The cluster’s expiry in UTC, such as 2026-11-21T19:00:00Z. Year 9999 if protected.
  verdict:
    description: pass or fail.
  skipped-gates:
    description: Those of quorum, conformance and connectivity that were not tested, or only in part, separated by commas. Empty if all three ran.
  caveats:
    description: "What limits a pass, as in the headline: gates and checks that were left out, and warnings that reduce availability. Empty if nothing does."
  report-path:
    description: Path of the JSON report, with findings, evidence, topology and drill measurements.
  html-path:
    description: Path of the HTML report.
  requests-path:
    description: Directory with a CSV request log for each drill, upgrade or scale. Otherwise empty.
  steps:
    description: What was done (or planned, in a dry run), as a JSON list of sentences. Empty if the size is already right.
runs:
  using: node24
  main: ../../dist/scale/index.js
  post: ../../dist/scale/post.js
  post-if: always()
