# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Scale an RKE2 cluster
description: Adds or removes servers and agents of a running cluster. Nodes that leave are drained first, and servers leave etcd.
author: rke2-action
branding:
  icon: maximize-2
  color: blue
inputs:
  cluster-name:
    description: "Name of the cluster. Every resource is tagged with it, and found by it in later runs. Optional in a GitHub job: the root action and provision-nodes then create a cluster that is deleted at the end of the job, and the later steps use that cluster."
    required: false
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
    required: false
  servers:
    description: "Number of servers: 1, 3, 5 or 7. Default: as many as the cluster should have."
    required: false
  agents:
    description: "Number of agents. Default: as many as the cluster should have."
    required: false
  node-groups:
    description: "Groups of agents with different settings, as a YAML list: name, count, instance-type, architecture, capacity-type, image, labels, taints, node-setup. Replaces agents. What a group leaves out comes from the other inputs."
    required: false
  node-setup:
    description: A script, or the path of a file with one, that runs as root on each node before RKE2 first starts there. At most 16 KiB. Exit code 194 reboots the node and runs it again. It is no place for secrets, because Systems Manager keeps commands for 30 days. none removes it.
    required: false
  on-busy:
    description: "What to do if another run is using the cluster: fail immediately and name that run, or wait for it, at most for timeout."
    required: false
    default: fail
  timeout:
    description: Timeout for each single wait. A phase may have several.
    required: false
    default: 20m
  drain-timeout:
    description: How long the pods of a node may need to leave it. If a PodDisruptionBudget keeps one there for longer, the step fails, and that node stays.
    required: false
    default: 5m
  confirm:
    description: The name of the cluster again, to remove nodes although data on their local volumes is lost, or pods have no other node. Without it, such a run changes nothing.
    required: false
  dry-run:
    description: Only show the steps.
    required: false
    default: "false"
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
  max-failed-writes:
    description: "The share of writes to the API that may fail meanwhile, such as 0.5%. Default: 1%, but at least 100 writes; none with a single server or without a load balancer."
    required: false
  longest-server-outage:
    description: "The longest time that the API or etcd of one server may not answer. Default: 120s; none with a single server, where longest-write-gap applies."
    required: false
  report-path:
    description: "Where to write the report of what users noticed. Default: scale-report.json in RUNNER_TEMP."
    required: false
outputs:
  cluster:
    description: "The cluster as JSON: name, region, endpoint (of the API), host (its load balancer), servers and agents, each with name and private address. With expose also exposed, the host:port for each port, which with cloud: local is on this runner. It contains no secret."
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: "When the cluster expires and a sweep may delete it, in UTC: 2026-11-21T19:00:00Z. In the year 9999 if it is protected."
  verdict:
    description: pass or fail.
  report-path:
    description: "Path of the report as JSON: every finding with its evidence, the topology, and the measurements of drills."
  html-path:
    description: Path of the report as a web page, for people.
  requests-path:
    description: Directory with the raw log of requests, a CSV file for each drill, upgrade or scale. Empty without these.
  steps:
    description: What was done, or in a dry run would be, as a JSON list of sentences. Empty if the cluster has its size.
runs:
  using: node24
  main: ../../dist/scale/index.js
  post: ../../dist/scale/post.js
  post-if: always()
