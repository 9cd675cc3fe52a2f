# Copy to .github/workflows/ of your repository. Actions → deploy-application → Run workflow creates a cluster with an application that serves
# HTTPS and keeps its data on a volume. The cluster is deleted at the end. Set the repository variables RKE2_ROLE (ARN of the IAM role)
# and AWS_REGION first.
name: deploy-application
run-name: Prometheus on ${{ inputs.cluster-name }}

on:
  workflow_dispatch:
    inputs:
      cluster-name:
        description: Name of the cluster
        type: string
        default: application

permissions: {}

jobs:
  deploy:
    runs-on: ubuntu-latest
    timeout-minutes: 55
    permissions:
      id-token: write
    steps:
      - uses: aws-actions/configure-aws-credentials@e1253824e5c10ff9df46874f81ed3ec929e19cfd # v6.3.0
        with:
          role-to-assume: ${{ vars.RKE2_ROLE }}
          aws-region: ${{ vars.AWS_REGION }}

      # Only this job can reach the application. Set expose-cidrs to allow others.
      - uses: org/rke2-action/actions/cluster@v1
        id: cluster
        with:
          cluster-name: ${{ inputs.cluster-name }}
          ttl: 4h # in case the last job can't delete it
          load-balancer: internet-facing
          allowed-cidrs: runner
          expose: 80, 443
          logs-of: cert-manager, monitoring # printed if the job fails, for everyone who can read the run

      - name: Install cert-manager
        run: |
          helm upgrade --install cert-manager oci://quay.io/jetstack/charts/cert-manager --version v1.21.3 \
            --namespace cert-manager --create-namespace --set crds.enabled=true --wait --timeout 10m
          kubectl apply -f - <<'END'
          apiVersion: cert-manager.io/v1
          kind: ClusterIssuer
          metadata: { name: self-signed }
          spec: { selfSigned: {} }
          END

      # If you have a DNS name, point it to this host, and use an issuer such as Let's Encrypt.
      - name: Install Prometheus
        env:
          HOST: ${{ fromJSON(steps.cluster.outputs.cluster || '{}').host }}
        run: |
          helm upgrade --install prometheus oci://ghcr.io/prometheus-community/charts/prometheus --version 29.45.2 \
            --namespace monitoring --create-namespace --wait --timeout 10m --values - <<END
          server:
            persistentVolume: { size: 8Gi }
            ingress:
              enabled: true
              annotations: { cert-manager.io/cluster-issuer: self-signed, cert-manager.io/common-name: prometheus }
              hosts: [$HOST]
              tls: [{ secretName: prometheus-tls, hosts: [$HOST] }]
          alertmanager: { enabled: false }
          prometheus-pushgateway: { enabled: false }
          END

      - name: Use it from outside
        env:
          HOST: ${{ fromJSON(steps.cluster.outputs.cluster || '{}').host }}
        run: |
          kubectl --namespace monitoring get persistentvolumeclaims
          kubectl --namespace monitoring wait --for=condition=Ready certificate/prometheus-tls --timeout 5m
          kubectl --namespace monitoring get secret prometheus-tls -o 'jsonpath={.data.tls\.crt}' | base64 --decode >server.crt
          curl --fail --cacert server.crt --retry 30 --retry-delay 10 --retry-all-errors "https://$HOST/-/ready"

      - if: failure()
        run: kubectl get pods,persistentvolumeclaims,ingresses,certificates --all-namespaces

  teardown:
    needs: deploy
    if: always()
    permissions:
      id-token: write
    uses: org/rke2-action/.github/workflows/cluster-down.yml@v1
    with:
      role-to-assume: ${{ vars.RKE2_ROLE }}
      aws-region: ${{ vars.AWS_REGION }}
      cluster-name: ${{ inputs.cluster-name }}
      keep-existing: true # a cluster of this name that worked before this run stays
