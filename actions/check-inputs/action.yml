# Generated from src/ by `npm run bundle`. Edit the zod schema of the action instead.
name: Check the inputs of a reusable workflow
description: Validates the inputs of a reusable workflow before anything is created.
author: rke2-action
branding:
  icon: check-square
  color: blue
inputs:
  cloud:
    description: The workflow’s input of this name.
    required: false
  config:
    description: The workflow’s input of this name.
    required: false
  servers:
    description: The workflow’s input of this name.
    required: false
  teardown:
    description: The workflow’s input of this name.
    required: false
  ttl:
    description: The workflow’s input of this name.
    required: false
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
  skip-checks:
    description: "Checks to skip until a date, one per line, such as `zones until 2027-03-01: only two zones here`."
    required: false
    default: ""
  known-failures:
    description: Failures to report as warnings, as YAML or a file path. Each has `check`, `pattern`, `reason` and `until`. Works for connectivity, ports, conformance, cis and connectivity-test.
    required: false
    default: ""
  settle-time:
    description: How long to retry a failed check. Load balancer targets that are still registering get 5 minutes.
    required: false
    default: 60s
  drills:
    description: "Failures to cause and measure once all checks pass: `none`, or any of lose-one-server, lose-leader, restart-servers, lose-agent, partition-server, lose-zone, lose-balancer, lose-link, lose-quorum."
    required: false
    default: none
  victim:
    description: "The node that drills power off: its name, or a pod on it as NAMESPACE/NAME. Default: the drill chooses one, and with `probe` goes on to each that holds a stateful pod."
    required: false
  speed:
    description: The workflow’s input of this name.
    required: false
  run:
    description: The workflow’s input of this name.
    required: false
  run-env:
    description: Secret variables for the command, one NAME=value per line.
    required: false
    default: ""
outputs:
  config:
    description: "With `cloud: local`, the path of a copy of `config` without the settings that only apply on AWS. Empty if there are no such settings."
  logs-of:
    description: The value of `logs-of` in `config`.
  ttl:
    description: "`4h` with `teardown: always`, unless `ttl` or `config` sets a lifetime. Otherwise empty."
  deadline:
    description: When, in UTC, the job’s verification and command must end, to leave time for a diagnosis.
  failure:
    description: "If the step fails: the action’s name and the cause in one line, for a commit status."
runs:
  using: node24
  main: ../../dist/check-inputs/index.js
