# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Recover an RKE2 cluster
description: Brings back a cluster that has lost most of its servers, from the one with the newest data, and replaces the others.
author: rke2-action
branding:
  icon: life-buoy
  color: blue
inputs:
  cluster-name:
    description: "Name of the cluster. Every resource is tagged with it, and found by it in later runs. Optional in a GitHub job: the root action and provision-nodes then create a cluster that is deleted at the end of the job, and the later steps use that cluster."
    required: false
  aws-region:
    description: "AWS region. Default: the environment variable AWS_REGION, which configure-aws-credentials sets."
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
  confirm:
    description: The name of the cluster again, to give up its lost servers. Without it nothing changes. In a terminal, the command asks for it.
    required: false
  dry-run:
    description: Only show what would be lost, and the steps.
    required: false
    default: "false"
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
  cluster:
    description: "The cluster as JSON: name, region, endpoint (of the API), host (its load balancer), servers and agents, each with name and private address. With expose also exposed, the host:port for each port, which with cloud: local is on this runner. It contains no secret."
  rke2-version:
    description: The exact RKE2 version, such as v1.35.4+rke2r1.
  expires-at:
    description: "When the cluster expires and a sweep may delete it, in UTC: 2026-11-21T19:00:00Z. In the year 9999 if it is protected."
  steps:
    description: What was done, or in a dry run would be, as a JSON list of sentences. Empty if all servers are healthy.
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
  main: ../../dist/recover/index.js
  post: ../../dist/recover/post.js
  post-if: always()
