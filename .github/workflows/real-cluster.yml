# A real RKE2 on this runner: by cloud: local alone, as users start it. Then the chain as on AWS, on the local cloud, and then what a user does with a cluster.
# A private repository's runner (2 cores, 7 GB, 13 GiB of free disk) fits three servers that share RKE2, so the jobs with four machines are skipped there. Not tried on GitHub.
# With day-2, which upstream sets each week, a second cluster goes through its whole life (bench/life), and must keep its data. Another runs conformance: quick.
name: real-cluster

on:
  workflow_call: # by compatibility and upstream
    inputs:
      rke2:
        description: As below.
        type: string
        default: ''
      day-2:
        description: As below.
        type: boolean
        default: false
  workflow_dispatch:
    inputs:
      rke2:
        description: stable, latest, a minor such as v1.35, or exact such as v1.35.4+rke2r1.
        type: string
        default: v1.37
      day-2:
        description: Also play a cluster's whole life, with an upgrade from the minor before this release, and run the parallel conformance tests.
        type: boolean
        default: false

permissions: {}

jobs:
  readme:
    if: inputs.rke2 == '' || inputs.rke2 == 'v1.37' # the manual names no version
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-26.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    continue-on-error: ${{ endsWith(matrix.runner, '-arm') }} # not promised yet
    timeout-minutes: 30
    permissions:
      contents: read
    defaults:
      run:
        working-directory: test/real-cluster/app
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # From the checkout, because $/ is an archive without test/.
      - uses: ./test/real-cluster/bystander # zizmor: ignore[self-repository]

      - run: docker build -t shop:pr .
      - uses: $/actions/cluster
        with: { cloud: local, images: 'shop:pr', logs-of: default }
      - run: helm install shop ./chart --wait && npm test

      - run: ../check-start.sh
      - name: Start a container that must outlive the cluster's post step
        run: ../bystander/container.sh start shop:pr

  hardened:
    if: inputs.rke2 == '' || inputs.rke2 == 'v1.37'
    runs-on: ubuntu-26.04
    timeout-minutes: 30
    permissions:
      contents: read
    defaults:
      run:
        working-directory: test/real-cluster/recipes
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: docker build -t shop:pr .

      - uses: $/actions/cluster
        with: { cloud: local, images: 'shop:pr', logs-of: shop, rke2-config: 'profile: cis' }
      - run: helm install shop ./chart --namespace shop --create-namespace --wait --timeout 2m

      - name: The Service answers, which it does a moment after its pod is ready
        run: |
          for _ in 1 2 3 4 5; do
            kubectl exec --namespace shop deployment/shop -- wget -qO- http://shop/health && exit 0
            sleep 1
          done
          exit 1
      - run: ../check-start.sh

  failover:
    if: inputs.rke2 == '' || inputs.rke2 == 'v1.37'
    runs-on: ubuntu-26.04
    timeout-minutes: 30
    permissions:
      contents: read
    defaults:
      run:
        working-directory: test/real-cluster/recipes
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: docker build -t shop:pr .

      - uses: $/actions/cluster
        with: { cloud: local, images: 'shop:pr', logs-of: default, servers: 3 }
      - run: helm install shop ./chart --set replicaCount=3 --wait
      - uses: $/actions/verify-ha
        with: { drills: lose-one-server, probe: 'http://shop.default/health' }

      - run: ../check-start.sh

  one-step:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-26.04]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: cluster
        uses: $/actions/cluster
        with:
          cloud: local
          rke2-version: ${{ inputs.rke2 || 'v1.37' }}
          expose: 80, 30080
      - run: test/real-cluster/check-start.sh
      - run: test/real-cluster/check-shortcuts.sh
      - name: A pod has DNS and the internet, and an exposed port answers
        run: |
          kubectl create deployment web --image=nginx:1.28-alpine
          kubectl create service nodeport web --tcp=80 --node-port=30080
          kubectl rollout status deployment/web --timeout=5m
          kubectl exec deployment/web -- curl -fsS --retry 5 --retry-all-errors -o /dev/null https://github.com
          curl -fsS --retry 10 --retry-all-errors "http://$WEB" | grep 'Welcome to nginx'
          rke2-action list
          test -z "${AWS_ENDPOINT_URL:-}${AWS_ACCESS_KEY_ID:-}"
        env:
          WEB: ${{ fromJSON(steps.cluster.outputs.cluster || '{}').exposed['30080'] }}
      - name: An Ingress answers
        run: |
          kubectl create ingress web --rule='/*=web:80'
          curl -fsS --retry 30 --retry-delay 5 --retry-all-errors "http://$INGRESS" | grep 'Welcome to nginx'
        env:
          INGRESS: ${{ fromJSON(steps.cluster.outputs.cluster || '{}').exposed['80'] }}

  rke2:
    if: ${{ !github.event.repository.private }}
    runs-on: ubuntu-24.04
    timeout-minutes: 55
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Room for the disks of four machines
        run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet
      - name: WireGuard for the machines, which share the runner's kernel
        run: sudo modprobe wireguard
      - id: cloud
        uses: $/actions/local-cloud
        with:
          rke2: ${{ inputs.rke2 || 'v1.37' }}
      - id: cluster
        uses: $/actions/cluster
        with:
          cluster-name: real
          ttl: 4h
          agents: 1
          rke2-version: latest # of the mirror, which has one
          channel-url: ${{ steps.cloud.outputs.channel-url }}
          artifact-url: ${{ steps.cloud.outputs.artifact-url }}
          checks: all, !conformance # its image is as large as RKE2 itself
          drills: lose-one-server
          wireguard: true
      - name: A Deployment with a volume, a Service, exec, logs and port-forward
        run: |
          kubectl apply -f test/real-cluster/web.yaml
          kubectl rollout status deployment/web --timeout=5m
          kubectl exec deployment/web -- sh -c 'echo "from the volume" >/usr/share/nginx/html/index.html'
          kubectl run client --image=nginx:1.28-alpine --restart=Never --command -- curl -sS --retry 10 --retry-all-errors http://web
          kubectl wait pod/client --for=jsonpath='{.status.phase}'=Succeeded --timeout=3m
          kubectl logs client | grep -x 'from the volume'
          kubectl port-forward service/web 8080:80 &
          curl -sS --retry 10 --retry-all-errors http://127.0.0.1:8080 | grep -x 'from the volume'
          kubectl delete pod -l app=web
          kubectl rollout status deployment/web --timeout=3m
          kubectl exec deployment/web -- grep -x 'from the volume' /usr/share/nginx/html/index.html
      - if: failure() && steps.cluster.outcome == 'failure'
        continue-on-error: true # a diagnosis that fails must not hide what it was asked about
        uses: $/actions/diagnose
        with:
          cluster-name: real
      - if: always() && steps.cluster.outputs.report-path != ''
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        continue-on-error: true # a full quota says nothing about the cluster
        with:
          name: ha-report-real-${{ job.check_run_id }}
          path: |
            ${{ steps.cluster.outputs.report-path }}
            ${{ steps.cluster.outputs.html-path }}
      - if: always() && steps.cloud.outcome == 'success'
        uses: $/actions/teardown
        with:
          cluster-name: real

  conformance:
    if: inputs.day-2 && !github.event.repository.private
    runs-on: ubuntu-24.04
    timeout-minutes: 100
    permissions:
      contents: read
    steps:
      - name: Room for the images of the tests
        run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet
      - uses: $/actions/cluster
        with:
          cloud: local
          rke2-version: ${{ inputs.rke2 || 'v1.37' }}
          agents: 2
          conformance: quick
      - if: always()
        uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        continue-on-error: true # a full quota says nothing about the cluster
        with:
          name: conformance-${{ job.check_run_id }}
          path: ${{ runner.temp }}/conformance

  day-2:
    if: inputs.day-2 && !github.event.repository.private
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Room for two releases and the disks of five machines
        run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet /usr/local/.ghcup /opt/hostedtoolcache/CodeQL
      - id: releases
        run: test/real-cluster/resolve-releases.sh "$RKE2" >>"$GITHUB_OUTPUT"
        env:
          RKE2: ${{ inputs.rke2 || 'v1.37' }}
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm ci
      - run: npm run bench -- life --rke2 "$TO" --upgrade-from "$FROM"
        env:
          FROM: ${{ steps.releases.outputs.from }}
          TO: ${{ steps.releases.outputs.to }}
