# Installs your application on three servers, powers off a server that runs it and each that holds its data, and fails if the application stops serving.
# Copy to .github/workflows/ of your repository, and replace "shop", the chart and the URL with your own. It needs no AWS account and no secret.
name: test-failover

on: pull_request

permissions: {}

jobs:
  test:
    runs-on: ubuntu-24.04 # the nodes use the runner's kernel and programs
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Free disk space on the smaller runner of a private repository
        if: github.event.repository.private && runner.environment == 'github-hosted'
        run: sudo rm -rf /usr/local/lib/android /usr/share/dotnet
      - run: docker build -t shop:pr .
      - uses: org/rke2-action@v1
        with:
          cloud: local
          servers: 3
          images: shop:pr
          logs-of: shop # printed if the job fails; everyone who can read the run can read them
      - run: helm install shop ./chart --namespace shop --create-namespace --set image.repository=shop,image.tag=pr,replicaCount=3 --wait
      - uses: org/rke2-action/actions/verify-ha@v1
        with:
          drills: lose-one-server
          probe: http://shop.shop/health # SERVICE.NAMESPACE, or the URL of an Ingress
          # Requests to the lost pod fail until Kubernetes notices. To fail the job above a number, set max-failed-probes.
