# A blind set for `npm run bench -- failures --cases FILE --log`. A model wrote it from public reports, without
# having seen the diagnosis or its other cases. The causes are model-labelled.
policy-hub:
  source: permitio/opal-helm-chart#30
  cause: The Service named opal-server makes Kubernetes inject OPAL_SERVER_PORT=tcp://IP:7002 (service links), which the server reads as its integer port setting and crashes on.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: opal-server}
    spec: {selector: {app: opal-server}, ports: [{port: 7002}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: opal-server}
    spec: {selector: {matchLabels: {app: opal-server}}, template: {metadata: {labels: {app: opal-server}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: server, image: "app:pr", command: [sh, -c, "p=${OPAL_SERVER_PORT:-7002}; echo \"[INFO] Starting gunicorn 21.2.0\"\ncase $p in *[!0-9]*) echo 'Traceback (most recent call last):'; echo '  File \"/srv/opal/settings.py\", line 61, in load'; echo '    return cast(raw)'; echo \"ValueError: invalid literal for int() with base 10: '$p'\"; echo '[INFO] Worker exiting (pid: 8)'; echo '[ERROR] Shutting down: Master'; echo '[ERROR] Reason: Worker failed to boot.'; exit 3;; esac\necho ok >/tmp/index.html; exec httpd -f -p 7002 -h /tmp"], ports: [{containerPort: 7002}], readinessProbe: {httpGet: {path: /, port: 7002}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: opal-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://opal-server:7002; do i=$((i+1)); [ $i -lt 20 ] || exit 1; sleep 2; done"]}], restartPolicy: Never}
  run: |
    ct_install
trace-backend:
  source: apache/skywalking-helm#190
  cause: 'The Job that creates the schema is a post-install hook, which Helm runs only once the oap Deployment is ready, while oap waits for that schema: a deadlock under --atomic/--wait.'
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: storage}
    spec: {selector: {app: storage}, ports: [{port: 9200}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: storage}
    spec: {selector: {matchLabels: {app: storage}}, template: {metadata: {labels: {app: storage}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: storage, image: "app:pr", command: [sh, -c, "mkdir -p /tmp/cgi-bin; cat >/tmp/cgi-bin/create <<'E'\n#!/bin/sh\nr() { printf 'Status: %s\\r\\nContent-Type: text/plain\\r\\n\\r\\n%s\\n' \"$1\" \"$2\"; }\necho ok >/tmp/alarm_record; r '200 OK' created\nE\nchmod +x /tmp/cgi-bin/create\necho \"WARN security features are off\"; echo \"INFO node started, 0 indices recovered\"\necho ok >/tmp/index.html; exec httpd -f -p 9200 -h /tmp"], ports: [{containerPort: 9200}], readinessProbe: {httpGet: {path: /, port: 9200}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: oap}
    spec: {selector: {app: oap}, ports: [{port: 12800}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: oap}
    spec: {selector: {matchLabels: {app: oap}}, template: {metadata: {labels: {app: oap}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: oap, image: "app:pr", command: [sh, -c, "until timeout 3 wget -qO /dev/null http://storage:9200/alarm_record 2>/dev/null; do echo \"INFO ModelInstaller - mode=no-init, table alarm_record is not there yet, next check in 3s\"; sleep 3; done\necho ok >/tmp/index.html; exec httpd -f -p 12800 -h /tmp"], ports: [{containerPort: 12800}], readinessProbe: {httpGet: {path: /, port: 12800}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: oap-init, annotations: {helm.sh/hook: 'post-install,post-upgrade'}}
    spec: {backoffLimit: 0, template: {spec: {terminationGracePeriodSeconds: 1, containers: [{name: init, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://storage:9200/cgi-bin/create; do i=$((i+1)); [ $i -lt 20 ] || exit 1; sleep 2; done"]}], restartPolicy: Never}}}
  run: |
    helm install ci ./chart --atomic --timeout 40s
cms-site:
  source: bitnami/charts#2526
  cause: helm upgrade regenerated the random password in Secret db, but the database keeps the one it was initialised with, so the new cms pod cannot log in.
  chart: |
    apiVersion: v1
    kind: Secret
    metadata: {name: db}
    stringData: {password: '{{ randAlphaNum 16 }}'}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec: {selector: {app: db}, ports: [{port: 5432}]}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec: {serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: postgres, image: "app:pr", command: [sh, -c, "mkdir -p /tmp/cgi-bin; cat >/tmp/cgi-bin/login <<'E'\n#!/bin/sh\nr() { printf 'Status: %s\\r\\nContent-Type: text/plain\\r\\n\\r\\n%s\\n' \"$1\" \"$2\"; }\nif [ \"$QUERY_STRING\" = \"$(cat /data/auth)\" ]; then r '200 OK' ok; else echo 'FATAL:  password authentication failed for user \"app\"' >&2; r '403 Forbidden' no; fi\nE\nchmod +x /tmp/cgi-bin/login\nif [ -f /data/auth ]; then echo \"Existing database found, initdb skipped\"; else echo \"initdb: creating role app\"; echo \"$POSTGRES_PASSWORD\" >/data/auth; fi\necho \"LOG:  database system is ready to accept connections\"\necho ok >/tmp/index.html; exec httpd -f -p 5432 -h /tmp"], env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}], volumeMounts: [{name: data, mountPath: /data}], ports: [{containerPort: 5432}], readinessProbe: {httpGet: {path: /, port: 5432}, periodSeconds: 3, timeoutSeconds: 3}}], volumes: [{name: data, emptyDir: {}}]}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: cms}
    spec: {selector: {matchLabels: {app: cms}}, template: {metadata: {labels: {app: cms}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: cms, image: "app:pr", command: [sh, -c, "echo \"cms $VERSION: checking the database\"; until timeout 3 wget -qO /dev/null http://db:5432/ 2>/dev/null; do sleep 2; done\ntimeout 3 wget -qO /dev/null \"http://db:5432/cgi-bin/login?$DB_PASSWORD\" 2>/dev/null || { echo \"ERROR ==> Could not open a database session\"; exit 1; }\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], env: [{name: VERSION, value: '{{ .Values.version }}'}, {name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: db, key: password}}}], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s --set version=8.8.5
    helm upgrade --install ci ./chart --wait --timeout 40s --set version=8.8.6
session-store:
  source: DandyDeveloper/charts#151
  cause: The chart's NetworkPolicy allows egress only to the Redis ports and not to DNS (port 53), so the config-init container cannot resolve its announce Service.
  chart: |
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: redis}
    spec: {podSelector: {matchLabels: {app: redis}}, policyTypes: [Egress], egress: [{to: [{podSelector: {matchLabels: {app: redis}}}], ports: [{port: 6379}, {port: 26379}]}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: redis}
    spec: {selector: {app: redis}, ports: [{port: 6379}], clusterIP: None}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: redis-announce-0}
    spec: {selector: {app: redis}, ports: [{port: 6379}], publishNotReadyAddresses: true}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: redis}
    spec: {serviceName: redis, selector: {matchLabels: {app: redis}}, template: {metadata: {labels: {app: redis}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: redis, image: "app:pr", command: [sh, -c, "echo \"Ready to accept connections\"\necho ok >/tmp/index.html; exec httpd -f -p 6379 -h /tmp"], ports: [{containerPort: 6379}], readinessProbe: {httpGet: {path: /, port: 6379}, periodSeconds: 3, timeoutSeconds: 3}}], initContainers: [{name: config-init, image: "app:pr", command: [sh, -c, "echo \"Writing redis.conf\"; sleep 3; echo \"No sentinel answered; assuming a first start\"; timeout 4 nslookup redis-announce-0.{{ .Release.Namespace }}.svc.cluster.local 2>/dev/null | grep -q \"^Name:\" || { echo \"Error: unable to determine the announce address of this pod\"; exit 1; }"]}]}}}
  run: |
    ct_install
message-bus:
  source: nats-io/k8s#441
  cause: The headless Service lacks publishNotReadyAddresses, so the unready members have no DNS names, cannot find each other, and never get the quorum that readiness requires.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: nats}
    spec: {selector: {app: nats}, ports: [{port: 6222}], clusterIP: None}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: nats}
    spec: {serviceName: nats, replicas: 2, podManagementPolicy: Parallel, selector: {matchLabels: {app: nats}}, template: {metadata: {labels: {app: nats}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: nats, image: "app:pr", command: [sh, -c, "echo \"[INF] Listening for routes on 0.0.0.0:6222\"; case $(hostname) in *-0) peer=nats-1;; *) peer=nats-0;; esac\necho ok >/tmp/index.html; httpd -f -p 6222 -h /tmp &\nuntil e=$(timeout 3 wget -qO- http://$peer.nats.{{ .Release.Namespace }}.svc.cluster.local:6222/ 2>&1); do echo \"[ERR] Route to $peer not established: ${e#wget: }\"; echo \"[WRN] JetStream has no meta leader\"; sleep 4; done; echo ok >/tmp/healthz; wait"], ports: [{containerPort: 6222}], readinessProbe: {httpGet: {path: /healthz, port: 6222}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm template ci ./chart -n "$NS" | kubectl apply -f -
    kubectl rollout status sts/nats --timeout=40s
host-inventory:
  source: RedHatInsights/clowder#129
  cause: Service inventory-db selects only service=db, which also matches the advisor application's database pod, so about half of the connections reach the wrong database.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: inventory-db}
    spec: {selector: {matchLabels: {service: db, app: inventory}}, template: {metadata: {labels: {service: db, app: inventory}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: postgres, image: "app:pr", command: [sh, -c, "mkdir -p /tmp/cgi-bin; cat >/tmp/cgi-bin/connect <<'E'\n#!/bin/sh\nr() { printf 'Status: %s\\r\\nContent-Type: text/plain\\r\\n\\r\\n%s\\n' \"$1\" \"$2\"; }\nif [ \"$QUERY_STRING\" = inventory ]; then r '200 OK' ok; else echo \"FATAL:  database \\\"$QUERY_STRING\\\" does not exist\" >&2; r '500 Error' no; fi\nE\nchmod +x /tmp/cgi-bin/connect\necho \"LOG:  database system is ready to accept connections\"\necho ok >/tmp/index.html; exec httpd -f -p 5432 -h /tmp"], ports: [{containerPort: 5432}], readinessProbe: {httpGet: {path: /, port: 5432}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: advisor-db}
    spec: {selector: {matchLabels: {service: db, app: advisor}}, template: {metadata: {labels: {service: db, app: advisor}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: postgres, image: "app:pr", command: [sh, -c, "mkdir -p /tmp/cgi-bin; cat >/tmp/cgi-bin/connect <<'E'\n#!/bin/sh\nr() { printf 'Status: %s\\r\\nContent-Type: text/plain\\r\\n\\r\\n%s\\n' \"$1\" \"$2\"; }\nif [ \"$QUERY_STRING\" = advisor ]; then r '200 OK' ok; else echo \"FATAL:  database \\\"$QUERY_STRING\\\" does not exist\" >&2; r '500 Error' no; fi\nE\nchmod +x /tmp/cgi-bin/connect\necho \"LOG:  database system is ready to accept connections\"\necho ok >/tmp/index.html; exec httpd -f -p 5432 -h /tmp"], ports: [{containerPort: 5432}], readinessProbe: {httpGet: {path: /, port: 5432}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: inventory-db}
    spec: {selector: {service: db}, ports: [{port: 5432}]}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: inventory-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://inventory-db:5432; do i=$((i+1)); [ $i -lt 20 ] || exit 1; sleep 2; done; sleep 3; f=0; for n in $(seq 20); do if timeout 3 wget -qO /dev/null \"http://inventory-db:5432/cgi-bin/connect?inventory\" 2>/dev/null; then echo \"test_hosts[$n] PASSED\"; else echo \"test_hosts[$n] FAILED OperationalError\"; f=$((f+1)); fi; done; echo \"$f failed, $((20-f)) passed\"; [ $f = 0 ]"]}], restartPolicy: Never}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    helm test ci --timeout 120s
column-store:
  source: Altinity/clickhouse-operator#1775
  cause: helm uninstall removes the operator together with the Installation events, so nothing is left to clear that resource's finalizer and it stays terminating.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: ch-operator}
    spec: {selector: {matchLabels: {app: ch-operator}}, template: {metadata: {labels: {app: ch-operator}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: operator, image: "app:pr", command: [sh, -c, "echo \"I controller started with 2 workers\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: column-store.example.com/v1
    kind: Installation
    metadata: {name: events}
    spec: {shards: 1}
  run: |
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: installations.$NS.example.com}
    spec: {group: $NS.example.com, scope: Namespaced, names: {kind: Installation, plural: installations}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
    EOF
    sleep 3; kubectl wait --for=condition=Established crd/installations.$NS.example.com --timeout=120s
    helm upgrade --install ci ./chart --wait --timeout 120s
    kubectl patch installations.$NS.example.com events --type=merge -p '{"metadata":{"finalizers":["column-store.example.com/cleanup"]}}'
    kubectl patch installations.$NS.example.com events --subresource=status --type=merge -p '{"status":{"conditions":[{"type":"Ready","status":"True","reason":"Completed","message":"all hosts reconciled","lastTransitionTime":"'$(date -u +%FT%TZ)'"}]}}'
    helm uninstall ci --wait --timeout 40s
build-planner:
  source: kunobi-ninja/kache#767
  cause: The Deployment uses RollingUpdate rather than Recreate, so the old pod keeps the exclusive database lock on the shared PVC and the new pod crashes until the upgrade is rolled back.
  chart: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: planner}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: planner}
    spec: {selector: {app: planner}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: planner}
    spec: {selector: {matchLabels: {app: planner}}, template: {metadata: {labels: {app: planner}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: planner, image: "app:pr", command: [sh, -c, "echo \"INFO planner $VERSION starting\"; echo \"WARN no OTLP endpoint, traces are dropped\"\nmkdir /data/LOCK 2>/dev/null || { printf 'Error: opening the datastore\\n\\nCaused by:\\n    IO error: lock /data/LOCK: Resource temporarily unavailable\\n'; exit 1; }\ntrap 'rmdir /data/LOCK; exit 0' TERM\necho ok >/tmp/index.html; httpd -f -p 8080 -h /tmp &\nwait"], env: [{name: VERSION, value: '{{ .Values.version }}'}], volumeMounts: [{name: data, mountPath: /data}], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}], volumes: [{name: data, persistentVolumeClaim: {claimName: planner}}]}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s --set version=0.4.0
    helm upgrade --install ci ./chart --wait --timeout 40s --atomic --set version=0.5.0
evidence-store:
  source: chainloop-dev/chainloop#309
  cause: The migration hook Job runs sql-proxy as an ordinary container that never exits, so the Job never completes although the migration succeeded.
  chart: |
    apiVersion: batch/v1
    kind: Job
    metadata: {name: migrate, annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: 'before-hook-creation,hook-succeeded'}}
    spec: {backoffLimit: 0, template: {spec: {terminationGracePeriodSeconds: 1, containers: [{name: migrate, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://127.0.0.1:5432; do i=$((i+1)); [ $i -lt 20 ] || exit 1; sleep 2; done; echo \"14 migrations applied, schema is current\""]}, {name: sql-proxy, image: "app:pr", command: [sh, -c, "echo \"Proxy is accepting connections on 127.0.0.1:5432\"; echo ok >/tmp/index.html; exec httpd -f -p 127.0.0.1:5432 -h /tmp"]}], restartPolicy: Never}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: controlplane}
    spec: {selector: {matchLabels: {app: controlplane}}, template: {metadata: {labels: {app: controlplane}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: api, image: "app:pr", command: [sh, -c, "echo serving\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm install ci ./chart --timeout 40s
assistant-ui:
  source: paperclipinc/openclaw-operator#109
  cause: The Ingress's annotation names a Traefik middleware, default-redirect-https@kubernetescrd, that does not exist, so Traefik drops the route and answers 404.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: assistant}
    spec: {selector: {app: assistant}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: assistant}
    spec: {selector: {matchLabels: {app: assistant}}, template: {metadata: {labels: {app: assistant}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: web, image: "app:pr", command: [sh, -c, "echo \"warn: no model provider key set, chat is disabled\"; echo \"listening on :8080\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: assistant, annotations: {nginx.ingress.kubernetes.io/proxy-read-timeout: '3600', traefik.ingress.kubernetes.io/router.middlewares: default-redirect-https@kubernetescrd}}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: assistant, port: {number: 8080}}}}]}}]}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    curl -fsS -m 10 --retry 10 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/
dag-workers:
  source: airflow-helm/charts#224
  cause: The git-sync sidecar has no CPU request, so the HPA cannot compute utilisation and never becomes active.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: worker}
    spec: {selector: {matchLabels: {app: worker}}, template: {metadata: {labels: {app: worker}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: worker, image: "app:pr", command: [sh, -c, "echo \"celery@worker ready.\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, resources: {requests: {cpu: 50m, memory: 16Mi}}}, {name: git-sync, image: "app:pr", command: [sh, -c, "echo \"synced to 4be19c2\"; while sleep 30; do :; done"]}]}}}
    ---
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: worker}
    spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: worker}, minReplicas: 1, maxReplicas: 2, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    for i in $(seq 30); do kubectl top pod -l app=worker 2>/dev/null | grep worker && break; sleep 3; done
    kubectl wait hpa/worker --for=condition=ScalingActive --timeout=40s
artifact-repo:
  source: artifact-keeper/artifact-keeper-iac#153
  cause: An upload staged on local disk exceeds the backend's 8Mi ephemeral-storage limit, so the kubelet evicts the pod in mid-upload (its replacement is healthy).
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: backend}
    spec: {selector: {app: backend}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: backend}
    spec: {selector: {matchLabels: {app: backend}}, template: {metadata: {labels: {app: backend}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: backend, image: "app:pr", command: [sh, -c, "echo \"INFO listening on :8080, staging in /tmp/staging\"; mkdir -p /tmp/staging\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, resources: {limits: {ephemeral-storage: 8Mi}}}]}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    echo "streaming a large artifact"
    kubectl exec deploy/backend -- sh -c 'dd if=/dev/zero of=/tmp/staging/blob.part bs=1048576 count=24 2>/dev/null; sleep 130; rm /tmp/staging/blob.part' || { echo "upload: unexpected EOF"; sleep 5; exit 1; }
capsule-platform:
  source: rigdev/rig#269
  cause: The operator looks for its leader-election Lease in the hard-coded namespace rig-system, while its Role covers only the release namespace, so it is forbidden, never leads and reconciles nothing.
  chart: |
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: operator}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: operator}
    rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]}, {apiGroups: [capsule-platform.example.com], resources: ['*'], verbs: ['*']}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: operator}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: operator}
    subjects: [{kind: ServiceAccount, name: operator, namespace: '{{ .Release.Namespace }}'}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: operator}
    spec: {selector: {matchLabels: {app: operator}}, template: {metadata: {labels: {app: operator}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: manager, image: "app:pr", command: [sh, -c, "echo \"INFO setup starting manager\"\necho ok >/tmp/index.html; httpd -f -p 8080 -h /tmp &\nwhile :; do echo \"E$(date '+%m%d %T').204118       1 leaderelection.go:332]\" 'error retrieving resource lock rig-system/op-leader: leases.coordination.k8s.io \"op-leader\" is forbidden: User \"system:serviceaccount:{{ .Release.Namespace }}:operator\" cannot get resource \"leases\" in API group \"coordination.k8s.io\" in the namespace \"rig-system\"'; sleep 4; done"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}], serviceAccountName: operator}}}
  run: |
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: capsules.$NS.example.com}
    spec: {group: $NS.example.com, scope: Namespaced, names: {kind: Capsule, plural: capsules}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
    EOF
    sleep 3; kubectl wait --for=condition=Established crd/capsules.$NS.example.com --timeout=120s
    helm upgrade --install ci ./chart --wait --timeout 120s
    kubectl apply -f - <<EOF
    apiVersion: $NS.example.com/v1
    kind: Capsule
    metadata: {name: demo}
    spec: {image: "app:pr"}
    EOF
    kubectl wait capsules.$NS.example.com/demo --for=condition=Ready --timeout=40s
peer-pods:
  source: confidential-containers/cloud-api-adaptor#305
  cause: The fail-closed mutating webhook also intercepts its own server's pods, so once that server is stopped no replacement pod can be created.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: mutator}
    spec: {selector: {app: mutator}, ports: [{port: 9443}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: mutator}
    spec: {selector: {matchLabels: {app: mutator}}, template: {metadata: {labels: {app: mutator}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: server, image: "app:pr", command: [sh, -c, "echo \"serving on :9443\"\necho ok >/tmp/index.html; exec httpd -f -p 9443 -h /tmp"], ports: [{containerPort: 9443}], readinessProbe: {httpGet: {path: /, port: 9443}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    kubectl apply -f - <<EOF
    apiVersion: admissionregistration.k8s.io/v1
    kind: MutatingWebhookConfiguration
    metadata: {name: peer-pods}
    webhooks: [{name: pods.peer-pods.example.com, admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Fail, timeoutSeconds: 2, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: peer-pods}}, clientConfig: {service: {name: mutator, namespace: peer-pods, port: 9443, path: /mutate}}, rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}]
    EOF
    echo "restart test"
    kubectl scale deploy/mutator --replicas=0
    for i in $(seq 40); do sleep 3; [ -n "$(kubectl get pod -l app=mutator -o name)" ] || break; done
    kubectl scale deploy/mutator --replicas=1
    kubectl rollout status deploy/mutator --timeout=40s
telemetry-pipe:
  source: open-telemetry/opentelemetry-collector#592
  cause: The collector's OTLP receiver binds to its default 127.0.0.1:4318, so connections through the Service are refused although the health port makes the pod Ready.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: collector}
    spec: {selector: {app: collector}, ports: [{port: 4318}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: collector}
    spec: {selector: {matchLabels: {app: collector}}, template: {metadata: {labels: {app: collector}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: collector, image: "app:pr", command: [sh, -c, "a=${OTLP_ENDPOINT:-127.0.0.1:4318}; httpd -p $a -h /tmp; echo \"info health_check started endpoint=0.0.0.0:13133\"; echo \"info otlp HTTP receiver started endpoint=$a\"; echo \"info pipelines are running\"\necho ok >/tmp/index.html; exec httpd -f -p 13133 -h /tmp"], ports: [{containerPort: 4318}, {containerPort: 13133}], readinessProbe: {httpGet: {path: /, port: 13133}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    kubectl run tracegen --image=app:pr --restart=Never --rm --attach --pod-running-timeout=120s --overrides='{"spec":{"terminationGracePeriodSeconds":1}}' --command -- sh -c 'i=0; until timeout 3 wget -qO- http://collector:4318; do i=$((i+1)); [ $i -lt 6 ] || exit 1; sleep 2; done'
sales-reports:
  source: CrunchyData/postgres-operator#1358
  cause: The postgres pod has only the default 64 MB /dev/shm (no memory-backed volume), so a parallel query cannot get its shared memory and the API answers 500.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: postgres}
    spec: {selector: {app: postgres}, ports: [{port: 5432}]}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: postgres}
    spec: {serviceName: postgres, selector: {matchLabels: {app: postgres}}, template: {metadata: {labels: {app: postgres}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: postgres, image: "app:pr", command: [sh, -c, "mkdir -p /tmp/cgi-bin; cat >/tmp/cgi-bin/query <<'E'\n#!/bin/sh\nr() { printf 'Status: %s\\r\\nContent-Type: text/plain\\r\\n\\r\\n%s\\n' \"$1\" \"$2\"; }\nif [ \"$(df -k /dev/shm | awk 'END {print $2}')\" -ge 131072 ]; then r '200 OK' 42; else echo 'ERROR:  could not resize shared memory segment \"/PostgreSQL.77120934\" to 134217728 bytes: No space left on device' >&2; echo 'STATEMENT:  SELECT region, sum(total) FROM order_facts GROUP BY 1' >&2; r '500 Error' 53100; fi\nE\nchmod +x /tmp/cgi-bin/query\necho \"LOG:  database system is ready to accept connections\"\necho ok >/tmp/index.html; httpd -f -p 5432 -h /tmp &\nwhile sleep 5; do echo \"LOG:  checkpoint complete: wrote 3 buffers\"; done"], ports: [{containerPort: 5432}], readinessProbe: {httpGet: {path: /, port: 5432}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: api}
    spec: {selector: {app: api}, ports: [{port: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: api}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: api, port: {number: 8080}}}}]}}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: api}
    spec: {selector: {matchLabels: {app: api}}, template: {metadata: {labels: {app: api}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: api, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://postgres:5432; do i=$((i+1)); [ $i -lt 50 ] || exit 1; sleep 2; done\nmkdir -p /tmp/cgi-bin; cat >/tmp/cgi-bin/report <<'E'\n#!/bin/sh\nr() { printf 'Status: %s\\r\\nContent-Type: text/plain\\r\\n\\r\\n%s\\n' \"$1\" \"$2\"; }\nif timeout 3 wget -qO /dev/null http://postgres:5432/cgi-bin/query 2>/dev/null; then r '200 OK' ok; else echo 'level=info method=GET path=/report status=500' >&2; r '500 Internal Server Error' error; fi\nE\nchmod +x /tmp/cgi-bin/report\necho \"level=info msg=listening\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    curl -fsS -m 10 --retry 30 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/
    curl -fsS -m 10 --retry 2 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/cgi-bin/report
data-catalog:
  source: open-metadata/openmetadata-helm-charts#424
  cause: The upgrade changed the endpoint in ConfigMap catalog but the pod was not restarted (no checksum annotation), so it still calls the removed Service airflow-web.
  chart: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: catalog}
    data: {PIPELINE_URL: "http://{{ .Values.airflow }}:8080/"}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: '{{ .Values.airflow }}'}
    spec: {selector: {app: airflow}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: airflow}
    spec: {selector: {matchLabels: {app: airflow}}, template: {metadata: {labels: {app: airflow}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: airflow, image: "app:pr", command: [sh, -c, "echo \"listening on 8080\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: catalog}
    spec: {selector: {app: catalog}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: catalog}
    spec: {selector: {matchLabels: {app: catalog}}, template: {metadata: {labels: {app: catalog}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: catalog, image: "app:pr", command: [sh, -c, "mkdir -p /tmp/cgi-bin; cat >/tmp/cgi-bin/pipelines <<'E'\n#!/bin/sh\nr() { printf 'Status: %s\\r\\nContent-Type: text/plain\\r\\n\\r\\n%s\\n' \"$1\" \"$2\"; }\nif e=$(timeout 2 wget -qO- \"$PIPELINE_URL\" 2>&1); then r '200 OK' ok; else echo \"ERROR PipelineClient - GET $PIPELINE_URL failed: ${e#wget: }\" >&2; r '502 Bad Gateway' error; fi\nE\nchmod +x /tmp/cgi-bin/pipelines\necho \"INFO Server started\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, envFrom: [{configMapRef: {name: catalog}}]}]}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: catalog-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://catalog:8080/cgi-bin/pipelines; do i=$((i+1)); [ $i -lt 4 ] || exit 1; sleep 2; done"]}], restartPolicy: Never}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s --set airflow=airflow-web
    helm upgrade --install ci ./chart --wait --timeout 120s --set airflow=airflow-api
    sleep 5
    helm test ci --timeout 120s
gitops-preview:
  source: argoproj/argo-helm#1328
  cause: The long release name makes the StatefulSet's name so long that its pods' controller-revision-hash label exceeds 63 characters, so no controller pod can be created.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: controller}
    spec: {selector: {app: controller}, ports: [{port: 8080}], clusterIP: None}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: '{{ .Release.Name }}-application-controller'}
    spec: {serviceName: controller, selector: {matchLabels: {app: controller}}, template: {metadata: {labels: {app: controller}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: controller, image: "app:pr", command: [sh, -c, "echo started\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: server}
    spec: {selector: {matchLabels: {app: server}}, template: {metadata: {labels: {app: server}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: server, image: "app:pr", command: [sh, -c, "echo \"level=warning msg=SSO is not configured\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm install pr-4821-renovate-update-dependencies ./chart --wait --timeout 40s
grading-functions:
  source: pawtograder/platform#741
  cause: DB_URL refers to $(POSTGRES_PASSWORD), which is defined later in the env list, so it stays unexpanded and the literal text is sent as the password.
  chart: |
    apiVersion: v1
    kind: Secret
    metadata: {name: postgres}
    stringData: {password: ciOnly4821}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: postgres}
    spec: {selector: {app: postgres}, ports: [{port: 5432}]}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: postgres}
    spec: {serviceName: postgres, selector: {matchLabels: {app: postgres}}, template: {metadata: {labels: {app: postgres}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: postgres, image: "app:pr", command: [sh, -c, "mkdir -p /tmp/cgi-bin; cat >/tmp/cgi-bin/login <<'E'\n#!/bin/sh\nr() { printf 'Status: %s\\r\\nContent-Type: text/plain\\r\\n\\r\\n%s\\n' \"$1\" \"$2\"; }\nif [ \"$QUERY_STRING\" = \"$(cat /data/auth)\" ]; then r '200 OK' ok; else echo 'FATAL:  password authentication failed for user \"app\"' >&2; r '403 Forbidden' no; fi\nE\nchmod +x /tmp/cgi-bin/login\nif [ -f /data/auth ]; then echo \"Existing database found, initdb skipped\"; else echo \"initdb: creating role app\"; echo \"$POSTGRES_PASSWORD\" >/data/auth; fi\necho \"LOG:  database system is ready to accept connections\"\necho ok >/tmp/index.html; exec httpd -f -p 5432 -h /tmp"], env: [{name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: postgres, key: password}}}], volumeMounts: [{name: data, mountPath: /data}], ports: [{containerPort: 5432}], readinessProbe: {httpGet: {path: /, port: 5432}, periodSeconds: 3, timeoutSeconds: 3}}], volumes: [{name: data, emptyDir: {}}]}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: functions}
    spec: {selector: {matchLabels: {app: functions}}, template: {metadata: {labels: {app: functions}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: functions, image: "app:pr", command: [sh, -c, "p=${DB_URL#*app:}; p=${p%@*}; until timeout 3 wget -qO /dev/null http://postgres:5432/ 2>/dev/null; do sleep 2; done\nuntil timeout 3 wget -qO /dev/null \"http://postgres:5432/cgi-bin/login?$p\" 2>/dev/null; do echo '{\"level\":50,\"code\":\"28P01\",\"msg\":\"pool could not connect, trying again\"}'; sleep 4; done\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], env: [{name: DB_URL, value: "postgres://app:$(POSTGRES_PASSWORD)@postgres:5432/app"}, {name: POSTGRES_PASSWORD, valueFrom: {secretKeyRef: {name: postgres, key: password}}}], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    mkdir -p overlay; helm template ci ./chart >overlay/all.yaml
    echo "resources: [all.yaml]" >overlay/kustomization.yaml
    kubectl apply -k overlay
    kubectl rollout status sts/postgres --timeout=120s
    kubectl wait deploy/functions --for=condition=Available --timeout=40s
hardware-agent:
  source: dell/iDRAC-Telemetry-Reference-Tools#27
  cause: The start script mounted from ConfigMap agent-scripts has CRLF line endings, so its shebang names a nonexistent interpreter and the container cannot execute it.
  chart: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: agent-scripts}
    data: {start.sh: "#!/bin/sh\r\necho ok >/tmp/index.html\r\nexec httpd -f -p 8080 -h /tmp\r\n"}
    ---
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: agent}
    spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: agent, image: "app:pr", command: [/scripts/start.sh], volumeMounts: [{name: scripts, mountPath: /scripts}], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}], volumes: [{name: scripts, configMap: {name: agent-scripts, defaultMode: 493}}]}}}
  run: |
    helm install ci ./chart
    kubectl rollout status ds/agent --timeout=40s
team-vault:
  source: helm/helm#10733
  cause: PVC vault-backup is used only by a CronJob that has not run, so with a WaitForFirstConsumer class it stays Pending and Helm waits for it until the timeout.
  chart: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: vault-backup}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: backup}
    spec: {schedule: 17 3 1 * *, jobTemplate: {spec: {backoffLimit: 0, template: {spec: {terminationGracePeriodSeconds: 1, containers: [{name: backup, image: "app:pr", command: [sh, -c, date >/backup/last], volumeMounts: [{name: data, mountPath: /backup}]}], restartPolicy: Never, volumes: [{name: data, persistentVolumeClaim: {claimName: vault-backup}}]}}}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: vault}
    spec: {selector: {app: vault}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: vault}
    spec: {selector: {matchLabels: {app: vault}}, template: {metadata: {labels: {app: vault}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: vault, image: "app:pr", command: [sh, -c, "echo \"[ERROR] SMTP host is unset, invitations will not be mailed\"; echo \"[INFO] launched on 0.0.0.0:8080\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: vault-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://vault:8080; do i=$((i+1)); [ $i -lt 20 ] || exit 1; sleep 2; done"]}], restartPolicy: Never}
  run: |
    ct_install
run-results:
  source: tektoncd/results#153
  cause: The PVC is mounted at /var/data but postgres keeps its data in /tmp/postgresql/data (PGDATA is unset), on the container's own filesystem, so the data is gone after the pod is recreated.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: postgres}
    spec: {selector: {app: postgres}, ports: [{port: 5432}]}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: postgres}
    spec: {serviceName: postgres, volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}}], selector: {matchLabels: {app: postgres}}, template: {metadata: {labels: {app: postgres}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: postgres, image: "app:pr", command: [sh, -c, "mkdir -p /tmp/cgi-bin; cat >/tmp/cgi-bin/sql <<'E'\n#!/bin/sh\nr() { printf 'Status: %s\\r\\nContent-Type: text/plain\\r\\n\\r\\n%s\\n' \"$1\" \"$2\"; }\nf=${PGDATA:-/tmp/postgresql/data}/records; [ \"$QUERY_STRING\" != insert ] || echo 1 >$f; if [ -f $f ]; then r '200 OK' '1 row'; else echo 'ERROR:  relation \"records\" does not exist at character 15' >&2; r '500 Error' 42P01; fi\nE\nchmod +x /tmp/cgi-bin/sql\nd=${PGDATA:-/tmp/postgresql/data}; [ -d $d ] || { mkdir -p $d; echo \"initdb: creating a new cluster in $d ... ok\"; }; echo \"LOG:  database system is ready to accept connections\"\necho ok >/tmp/index.html; exec httpd -f -p 5432 -h /tmp"], volumeMounts: [{name: data, mountPath: /var/data}], ports: [{containerPort: 5432}], readinessProbe: {httpGet: {path: /, port: 5432}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    sql() { kubectl exec postgres-0 -- timeout 3 wget -qO- "http://127.0.0.1:5432/cgi-bin/sql?$1"; }
    sql insert; sql select
    kubectl rollout restart sts/postgres
    sleep 5
    kubectl rollout status sts/postgres --timeout=120s
    kubectl wait pod/postgres-0 --for=condition=Ready --timeout=120s
    sql select
case-manager:
  source: pegasystems/pega-helm-charts#583
  cause: The batch Deployment's init container wait-for-search sets no limits, which the namespace's ResourceQuota demands, so its pod is never created (and web waits for it in vain).
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: search}
    spec: {selector: {app: search}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: search}
    spec: {selector: {matchLabels: {app: search}}, template: {metadata: {labels: {app: search}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: search, image: "app:pr", command: [sh, -c, "echo started\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 250m, memory: 64Mi}}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: batch}
    spec: {selector: {app: batch}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: batch}
    spec: {selector: {matchLabels: {app: batch}}, template: {metadata: {labels: {app: batch}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: batch, image: "app:pr", command: [sh, -c, "echo started\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 250m, memory: 64Mi}}}], initContainers: [{name: wait-for-search, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://search:8080; do i=$((i+1)); [ $i -lt 20 ] || exit 1; sleep 2; done"]}]}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: web, image: "app:pr", command: [sh, -c, "timeout 3 wget -qO- http://batch:8080/ || { echo \"SEVERE: engine start aborted, no background node reachable\"; exit 1; }\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 250m, memory: 64Mi}}}]}}}
  run: |
    kubectl create quota tenant --hard=limits.cpu=2,limits.memory=1Gi
    kubectl wait quota/tenant --for=jsonpath='{.status.used}' --timeout=120s || true
    helm upgrade --install ci ./chart --wait --timeout 40s
workflow-engine:
  source: temporalio/helm-charts#861
  cause: The Helm test pod uses a private image but, unlike the Deployment, is given no imagePullSecrets, so its pull is refused with 401.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: frontend}
    spec: {selector: {app: frontend}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: frontend}
    spec: {selector: {matchLabels: {app: frontend}}, template: {metadata: {labels: {app: frontend}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: frontend, image: "app:pr", command: [sh, -c, "echo \"frontend started\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}], imagePullSecrets: [{name: mirror}]}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: cluster-health, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: "127.0.0.1:5999/private/admin-tools:1.29", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://frontend:8080; do i=$((i+1)); [ $i -lt 20 ] || exit 1; sleep 2; done"]}], restartPolicy: Never}
  run: |
    kubectl create secret docker-registry mirror --docker-server=127.0.0.1:5999 --docker-username=ci --docker-password=dummy
    helm upgrade --install ci ./chart --wait --timeout 120s
    helm test ci --timeout 40s
uptime-monitor:
  source: brotandgames/ciao#59
  cause: Basic auth is enabled on every path but the probes send no credentials, so they get 401 and the kubelet keeps killing the container.
  chart: |
    apiVersion: v1
    kind: Secret
    metadata: {name: monitor}
    stringData: {password: ciOnly77}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: monitor}
    spec: {selector: {app: monitor}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: monitor}
    spec: {selector: {matchLabels: {app: monitor}}, template: {metadata: {labels: {app: monitor}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: monitor, image: "app:pr", command: [sh, -c, "echo \"/:admin:$BASIC_AUTH_PASSWORD\" >/tmp/httpd.conf; echo ok >/tmp/index.html; echo \"* Listening on tcp://0.0.0.0:8080\"; trap 'echo \"- Stopping gracefully\"; exit 0' TERM; httpd -f -p 8080 -h /tmp -c /tmp/httpd.conf & wait"], env: [{name: BASIC_AUTH_PASSWORD, valueFrom: {secretKeyRef: {name: monitor, key: password}}}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, livenessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3, initialDelaySeconds: 3}}]}}}
  run: |
    trap 'helm uninstall ci' EXIT
    helm upgrade --install ci ./chart --wait --timeout 40s
data-grid:
  source: hazelcast/hazelcast-platform-operator#935
  cause: The operator watches only namespace data-grid-apps (WATCHED_NAMESPACES), but the Grid was created in the operator's own namespace, so it is never reconciled.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: grid-operator}
    spec: {selector: {matchLabels: {app: grid-operator}}, template: {metadata: {labels: {app: grid-operator}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: manager, image: "app:pr", command: [sh, -c, "echo \"INFO setup watching namespaces: [$WATCHED_NAMESPACES]\"; echo \"INFO acquired the leader lease\"; echo \"ERROR usage report not sent: context deadline exceeded\"; echo \"INFO starting workers controller=grid count=1\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], env: [{name: WATCHED_NAMESPACES, value: '{{ .Values.watch }}'}], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    kubectl create namespace $NS-apps
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: grids.$NS.example.com}
    spec: {group: $NS.example.com, scope: Namespaced, names: {kind: Grid, plural: grids}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
    EOF
    sleep 3; kubectl wait --for=condition=Established crd/grids.$NS.example.com --timeout=120s
    helm upgrade --install ci ./chart --wait --timeout 120s --set watch=$NS-apps
    kubectl apply -f - <<EOF
    apiVersion: $NS.example.com/v1
    kind: Grid
    metadata: {name: sample}
    spec: {clusterSize: 1}
    EOF
    kubectl wait grids.$NS.example.com/sample --for=jsonpath='{.status.phase}'=Running --timeout=40s
issue-tracker:
  source: sentry-kubernetes/charts#712
  cause: The migration hook's activeDeadlineSeconds (30) is shorter than the steadily progressing migration needs, so the Job is killed and its pod deleted.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: clickhouse}
    spec: {selector: {app: clickhouse}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: clickhouse}
    spec: {selector: {matchLabels: {app: clickhouse}}, template: {metadata: {labels: {app: clickhouse}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: clickhouse, image: "app:pr", command: [sh, -c, "echo \"<Warning> Application: Listen [::]:9009 failed: address family not supported\"; echo \"<Information> Application: Ready for connections\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: snuba-migrate, annotations: {helm.sh/hook: post-install}}
    spec: {backoffLimit: 0, activeDeadlineSeconds: 30, template: {spec: {terminationGracePeriodSeconds: 1, containers: [{name: migrate, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://clickhouse:8080; do i=$((i+1)); [ $i -lt 20 ] || exit 1; sleep 2; done; for n in $(seq 24); do echo \"Applying migration $n of 24\"; sleep 3; done"]}], restartPolicy: Never}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
log-gateway:
  source: kuberise/kuberise.io#133
  cause: The gateway's required pod anti-affinity keeps the rolling update's new pod off the only node, where the old pod is still running.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: gateway}
    spec: {selector: {app: gateway}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: gateway}
    spec: {selector: {matchLabels: {app: gateway}}, template: {metadata: {labels: {app: gateway}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: nginx, image: "app:pr", command: [sh, -c, "echo \"start worker processes\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}], affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: gateway}}}]}}}}}
  run: |
    helm template ci ./chart -n "$NS" | kubectl apply --server-side -f -
    kubectl rollout status deploy/gateway --timeout=120s
    kubectl set env deploy/gateway LOG_LEVEL=debug
    kubectl rollout status deploy/gateway --timeout=40s
image-scanner:
  source: aquasecurity/trivy-operator#359
  cause: The scan Job's container is OOM-killed at its 32Mi memory limit while loading the vulnerability database; the operator deletes the Job and no report is produced.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: scan-operator}
    spec: {selector: {matchLabels: {app: scan-operator}}, template: {metadata: {labels: {app: scan-operator}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: operator, image: "app:pr", command: [sh, -c, "echo \"INFO starting workers controller=scanjob\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: scanreports.$NS.example.com}
    spec: {group: $NS.example.com, scope: Namespaced, names: {kind: ScanReport, plural: scanreports}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
    EOF
    sleep 3; kubectl wait --for=condition=Established crd/scanreports.$NS.example.com --timeout=120s
    helm upgrade --install ci ./chart --wait --timeout 120s
    # the operator
    kubectl apply -f - <<EOF
    apiVersion: batch/v1
    kind: Job
    metadata: {name: scan-5c9d7f}
    spec: {backoffLimit: 0, template: {spec: {terminationGracePeriodSeconds: 1, containers: [{name: scanner, image: "app:pr", command: [sh, -c, echo "INFO Loading the vulnerability database"; sleep 4; exec dd if=/dev/zero of=/dev/null bs=200M count=1], resources: {limits: {memory: 32Mi}}}], restartPolicy: Never}}}
    EOF
    kubectl wait job/scan-5c9d7f --for=condition=Failed --timeout=120s >/dev/null
    sleep 3; kubectl delete job scan-5c9d7f >/dev/null
    # the test
    kubectl wait scanreports.$NS.example.com/scan-operator --for=create --timeout=20s
kanban-board:
  source: plankanban/planka#1542
  cause: readOnlyRootFilesystem is on and the upload staging directory /app/.tmp has no writable volume, so attachment uploads fail while the pod stays Ready.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: board}
    spec: {selector: {app: board}, ports: [{port: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: board}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: board, port: {number: 8080}}}}]}}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: board}
    spec: {selector: {matchLabels: {app: board}}, template: {metadata: {labels: {app: board}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: board, image: "app:pr", command: [sh, -c, "mkdir -p /tmp/cgi-bin; cat >/tmp/cgi-bin/attachments <<'E'\n#!/bin/sh\nr() { printf 'Status: %s\\r\\nContent-Type: text/plain\\r\\n\\r\\n%s\\n' \"$1\" \"$2\"; }\nhead -c \"${CONTENT_LENGTH:-0}\" >/dev/null; if mkdir -p /app/.tmp/uploads 2>/dev/null; then r '200 OK' stored; else echo \"[W] upload aborted: EROFS: read-only file system, mkdir '/app/.tmp/uploads'\" >&2; r '422 Unprocessable Entity' rejected; fi\nE\nchmod +x /tmp/cgi-bin/attachments\necho \"[E] release check failed: getaddrinfo EAI_AGAIN\"; echo \"[I] server is up\"\necho ok >/tmp/index.html; httpd -f -p 8080 -h /tmp &\nwhile sleep 2; do for p in projects boards cards users notifications; do echo \"[I] GET /api/$p 200 4ms\"; done; done"], volumeMounts: [{name: tmp, mountPath: /tmp}], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, securityContext: {readOnlyRootFilesystem: true}}], volumes: [{name: tmp, emptyDir: {}}]}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    curl -fsS -m 10 --retry 30 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/
    rc=0
    curl -fsS -m 10 --retry 0 --retry-delay 2 --retry-all-errors -d file=hello -H "Host: $NS.test" http://localhost/cgi-bin/attachments || rc=1
    for i in 1 2 3 4 5; do sleep 3; curl -fsS -m 10 --retry 30 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/; done
    exit $rc
order-service:
  noise: The API crashes with a fatal connection error until its slow database is up, leaving restarts, BackOff and probe warnings.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec: {selector: {app: db}, ports: [{port: 5432}]}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec: {serviceName: db, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: postgres, image: "app:pr", command: [sh, -c, "echo \"FATAL:  the database system is starting up\"; sleep 10; echo \"LOG:  database system is ready to accept connections\"\necho ok >/tmp/index.html; exec httpd -f -p 5432 -h /tmp"], ports: [{containerPort: 5432}], readinessProbe: {httpGet: {path: /, port: 5432}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: api}
    spec: {selector: {app: api}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: api}
    spec: {selector: {matchLabels: {app: api}}, template: {metadata: {labels: {app: api}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: api, image: "app:pr", command: [sh, -c, "timeout 3 wget -qO- http://db:5432/ || { echo \"panic: cannot connect to db:5432\"; exit 2; }; echo listening\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: api-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://api:8080; do i=$((i+1)); [ $i -lt 20 ] || exit 1; sleep 2; done"]}], restartPolicy: Never}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    helm test ci --timeout 120s
ledger-service:
  noise: The seed Job's first pod fails on a database deadlock and stays in Error; the retry succeeds, and the database's log keeps the error.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: db}
    spec: {selector: {app: db}, ports: [{port: 5432}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: db}
    spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: postgres, image: "app:pr", command: [sh, -c, "mkdir -p /tmp/cgi-bin; cat >/tmp/cgi-bin/seed <<'E'\n#!/bin/sh\nr() { printf 'Status: %s\\r\\nContent-Type: text/plain\\r\\n\\r\\n%s\\n' \"$1\" \"$2\"; }\nif mkdir /tmp/once 2>/dev/null; then echo 'ERROR:  deadlock detected' >&2; r '500 Error' 40P01; else r '200 OK' seeded; fi\nE\nchmod +x /tmp/cgi-bin/seed\necho \"LOG:  database system is ready to accept connections\"\necho ok >/tmp/index.html; exec httpd -f -p 5432 -h /tmp"], ports: [{containerPort: 5432}], readinessProbe: {httpGet: {path: /, port: 5432}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: seed}
    spec: {backoffLimit: 2, template: {spec: {terminationGracePeriodSeconds: 1, containers: [{name: seed, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://db:5432; do i=$((i+1)); [ $i -lt 50 ] || exit 1; sleep 2; done; timeout 3 wget -qO- http://db:5432/cgi-bin/seed || { echo \"FATAL seed rolled back, SQLSTATE 40P01\"; exit 1; }"]}], restartPolicy: Never}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s --wait-for-jobs
dashboards:
  noise: Error-level logs about optional features keep coming; an optional Secret and a pull secret are absent, the HPA has no metrics at first, and the Service of a component scaled to zero has no endpoints.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: dash}
    spec: {selector: {app: dash}, ports: [{port: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: dash}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: dash, port: {number: 8080}}}}]}}]}
    ---
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: dash}
    spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: dash}, minReplicas: 1, maxReplicas: 2, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: renderer}
    spec: {selector: {app: renderer}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: renderer}
    spec: {replicas: 0, selector: {matchLabels: {app: renderer}}, template: {metadata: {labels: {app: renderer}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: renderer, image: "app:pr", command: [sh, -c, "echo up\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: dash}
    spec: {selector: {matchLabels: {app: dash}}, template: {metadata: {labels: {app: dash}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: dash, image: "app:pr", command: [sh, -c, "echo 'level=error logger=provisioning err=\"open /etc/dash/plugins: no such file or directory\"' \necho ok >/tmp/index.html; httpd -f -p 8080 -h /tmp &\nwhile :; do echo 'level=error logger=update.checker err=\"dial tcp: lookup updates.example.com: no such host\"'; sleep 5; done"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, resources: {requests: {cpu: 50m, memory: 16Mi}}, envFrom: [{secretRef: {name: dash-extra, optional: true}}]}], imagePullSecrets: [{name: regcred}]}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    sleep 15
    curl -fsS -m 10 --retry 30 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/
tenant-portal:
  noise: 'Negative tests: a pod that a NetworkPolicy must block ends in Error with a timeout, and a quota refuses a PVC, both as intended.'
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: portal}
    spec: {selector: {app: portal}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: portal}
    spec: {selector: {matchLabels: {app: portal}}, template: {metadata: {labels: {app: portal}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: portal, image: "app:pr", command: [sh, -c, "echo listening\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: portal}
    spec: {podSelector: {matchLabels: {app: portal}}, policyTypes: [Ingress], ingress: [{from: [{podSelector: {matchLabels: {run: member}}}]}]}
    ---
    apiVersion: v1
    kind: ResourceQuota
    metadata: {name: tenant}
    spec: {hard: {persistentvolumeclaims: '0'}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: Pod
    metadata: {name: member, labels: {run: member}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: client, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://portal:8080; do i=$((i+1)); [ $i -lt 20 ] || exit 1; sleep 2; done"]}], restartPolicy: Never}
    EOF
    kubectl wait pod/member --for=jsonpath='{.status.phase}'=Succeeded --timeout=120s
    kubectl apply -f - <<'EOF'
    apiVersion: v1
    kind: Pod
    metadata: {name: outsider, labels: {run: outsider}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: client, image: "app:pr", command: [sh, -c, "timeout 3 wget -qO- http://portal:8080/ || { echo \"portal:8080: connection timed out\"; exit 1; }"]}], restartPolicy: Never}
    EOF
    kubectl wait pod/outsider --for=jsonpath='{.status.phase}'=Failed --timeout=120s
    if kubectl apply -f - <<EOF
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: extra}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
    EOF
    then exit 1; fi
cert-consumer:
  noise: A pod has FailedMount warnings until the operator issues its Secret; the Certificate is first not Ready and keeps a Warning event about an update conflict.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: issuer}
    spec: {selector: {matchLabels: {app: issuer}}, template: {metadata: {labels: {app: issuer}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: manager, image: "app:pr", command: [sh, -c, "echo \"ERROR Reconciler error: the object has been modified; requeueing\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: web, image: "app:pr", command: [sh, -c, "echo \"key loaded\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], volumeMounts: [{name: tls, mountPath: /tls}], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}], volumes: [{name: tls, secret: {secretName: web-tls}}]}}}
  run: |
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: webcertificates.$NS.example.com}
    spec: {group: $NS.example.com, scope: Namespaced, names: {kind: WebCertificate, plural: webcertificates}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
    EOF
    sleep 3; kubectl wait --for=condition=Established crd/webcertificates.$NS.example.com --timeout=120s
    helm install ci ./chart
    kubectl apply -f - <<EOF
    apiVersion: $NS.example.com/v1
    kind: WebCertificate
    metadata: {name: web}
    spec: {secretName: web-tls}
    EOF
    kubectl patch webcertificates.$NS.example.com web --subresource=status --type=merge -p '{"status":{"conditions":[{"type":"Ready","status":"False","reason":"DoesNotExist","message":"Secret web-tls is missing","lastTransitionTime":"'$(date -u +%FT%TZ)'"}]}}'
    kubectl rollout status deploy/issuer --timeout=120s
    kubectl create -f - <<EOF
    apiVersion: v1
    kind: Event
    metadata: {name: web.1}
    involvedObject: {apiVersion: $NS.example.com/v1, kind: WebCertificate, name: web, namespace: $NS}
    type: Warning
    reason: UpdateFailed
    message: status update hit a conflict
    lastTimestamp: "$(date -u +%FT%TZ)"
    EOF
    sleep 5; kubectl create secret generic web-tls --from-literal=tls.crt=dummy
    kubectl patch webcertificates.$NS.example.com web --subresource=status --type=merge -p '{"status":{"conditions":[{"type":"Ready","status":"True","reason":"Issued","message":"certificate is current","lastTransitionTime":"'$(date -u +%FT%TZ)'"}]}}'
    kubectl rollout status deploy/web --timeout=120s
search-cluster:
  noise: Startup probes fail during warm-up; an upgrade kills the old pod (137) with a failing preStop hook; a PDB allows no disruption; the PVC of a monthly snapshot CronJob stays Pending.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: search}
    spec: {selector: {app: search}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: search}
    spec: {serviceName: search, selector: {matchLabels: {app: search}}, template: {metadata: {labels: {app: search}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: search, image: "app:pr", command: [sh, -c, "echo \"JVM flags: -XX:+HeapDumpOnOutOfMemoryError -XX:ErrorFile=logs/hs_err.log\"; echo \"WARN master not discovered yet\"; sleep 7; echo \"INFO health went from RED to GREEN\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], env: [{name: VERSION, value: '{{ .Values.version }}'}], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, startupProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3, failureThreshold: 30}, lifecycle: {preStop: {exec: {command: [sh, -c, echo no peer to hand shards to; exit 1]}}}}]}}}
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: search}
    spec: {minAvailable: 1, selector: {matchLabels: {app: search}}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: snapshots}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: snapshot}
    spec: {schedule: 17 3 1 * *, jobTemplate: {spec: {backoffLimit: 0, template: {spec: {terminationGracePeriodSeconds: 1, containers: [{name: snapshot, image: "app:pr", command: [sh, -c, date >/data/last], volumeMounts: [{name: data, mountPath: /data}]}], restartPolicy: Never, volumes: [{name: data, persistentVolumeClaim: {claimName: snapshots}}]}}}}}
  run: |
    helm install ci ./chart --set version=2.1.0
    kubectl rollout status sts/search --timeout=120s
    helm upgrade ci ./chart --set version=2.2.0
    kubectl rollout status sts/search --timeout=120s
token-service:
  noise: A passing test prints expected errors and a traceback; the init container ignores a permission error; a DaemonSet matches no node; ct then tears everything down.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: tokens}
    spec: {selector: {app: tokens}, ports: [{port: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: tokens}
    spec: {selector: {matchLabels: {app: tokens}}, template: {metadata: {labels: {app: tokens}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: tokens, image: "app:pr", command: [sh, -c, "echo \"WARN running with a self-signed certificate\"\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}], initContainers: [{name: tune, image: "app:pr", command: [sh, -c, "echo \"sysctl: permission denied on key net.core.somaxconn, ignoring\""]}]}}}
    ---
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: agent-windows}
    spec: {selector: {matchLabels: {app: agent-windows}}, template: {metadata: {labels: {app: agent-windows}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: agent, image: "app:pr", command: [sh, -c, "while sleep 30; do :; done"]}], nodeSelector: {kubernetes.io/os: windows}}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: tokens-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: "app:pr", command: [sh, -c, "i=0; until timeout 3 wget -qO- http://tokens:8080; do i=$((i+1)); [ $i -lt 20 ] || exit 1; sleep 2; done; timeout 3 wget -qO- http://tokens:8080/revoked && exit 1; echo \"Traceback (most recent call last):\"; echo \"jwt.ExpiredSignatureError: token has expired\"; echo \"test_expired_token_fails PASSED\"; echo \"3 passed, 0 failed\""]}], restartPolicy: Never}
  run: |
    ct_install
storefront:
  noise: A rollback drill deploys a nonexistent image on purpose, leaving pull errors and a failed Helm revision; after the rollback the site serves normally.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec: {selector: {app: shop}, ports: [{port: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: shop}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 8080}}}}]}}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: shop, image: "{{ .Values.image | default `app:pr` }}", command: [sh, -c, "echo listening\necho ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp"], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 120s
    if helm upgrade --install ci ./chart --wait --timeout 20s --set image=127.0.0.1:5999/shop:drill; then exit 1; fi
    helm rollback ci 1 --wait --timeout 120s
    kubectl rollout status deploy/shop --timeout=120s
    curl -fsS -m 10 --retry 30 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/
