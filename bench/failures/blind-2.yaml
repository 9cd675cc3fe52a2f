# A blind set for `npm run bench -- failures --cases FILE --log`. A model wrote it from public reports, without
# having seen the diagnosis or its other cases. The causes are model-labelled.
policy-hub-b:
  source: permitio/opal-helm-chart#30
  cause: The Service named opal-server makes Kubernetes inject OPAL_SERVER_PORT=tcp://..., which the server reads as its own port setting and cannot parse.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: opal-server}
    spec: {selector: {app: opal-server}, ports: [{port: 7002, targetPort: 7002}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: opal-server}
    spec: {selector: {matchLabels: {app: opal-server}}, template: {metadata: {labels: {app: opal-server}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: server, image: 'app:pr', command: [sh, -c, 'echo "INFO reading OPAL_* settings"; P=${OPAL_SERVER_PORT:-7002}; case $P in *[!0-9]*) echo "Traceback (most recent call last):"; echo ''  File "/opal/config.py", line 88, in load''; echo "ValueError: invalid literal for int() with base 10: ''$P''"; exit 1;; esac; echo ok >/tmp/index.html; exec httpd -f -p 7002 -h /tmp'], ports: [{containerPort: 7002}], readinessProbe: {httpGet: {path: /, port: 7002}, periodSeconds: 3, timeoutSeconds: 3}}], initContainers: [{name: prepare, image: 'app:pr', command: [sh, -c, sleep 1; echo policy bundle unpacked]}]}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: opal-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: 'app:pr', command: [sh, -c, 'for i in `seq 12`; do timeout 3 wget -qO- http://opal-server:7002 && exit 0; sleep 2; done; exit 1']}], restartPolicy: Never}
  run: |
    ct_install
keystore-b:
  source: sapcc/helm-charts#11920
  cause: The pre-upgrade migration Job uses ServiceAccount barbican, an ordinary resource that the same upgrade would only create after the hook, so its pod is never created.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: barbican-api}
    spec: {selector: {matchLabels: {app: barbican-api}}, template: {metadata: {labels: {app: barbican-api}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: api, image: 'app:pr', command: [sh, -c, echo key manager started; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: barbican-api}
    spec: {selector: {app: barbican-api}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    {{ if .Values.rbac }}
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: barbican}
    {{ end }}
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: barbican-migrate, annotations: {helm.sh/hook: pre-upgrade}}
    spec: {backoffLimit: 0, template: {metadata: {labels: {app: barbican-migrate}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: migrate, image: 'app:pr', command: [sh, -c, echo schema is current]}], restartPolicy: Never, serviceAccountName: '{{ if .Values.rbac }}barbican{{ else }}default{{ end }}'}}}
  run: |
    helm upgrade --install kms ./chart --wait --timeout 120s
    helm upgrade --install kms ./chart --wait --timeout 40s --set rbac=true
helpdesk-b:
  source: chatwoot/charts#206
  cause: The web pod cannot become ready without the schema, but the migration is a post-install hook that Helm with --atomic runs only once the pod is ready.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: postgres}
    spec: {selector: {matchLabels: {app: postgres}}, template: {metadata: {labels: {app: postgres}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: postgres, image: 'app:pr', command: [sh, -c, 'echo "LOG:  accepting connections"; mkdir -p /tmp/cgi-bin; printf ''%s\n'' ''#!/bin/sh'' ''echo 1 >/tmp/schema;printf "HTTP/1.0 200 OK\r\n\r\ndone\n"'' >/tmp/cgi-bin/ddl; chmod +x /tmp/cgi-bin/ddl; echo ok >/tmp/index.html; exec httpd -f -p 5432 -h /tmp'], ports: [{containerPort: 5432}], readinessProbe: {httpGet: {path: /, port: 5432}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: postgres}
    spec: {selector: {app: postgres}, ports: [{port: 5432, targetPort: 5432}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec: {selector: {app: web}, ports: [{port: 3000, targetPort: 3000}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: rails, image: 'app:pr', command: [sh, -c, 'echo "Booting Rails in production"; until timeout 3 wget -qO /dev/null http://postgres:5432/ 2>/dev/null; do echo "waiting for postgres"; sleep 2; done; until timeout 3 wget -qO /dev/null http://postgres:5432/schema 2>/dev/null; do echo ''PG::UndefinedTable: relation "installation_configs" does not exist''; sleep 5; done; echo ok >/tmp/index.html; exec httpd -f -p 3000 -h /tmp'], ports: [{containerPort: 3000}], readinessProbe: {httpGet: {path: /, port: 3000}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: db-prepare, annotations: {helm.sh/hook: 'post-install,post-upgrade'}}
    spec: {backoffLimit: 0, template: {metadata: {labels: {app: db-prepare}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: rake, image: 'app:pr', command: [sh, -c, 'for i in `seq 12`; do timeout 3 wget -qO- http://postgres:5432/cgi-bin/ddl && exit 0; sleep 2; done; exit 1']}], restartPolicy: Never}}}
  run: |
    helm install desk ./chart --atomic --timeout 40s
streams-b:
  source: redpanda-data/helm-charts#799
  cause: Helm renders the large integer from the values file as 2.16e+07, which the (self-deleting) configuration hook rejects as not an integer.
  chart: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: broker}
    spec: {selector: {matchLabels: {app: broker}}, serviceName: broker, template: {metadata: {labels: {app: broker}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: broker, image: 'app:pr', command: [sh, -c, echo "WARN memory is below the recommended 2 GiB"; echo "INFO admin API started"; echo ok >/tmp/index.html; exec httpd -f -p 9644 -h /tmp], ports: [{containerPort: 9644}], readinessProbe: {httpGet: {path: /, port: 9644}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: broker}
    spec: {selector: {app: broker}, ports: [{port: 9644, targetPort: 9644}]}
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: broker-configure, annotations: {helm.sh/hook: 'post-install,post-upgrade', helm.sh/hook-delete-policy: 'hook-succeeded,hook-failed'}}
    spec: {backoffLimit: 0, template: {metadata: {labels: {app: broker-configure}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: rpk, image: 'app:pr', command: [sh, -c, 'echo "applying cluster properties"; sleep 4; case $RETENTION_MS in *[!0-9]*) echo "retention_local_target_ms_default: expected an integer, got $RETENTION_MS"; echo "No changes were made."; exit 1;; esac'], env: [{name: RETENTION_MS, value: '{{ .Values.retentionMs | default 60000 }}'}]}], restartPolicy: Never}}}
  run: |
    echo 'retentionMs: 21600000' >ci-values.yaml
    helm upgrade --install streams ./chart --wait --timeout 120s -f ci-values.yaml
portal-b:
  source: SUSE/caasp-services#47
  cause: The upgrade regenerates the random password in Secret mariadb while the database keeps the first one, so the new application pod is denied access.
  chart: |
    apiVersion: v1
    kind: Secret
    metadata: {name: mariadb}
    stringData: {password: '{{ randAlphaNum 16 }}'}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: mariadb}
    spec: {selector: {matchLabels: {app: mariadb}}, serviceName: mariadb, template: {metadata: {labels: {app: mariadb}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: mariadb, image: 'app:pr', command: [sh, -c, 'mkdir -p /tmp/login; echo ok >/tmp/login/$DB_PASSWORD; echo "[Note] created user portus; ready for connections"; echo ok >/tmp/index.html; exec httpd -f -p 3306 -h /tmp'], ports: [{containerPort: 3306}], readinessProbe: {httpGet: {path: /, port: 3306}, periodSeconds: 3, timeoutSeconds: 3}, env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: mariadb, key: password}}}]}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: mariadb}
    spec: {selector: {app: mariadb}, ports: [{port: 3306, targetPort: 3306}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: portus}
    spec: {selector: {matchLabels: {app: portus}}, template: {metadata: {labels: {app: portus}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: portus, image: 'app:pr', command: [sh, -c, 'until timeout 3 wget -qO /dev/null http://mariadb:3306/ 2>/dev/null; do echo "waiting for the database"; sleep 3; done; timeout 3 wget -qO /dev/null http://mariadb:3306/login/$DB_PASSWORD 2>/dev/null || { echo "Mysql2::Error: Access denied for user ''portus'' (using password: YES)"; exit 1; }; echo "database connected"; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, env: [{name: DB_PASSWORD, valueFrom: {secretKeyRef: {name: mariadb, key: password}}}, {name: LOG_LEVEL, value: '{{ .Values.logLevel | default "info" }}'}]}]}}}
  run: |
    helm upgrade --install portal ./chart --wait --timeout 120s
    helm upgrade --install portal ./chart --wait --timeout 40s --set logLevel=debug
run-history-b:
  source: wandb/helm-charts#207
  cause: The parquet Service selector also matches the backfill Job pod, which listens on nothing, so about half of the requests fail.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: parquet}
    spec: {selector: {matchLabels: {app: parquet, component: server}}, template: {metadata: {labels: {app: parquet, component: server}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: parquet, image: 'app:pr', command: [sh, -c, echo query server started; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: parquet}
    spec: {selector: {app: parquet}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: parquet}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: parquet, port: {number: 8080}}}}]}}]}
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: parquet-backfill}
    spec: {backoffLimit: 0, template: {metadata: {labels: {app: parquet, component: backfill}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: backfill, image: 'app:pr', command: [sh, -c, for i in `seq 200`; do echo "exported partition $i of 200"; sleep 8; done]}], restartPolicy: Never}}}
  run: |
    helm upgrade --install history ./chart --wait --timeout 120s
    kubectl wait --for=condition=Ready pod -l app=parquet --timeout=120s
    curl -fsS -m 5 --retry 40 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/
    for i in $(seq 20); do sleep 1; curl -fsS -m 5 -H "Host: $NS.test" http://localhost/; done
olap-b:
  source: apecloud/kubeblocks-addons#2877
  cause: The StatefulSet uses OrderedReady, yet fe-0 only becomes ready with a quorum, so its peers are never created.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: fe}
    spec: {selector: {app: fe}, ports: [{port: 9010, targetPort: 9010}], clusterIP: None, publishNotReadyAddresses: true}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: fe}
    spec: {selector: {matchLabels: {app: fe}}, serviceName: fe, replicas: 3, template: {metadata: {labels: {app: fe}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: fe, image: 'app:pr', command: [sh, -c, 'echo "INFO joining metadata group of 3"; echo ok >/tmp/index.html; httpd -p 9010 -h /tmp; while :; do n=1; for p in fe-0 fe-1 fe-2; do [ $p != $HOSTNAME ] && timeout 3 wget -qO /dev/null http://$p.fe:9010/ 2>/dev/null && n=$((n+1)); done; if [ $n -ge 2 ]; then echo ok >/tmp/ready; else echo "INFO role UNKNOWN, election has $n of 2 votes"; fi; sleep 5; done'], ports: [{containerPort: 9010}], readinessProbe: {httpGet: {path: /ready, port: 9010}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm template olap ./chart | kubectl apply --server-side -f -
    kubectl rollout status sts/fe --timeout=40s
warehouse-b:
  source: Altinity/clickhouse-operator#1775
  cause: Uninstalling removes the operator together with its Installation, whose finalizer nobody is left to remove.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: operator}
    spec: {selector: {matchLabels: {app: operator}}, template: {metadata: {labels: {app: operator}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: operator, image: 'app:pr', command: [sh, -c, echo "I controller started"; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: {{ .Release.Namespace }}.example.com/v1
    kind: Installation
    metadata: {name: main}
    spec: {shards: 1}
  run: |
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: installations.$NS.example.com}
    spec: {group: $NS.example.com, scope: Namespaced, names: {kind: Installation, plural: installations}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
    EOF
    sleep 2; kubectl wait --for=condition=Established crd/installations.$NS.example.com --timeout=120s
    helm upgrade --install wh ./chart --wait --timeout 120s
    kubectl patch installations.$NS.example.com main --type=merge -p '{"metadata":{"finalizers":["'$NS.example.com'/teardown"]}}'
    kubectl patch installations.$NS.example.com main --subresource=status --type=merge -p '{"status": {"conditions": [{"type": "Ready", "status": "True", "reason": "Completed", "message": "all hosts reconciled", "lastTransitionTime": "'$(date -u +%FT%TZ)'"}]}}'
    helm uninstall wh --wait --timeout 40s
assistant-b:
  source: paperclipinc/openclaw-operator#109
  cause: The Ingress annotation names a Traefik middleware default-redirect-https that does not exist, so Traefik drops the route and answers 404.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: gateway}
    spec: {selector: {matchLabels: {app: gateway}}, template: {metadata: {labels: {app: gateway}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: gateway, image: 'app:pr', command: [sh, -c, 'echo "warn: no model provider configured yet"; echo gateway listening; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: gateway}
    spec: {selector: {app: gateway}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: gateway, annotations: {nginx.ingress.kubernetes.io/proxy-read-timeout: '600', traefik.ingress.kubernetes.io/router.middlewares: default-redirect-https@kubernetescrd}}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: gateway, port: {number: 8080}}}}]}}]}
  run: |
    helm upgrade --install assistant ./chart --wait --timeout 120s
    curl -fsS -m 5 --retry 10 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/
passwords-b:
  source: helm/helm#10733
  cause: The backup PVC is used only by a CronJob and its class is WaitForFirstConsumer, so it stays Pending and Helm waits for it until the timeout.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: vault}
    spec: {selector: {matchLabels: {app: vault}}, template: {metadata: {labels: {app: vault}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: vault, image: 'app:pr', command: [sh, -c, 'echo "[WARN] SMTP is not set up"; echo "[INFO] server launched"; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: vault}
    spec: {selector: {app: vault}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: vault-backup}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: vault-backup}
    spec: {schedule: 17 3 1 1 *, jobTemplate: {spec: {backoffLimit: 0, template: {metadata: {labels: {app: vault-backup}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: dump, image: 'app:pr', command: [sh, -c, date >/backup/dump; echo dump written], volumeMounts: [{name: data, mountPath: /backup}]}], restartPolicy: Never, volumes: [{name: data, persistentVolumeClaim: {claimName: vault-backup}}]}}}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: vault-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: 'app:pr', command: [sh, -c, 'for i in `seq 12`; do timeout 3 wget -qO- http://vault:8080 && exit 0; sleep 2; done; exit 1']}], restartPolicy: Never}
  run: |
    ct_install
sensors-b:
  source: bitnami/charts#3111
  cause: The database has only the default 64 MB /dev/shm (no memory emptyDir), so the parallel report query runs out of shared memory.
  chart: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: postgres}
    spec: {selector: {matchLabels: {app: postgres}}, serviceName: postgres, template: {metadata: {labels: {app: postgres}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: postgres, image: 'app:pr', command: [sh, -c, 'echo "LOG:  accepting connections"; mkdir -p /tmp/cgi-bin; printf ''%s\n'' ''#!/bin/sh'' ''if dd if=/dev/zero of=/dev/shm/seg bs=1M count=72 2>/dev/null; then printf "HTTP/1.0 200 OK\r\n\r\nrows\n"; else echo "ERROR:  could not resize shared memory segment /PostgreSQL.81723 to 75497472 bytes: No space left on device" >&2; echo "CONTEXT:  parallel worker" >&2; printf "HTTP/1.0 500 Internal Server Error\r\n\r\n53100\n"; fi; rm -f /dev/shm/seg'' >/tmp/cgi-bin/report; chmod +x /tmp/cgi-bin/report; echo ok >/tmp/index.html; exec httpd -f -p 5432 -h /tmp'], ports: [{containerPort: 5432}], readinessProbe: {httpGet: {path: /, port: 5432}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: postgres}
    spec: {selector: {app: postgres}, ports: [{port: 5432, targetPort: 5432}]}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: sensors-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: 'app:pr', command: [sh, -c, 'until timeout 3 wget -qO /dev/null http://postgres:5432/; do sleep 2; done; echo "ok 1 - connect"; timeout 15 wget -qO- http://postgres:5432/cgi-bin/report 2>/dev/null || { echo "not ok 2 - monthly report returns rows"; exit 1; }']}], restartPolicy: Never}
  run: |
    helm upgrade --install sensors ./chart --wait --timeout 120s
    helm test sensors --timeout 120s
attest-b:
  source: chainloop-dev/chainloop#309
  cause: The migration finishes, but the SQL proxy is an ordinary container in the same Job pod and never exits, so the Job never completes.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: controlplane}
    spec: {selector: {matchLabels: {app: controlplane}}, template: {metadata: {labels: {app: controlplane}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: api, image: 'app:pr', command: [sh, -c, echo api started; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: migrate}
    spec: {backoffLimit: 0, template: {metadata: {labels: {app: migrate}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: atlas, image: 'app:pr', command: [sh, -c, 'until timeout 3 wget -qO /dev/null http://127.0.0.1:5432/; do sleep 2; done; echo "14 migrations applied"']}, {name: sql-proxy, image: 'app:pr', command: [sh, -c, echo "proxy ready for new connections"; echo ok >/tmp/index.html; exec httpd -f -p 5432 -h /tmp]}], restartPolicy: Never}}}
  run: |
    helm upgrade --install attest ./chart --wait --timeout 40s --wait-for-jobs
analytics-b:
  source: Altinity/clickhouse-operator#657
  cause: The operator watches only its own namespace, and the ColumnStore was created in another one, so it is never reconciled.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: operator}
    spec: {selector: {matchLabels: {app: operator}}, template: {metadata: {labels: {app: operator}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: operator, image: 'app:pr', command: [sh, -c, 'echo "I operator 0.13 starting"; echo "I informers synced, namespaces=[$WATCH_NAMESPACE]"; echo "I 10 workers started"; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, env: [{name: WATCH_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}]}]}}}
  run: |
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: columnstores.$NS.example.com}
    spec: {group: $NS.example.com, scope: Namespaced, names: {kind: ColumnStore, plural: columnstores}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
    EOF
    sleep 2; kubectl wait --for=condition=Established crd/columnstores.$NS.example.com --timeout=120s
    helm upgrade --install operator ./chart --wait --timeout 120s -n $NS-system --create-namespace
    kubectl apply -f - <<EOF
    apiVersion: $NS.example.com/v1
    kind: ColumnStore
    metadata: {name: events}
    spec: {shards: 1}
    EOF
    kubectl wait --for=condition=Ready columnstores.$NS.example.com/events --timeout=40s
planner-b:
  source: kunobi-ninja/kache#767
  cause: The Deployment uses RollingUpdate although its database on the PVC takes an exclusive lock, so the new pod crashes while the old one is kept.
  chart: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: planner}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: planner}
    spec: {selector: {app: planner}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: planner}
    spec: {selector: {matchLabels: {app: planner}}, template: {metadata: {labels: {app: planner}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: planner, image: 'app:pr', command: [sh, -c, 'echo "opening /data/planner.db"; mkdir /data/LOCK 2>/dev/null || { echo "Error: another process holds /data/LOCK"; exit 1; }; trap ''rmdir /data/LOCK; exit 0'' TERM; echo ok >/tmp/index.html; httpd -p 8080 -h /tmp; echo serving; sleep 86400 & wait'], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, volumeMounts: [{name: data, mountPath: /data}]}], volumes: [{name: data, persistentVolumeClaim: {claimName: planner}}]}}}
  run: |
    helm upgrade --install planner ./chart --wait --timeout 120s
    kubectl rollout restart deploy/planner
    kubectl rollout status deploy/planner --timeout=40s
inventory-b:
  source: flanksource/config-db#2149
  cause: The mount subPath config.properties is not a key of the ConfigMap (config-db.properties), so an empty directory is mounted and the application runs on defaults with artifacts off.
  chart: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: config-db}
    data: {config-db.properties: artifacts.connection=local}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: config-db}
    spec: {selector: {app: config-db}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: config-db}
    spec: {selector: {matchLabels: {app: config-db}}, template: {metadata: {labels: {app: config-db}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: config-db, image: 'app:pr', command: [sh, -c, 'if [ -f /conf/config.properties ]; then echo "[]" >/tmp/artifacts; echo "INF loaded 1 properties"; else echo "INF loaded 0 properties"; echo "INF artifact store off"; fi; echo "INF listening on :8080"; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], volumeMounts: [{name: conf, mountPath: /conf/config.properties, subPath: config.properties}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}], volumes: [{name: conf, configMap: {name: config-db}}]}}}
  run: |
    helm upgrade --install inventory ./chart --wait --timeout 120s
    kubectl run smoke --image=app:pr --restart=Never --rm --attach --pod-running-timeout=120s --overrides='{"spec":{"terminationGracePeriodSeconds":1}}' --command -- sh -c 'for i in `seq 4`; do timeout 3 wget -qO- http://config-db:8080/artifacts && exit 0; sleep 2; done; exit 1'
dags-b:
  source: airflow-helm/charts#224
  cause: The git-sync sidecar has no CPU request, so the HPA cannot compute utilisation and never becomes active.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: worker}
    spec: {selector: {matchLabels: {app: worker}}, template: {metadata: {labels: {app: worker}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: worker, image: 'app:pr', command: [sh, -c, echo celery worker ready; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], resources: {requests: {cpu: 20m}}, readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}, {name: git-sync, image: 'app:pr', command: [sh, -c, 'echo repository is current; while sleep 60; do :; done']}]}}}
    ---
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: worker}
    spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: worker}, minReplicas: 1, maxReplicas: 2, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]}
  run: |
    helm upgrade --install dags ./chart --wait --timeout 120s
    for i in $(seq 24); do kubectl top pod -l app=worker 2>/dev/null | grep worker && break; sleep 5; done
    kubectl wait --for=condition=ScalingActive hpa/worker --timeout=40s
peerpods-b:
  source: confidential-containers/cloud-api-adaptor#305
  cause: The fail-closed pod webhook also intercepts its own server pod, so once that pod is deleted no replacement can be created.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: mutator}
    spec: {selector: {matchLabels: {app: mutator}}, template: {metadata: {labels: {app: mutator}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: manager, image: 'app:pr', command: [sh, -c, echo admission server started; echo ok >/tmp/index.html; exec httpd -f -p 9443 -h /tmp], ports: [{containerPort: 9443}], readinessProbe: {httpGet: {path: /, port: 9443}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: mutator}
    spec: {selector: {app: mutator}, ports: [{port: 443, targetPort: 9443}]}
    ---
    apiVersion: admissionregistration.k8s.io/v1
    kind: MutatingWebhookConfiguration
    metadata: {name: '{{ .Release.Namespace }}', annotations: {helm.sh/hook: post-install}}
    webhooks: [{name: 'pods.{{ .Release.Namespace }}.example.com', admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Fail, timeoutSeconds: 3, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: '{{ .Release.Namespace }}'}}, clientConfig: {service: {name: mutator, namespace: '{{ .Release.Namespace }}', path: /mutate}}, rules: [{apiGroups: [''], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}]
  run: |
    helm upgrade --install peerpods ./chart --wait --timeout 120s
    kubectl rollout status deploy/mutator --timeout=120s
    sleep 3; kubectl scale deploy/mutator --replicas=0
    sleep 8; kubectl scale deploy/mutator --replicas=1
    kubectl rollout status deploy/mutator --timeout=40s
startpage-b:
  source: M0NsTeRRR/helm-charts#431
  cause: The probes send the pod IP as Host, which is not in ALLOWED_HOSTS, so they get 400 and the kubelet keeps restarting the container.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: homepage}
    spec: {selector: {app: homepage}, ports: [{port: 3000, targetPort: 3000}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: homepage}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: homepage, port: {number: 3000}}}}]}}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: homepage}
    spec: {selector: {matchLabels: {app: homepage}}, template: {metadata: {labels: {app: homepage}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: homepage, image: 'app:pr', command: [sh, -c, 'echo "ready on :3000"; mkdir -p /tmp/cgi-bin; printf ''%s\n'' ''#!/bin/sh'' ''if [ "$HTTP_HOST" = "$ALLOWED_HOSTS" ]; then printf "HTTP/1.0 200 OK\r\n\r\nup\n"; else echo "error: request host $HTTP_HOST did not pass validation" >&2; printf "HTTP/1.0 400 Bad Request\r\n\r\nrejected\n"; fi'' >/tmp/cgi-bin/health; chmod +x /tmp/cgi-bin/health; echo ok >/tmp/index.html; exec httpd -f -p 3000 -h /tmp'], ports: [{containerPort: 3000}], readinessProbe: {httpGet: {path: /cgi-bin/health, port: 3000}, periodSeconds: 3, timeoutSeconds: 3}, livenessProbe: {httpGet: {path: /cgi-bin/health, port: 3000}, periodSeconds: 3, timeoutSeconds: 3, failureThreshold: 4}, env: [{name: ALLOWED_HOSTS, value: '{{ .Release.Namespace }}.test'}]}]}}}
  run: |
    helm package ./chart -d dist
    helm install home dist/*.tgz --wait --timeout 40s
content-b:
  source: pulp/pulp-operator#326
  cause: The RoleBinding names the operator ServiceAccount in a hard-coded other namespace, so the Ready operator may not take its leader lock and reconciles nothing.
  chart: |
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: operator}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: Role
    metadata: {name: leader-election}
    rules: [{apiGroups: [coordination.k8s.io], resources: [leases], verbs: [get, create, update]}]
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: leader-election}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: leader-election}
    subjects: [{kind: ServiceAccount, name: operator, namespace: content-b-operator-system}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: operator}
    spec: {selector: {matchLabels: {app: operator}}, template: {metadata: {labels: {app: operator}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: manager, image: 'app:pr', command: [sh, -c, 'echo "trying to become the leader"; echo ok >/tmp/index.html; httpd -p 8080 -h /tmp; while :; do echo "E`date ''+%m%d %T''`.104211 1 leaderelection.go:330] cannot read lock $NS/pulp: leases.coordination.k8s.io \"pulp\" is forbidden: User \"system:serviceaccount:$NS:operator\" cannot get resource \"leases\" in API group \"coordination.k8s.io\" in the namespace \"$NS\""; sleep 4; done'], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, env: [{name: NS, value: '{{ .Release.Namespace }}'}]}], serviceAccountName: operator}}}
  run: |
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: pulps.$NS.example.com}
    spec: {group: $NS.example.com, scope: Namespaced, names: {kind: Pulp, plural: pulps}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
    EOF
    sleep 2; kubectl wait --for=condition=Established crd/pulps.$NS.example.com --timeout=120s
    helm template op ./chart -n $NS | kubectl apply -f -
    kubectl rollout status deploy/operator --timeout=120s
    kubectl apply -f - <<EOF
    apiVersion: $NS.example.com/v1
    kind: Pulp
    metadata: {name: example}
    spec: {storage: file}
    EOF
    kubectl wait --for=create deploy/example-api --timeout=40s
backplane-b:
  source: evoila/meho#2596
  cause: The upgrade changes only the ConfigMap read by envFrom and the pod template has no checksum, so the old pod keeps running with the old setting.
  chart: |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: backplane}
    data: {AUDIT_MODE: '{{ .Values.audit | default "basic" }}'}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: backplane}
    spec: {selector: {app: backplane}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: backplane}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: backplane, port: {number: 8080}}}}]}}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: backplane}
    spec: {selector: {matchLabels: {app: backplane}}, template: {metadata: {labels: {app: backplane}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: api, image: 'app:pr', command: [sh, -c, 'echo "INFO started audit_mode=$AUDIT_MODE"; echo "{\"audit\":\"$AUDIT_MODE\"}" >/tmp/settings; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], envFrom: [{configMapRef: {name: backplane}}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm upgrade --install bp ./chart --wait --timeout 120s
    curl -fsS -m 5 --retry 40 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/
    sleep 5
    helm upgrade --install bp ./chart --wait --timeout 120s --set audit=full
    sleep 5
    curl -fsS -m 5 --retry 40 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/settings | jq -e '.audit == "full"'
tsdb-b:
  source: VictoriaMetrics/helm-charts#34
  cause: The long release name makes the StatefulSet name so long that the controller-revision-hash label exceeds 63 characters, so no storage pod can be created.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: vmstorage}
    spec: {selector: {app: vmstorage}, ports: [{port: 8482, targetPort: 8482}], clusterIP: None}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: '{{ .Release.Name }}-victoria-metrics-cluster-vmstorage'}
    spec: {selector: {matchLabels: {app: vmstorage}}, serviceName: vmstorage, template: {metadata: {labels: {app: vmstorage}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: vmstorage, image: 'app:pr', command: [sh, -c, echo storage opened; echo ok >/tmp/index.html; exec httpd -f -p 8482 -h /tmp], ports: [{containerPort: 8482}], readinessProbe: {httpGet: {path: /, port: 8482}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: vminsert}
    spec: {selector: {matchLabels: {app: vminsert}}, template: {metadata: {labels: {app: vminsert}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: vminsert, image: 'app:pr', command: [sh, -c, 'until timeout 3 wget -qO /dev/null http://vmstorage:8482/ 2>/dev/null; do echo "warn cannot dial storage node vmstorage:8482: no such host"; sleep 4; done; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm upgrade --install pr-4821-retention-tuning ./chart --wait --timeout 40s
directory-b:
  source: kubernetes/kubernetes#78286
  cause: The httpGet postStart hook fires once, before the server listens, so the kubelet kills the container at every start.
  chart: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: agent}
    spec: {selector: {matchLabels: {app: agent}}, template: {metadata: {labels: {app: agent}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: agent, image: 'app:pr', command: [sh, -c, echo "loading directory index"; sleep 15; echo listening; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], lifecycle: {postStart: {httpGet: {path: /, port: 8080}}}, readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm install dir ./chart
    kubectl rollout status ds/agent --timeout=40s
workflows-b:
  source: temporalio/helm-charts#861
  cause: The test pod pulls from the private registry but, unlike the Deployment, is not given the imagePullSecrets, so its pull is unauthorised.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: frontend}
    spec: {selector: {matchLabels: {app: frontend}}, template: {metadata: {labels: {app: frontend}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: frontend, image: 'app:pr', command: [sh, -c, echo frontend started; echo ok >/tmp/index.html; exec httpd -f -p 7233 -h /tmp], ports: [{containerPort: 7233}], readinessProbe: {httpGet: {path: /, port: 7233}, periodSeconds: 3, timeoutSeconds: 3}}], imagePullSecrets: [{name: mirror}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: frontend}
    spec: {selector: {app: frontend}, ports: [{port: 7233, targetPort: 7233}]}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: cluster-health, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: '127.0.0.1:5999/private/admin-tools:1.29', command: [sh, -c, 'for i in `seq 12`; do timeout 3 wget -qO- http://frontend:7233 && exit 0; sleep 2; done; exit 1']}], restartPolicy: Never}
  run: |
    kubectl create secret docker-registry mirror --docker-server=127.0.0.1:5999 --docker-username=ci --docker-password=made-up
    helm upgrade --install wf ./chart --wait --timeout 120s
    helm test wf --timeout 40s
depbot-b:
  source: andrcuns/charts#53
  cause: The post-install Job has activeDeadlineSeconds 30, too short for registering all projects, so it is killed while making progress.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: web, image: 'app:pr', command: [sh, -c, echo web started; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec: {selector: {app: web}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: create-projects, annotations: {helm.sh/hook: post-install}}
    spec: {backoffLimit: 0, activeDeadlineSeconds: 30, template: {metadata: {labels: {app: create-projects}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: rake, image: 'app:pr', command: [sh, -c, for i in `seq $PROJECTS`; do echo "registering project $i of $PROJECTS"; sleep 4; done], env: [{name: PROJECTS, value: '{{ .Values.projects | default 1 }}'}]}], restartPolicy: Never}}}
  run: |
    helm install bot ./chart --set projects=18 --timeout 120s
sso-b:
  source: codecentric/helm-charts#432
  cause: The NetworkPolicy allows the Service port 80 rather than the container port 8080, so traffic to the server is dropped.
  chart: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: keycloak}
    spec: {selector: {matchLabels: {app: keycloak}}, serviceName: keycloak, template: {metadata: {labels: {app: keycloak}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: keycloak, image: 'app:pr', command: [sh, -c, 'echo "WARN the embedded database is not meant for production"; echo "INFO listening on 0.0.0.0:8080"; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: keycloak}
    spec: {selector: {app: keycloak}, ports: [{port: 80, targetPort: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: keycloak}
    spec: {podSelector: {matchLabels: {app: keycloak}}, policyTypes: [Ingress], ingress: [{from: [{podSelector: {}}], ports: [{port: 80}]}]}
  run: |
    helm upgrade --install sso ./chart --wait --timeout 120s
    kubectl apply -f - <<EOF
    apiVersion: batch/v1
    kind: Job
    metadata: {name: e2e}
    spec: {backoffLimit: 0, template: {metadata: {labels: {app: e2e}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: e2e, image: 'app:pr', command: [sh, -c, 'for i in 1 2 3; do timeout 3 wget -qO- http://keycloak/ && exit 0; sleep 1; done; echo "FAIL login page http://keycloak/ did not load"; exit 1']}], restartPolicy: Never}}}
    EOF
    kubectl wait --for=condition=Complete job/e2e --timeout=40s
pipelines-b:
  source: kubernetes-sigs/kustomize#5757
  cause: The Deployment has a namespace and the generated ConfigMap has none, so kustomize does not add the hash suffix to the reference and the pod asks for a ConfigMap that does not exist.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: orca, namespace: '{{ .Release.Namespace }}'}
    spec: {selector: {matchLabels: {app: orca}}, template: {metadata: {labels: {app: orca}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: orca, image: 'app:pr', command: [sh, -c, echo "profile $PROFILE"; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], envFrom: [{configMapRef: {name: orca-env}}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: orca}
    spec: {selector: {app: orca}, ports: [{port: 8080, targetPort: 8080}]}
  run: |
    mkdir -p overlay; helm template orca ./chart -n $NS >overlay/all.yaml
    printf '%s\n' 'resources: [all.yaml]' 'configMapGenerator: [{name: orca-env, literals: [PROFILE=ci]}]' >overlay/kustomization.yaml
    kubectl apply -k overlay
    kubectl wait --for=condition=Available deploy/orca --timeout=40s
payments-b:
  source: ns1/cert-manager-webhook-ns1#26
  cause: The Certificate issuerRef omits kind ClusterIssuer, so a namespaced Issuer is sought and not found, and the TLS Secret that the pod mounts is never issued.
  chart: |
    apiVersion: {{ .Release.Namespace }}.example.com/v1
    kind: Certificate
    metadata: {name: api}
    spec: {secretName: api-tls, dnsNames: [api], issuerRef: {name: '{{ .Release.Namespace }}-ca'}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: api}
    spec: {selector: {app: api}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: api}
    spec: {selector: {matchLabels: {app: api}}, template: {metadata: {labels: {app: api}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: api, image: 'app:pr', command: [sh, -c, echo api started; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, volumeMounts: [{name: tls, mountPath: /tls}]}], volumes: [{name: tls, secret: {secretName: api-tls}}]}}}
  run: |
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: certificates.$NS.example.com}
    spec: {group: $NS.example.com, scope: Namespaced, names: {kind: Certificate, plural: certificates}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
    EOF
    sleep 2; kubectl wait --for=condition=Established crd/certificates.$NS.example.com --timeout=120s
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: certificaterequests.$NS.example.com}
    spec: {group: $NS.example.com, scope: Namespaced, names: {kind: CertificateRequest, plural: certificaterequests}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
    EOF
    sleep 2; kubectl wait --for=condition=Established crd/certificaterequests.$NS.example.com --timeout=120s
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: clusterissuers.$NS.example.com}
    spec: {group: $NS.example.com, scope: Cluster, names: {kind: ClusterIssuer, plural: clusterissuers}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
    EOF
    sleep 2; kubectl wait --for=condition=Established crd/clusterissuers.$NS.example.com --timeout=120s
    kubectl apply -f - <<EOF
    apiVersion: $NS.example.com/v1
    kind: ClusterIssuer
    metadata: {name: $NS-ca}
    spec: {selfSigned: {}}
    EOF
    kubectl patch clusterissuers.$NS.example.com $NS-ca --subresource=status --type=merge -p '{"status": {"conditions": [{"type": "Ready", "status": "True", "reason": "IsReady", "message": "able to sign", "lastTransitionTime": "'$(date -u +%FT%TZ)'"}]}}'
    helm install pay ./chart
    U=$(kubectl get certificates.$NS.example.com api -o json | jq -r .metadata.uid)
    kubectl apply -f - <<EOF
    apiVersion: $NS.example.com/v1
    kind: CertificateRequest
    metadata: {name: api-1, ownerReferences: [{apiVersion: $NS.example.com/v1, kind: Certificate, name: api, uid: $U, controller: true}]}
    spec: {issuerRef: {name: $NS-ca}}
    EOF
    kubectl patch certificates.$NS.example.com api --subresource=status --type=merge -p '{"status": {"conditions": [{"type": "Ready", "status": "False", "reason": "DoesNotExist", "message": "No Secret yet, issuance has begun", "lastTransitionTime": "'$(date -u +%FT%TZ)'"}]}}'
    kubectl patch certificaterequests.$NS.example.com api-1 --subresource=status --type=merge -p '{"status": {"conditions": [{"type": "Approved", "status": "True", "reason": "Approved", "message": "request approved", "lastTransitionTime": "'$(date -u +%FT%TZ)'"}, {"type": "Ready", "status": "False", "reason": "Pending", "message": "The referenced Issuer \"payments-b-ca\" was not found", "lastTransitionTime": "'$(date -u +%FT%TZ)'"}]}}'
    kubectl rollout status deploy/api --timeout=40s
dataframes-b:
  source: fastapi/fastapi#1484
  cause: Loading a data frame exceeds the 32Mi memory limit, so the API is OOM-killed once during the test, loses the task and comes back looking healthy.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: api}
    spec: {selector: {app: api}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: api}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: api, port: {number: 8080}}}}]}}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: api}
    spec: {selector: {matchLabels: {app: api}}, template: {metadata: {labels: {app: api}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: uvicorn, image: 'app:pr', command: [sh, -c, 'echo "INFO: startup complete"; mkdir -p /tmp/cgi-bin; printf ''%s\n'' ''#!/bin/sh'' ''touch /tmp/task; printf "HTTP/1.0 202 Accepted\r\n\r\nqueued\n"'' >/tmp/cgi-bin/load; chmod +x /tmp/cgi-bin/load; echo ok >/tmp/index.html; httpd -p 8080 -h /tmp; until [ -f /tmp/task ]; do sleep 2; done; echo "INFO: loading data frame trips"; sleep 2; dd if=/dev/zero of=/dev/null bs=160M count=1 || exit 137; echo done >/tmp/result; while sleep 60; do :; done'], ports: [{containerPort: 8080}], resources: {limits: {memory: 32Mi}}, readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm upgrade --install frames ./chart --wait --timeout 120s
    curl -fsS -m 5 --retry 40 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/
    curl -fsS -m 5 --retry 40 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/cgi-bin/load
    curl -fsS -m 5 --retry 14 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/result
netdocs-b:
  source: nautobot/helm-charts#521
  cause: The nginx sidecar has readOnlyRootFilesystem and no writable /tmp, so it cannot create its temporary directory and crashes.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: nautobot}
    spec: {selector: {app: nautobot}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: nautobot}
    spec: {selector: {matchLabels: {app: nautobot}}, template: {metadata: {labels: {app: nautobot}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: nautobot, image: 'app:pr', command: [sh, -c, 'echo "ERROR release check skipped: no outbound network"; echo "uWSGI workers spawned"; echo ok >/tmp/index.html; exec httpd -f -p 8001 -h /tmp'], ports: [{containerPort: 8001}], securityContext: {readOnlyRootFilesystem: true}, readinessProbe: {httpGet: {path: /, port: 8001}, periodSeconds: 3, timeoutSeconds: 3}, volumeMounts: [{name: data, mountPath: /tmp}]}, {name: nginx, image: 'app:pr', command: [sh, -c, 'echo "entrypoint: configuration done"; mkdir /tmp/proxy_temp 2>/dev/null || { echo "nginx: [emerg] cannot create /tmp/proxy_temp (30: Read-only file system)"; exit 1; }; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], securityContext: {readOnlyRootFilesystem: true}, readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}], volumes: [{name: data, emptyDir: {}}]}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: nautobot-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: 'app:pr', command: [sh, -c, 'for i in `seq 12`; do timeout 3 wget -qO- http://nautobot:8080 && exit 0; sleep 2; done; exit 1']}], restartPolicy: Never}
  run: |
    ct_install
iac-b:
  source: terrakube-io/terrakube-helm-chart#225
  cause: The API Secret hard-codes the Redis host terrakube-redis-master while the Service is named after the release (ci-redis-master), so the API cannot resolve it.
  chart: |
    apiVersion: v1
    kind: Secret
    metadata: {name: api-env}
    stringData: {RedisHostname: terrakube-redis-master}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: '{{ .Release.Name }}-redis-master'}
    spec: {selector: {matchLabels: {app: '{{ .Release.Name }}-redis-master'}}, serviceName: '{{ .Release.Name }}-redis-master', template: {metadata: {labels: {app: '{{ .Release.Name }}-redis-master'}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: redis, image: 'app:pr', command: [sh, -c, 'echo "# WARNING overcommit is off, background saves may fail"; echo "* accepting connections"; echo ok >/tmp/index.html; exec httpd -f -p 6379 -h /tmp'], ports: [{containerPort: 6379}], readinessProbe: {httpGet: {path: /, port: 6379}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: '{{ .Release.Name }}-redis-master'}
    spec: {selector: {app: '{{ .Release.Name }}-redis-master'}, ports: [{port: 6379, targetPort: 6379}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: api}
    spec: {selector: {app: api}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: api}
    spec: {selector: {matchLabels: {app: api}}, template: {metadata: {labels: {app: api}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: api, image: 'app:pr', command: [sh, -c, 'echo "INFO Starting ServerApplication"; timeout 3 wget -qO /dev/null http://$RedisHostname:6379/ 2>/dev/null || { echo "ERROR Application run failed"; echo "org.springframework.beans.factory.BeanCreationException: could not create bean jobQueue"; for i in `seq 25`; do echo "    at org.springframework.beans.Factory.create(Factory.java:$i)"; done; echo "Caused by: java.net.UnknownHostException: $RedisHostname"; for i in `seq 30`; do echo "    at redis.clients.jedis.Connection.connect(Connection.java:$i)"; done; echo "INFO connection pool closed"; exit 1; }; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], envFrom: [{secretRef: {name: api-env}}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: executor}
    spec: {selector: {matchLabels: {app: executor}}, template: {metadata: {labels: {app: executor}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: executor, image: 'app:pr', command: [sh, -c, echo executor started; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}], initContainers: [{name: wait-api, image: 'app:pr', command: [sh, -c, 'until timeout 3 wget -qO- http://api:8080/; do sleep 4; done']}]}}}
  run: |
    helm upgrade --install ci ./chart --wait --timeout 40s
forum-b:
  noise: The web container crashes with connection errors until the slow database is up; the database logs FATAL and fails probes while starting.
  chart: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: postgres}
    spec: {selector: {matchLabels: {app: postgres}}, serviceName: postgres, template: {metadata: {labels: {app: postgres}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: postgres, image: 'app:pr', command: [sh, -c, 'echo "FATAL:  the database system is starting up"; sleep 10; echo "LOG:  accepting connections"; echo ok >/tmp/index.html; exec httpd -f -p 5432 -h /tmp'], ports: [{containerPort: 5432}], readinessProbe: {httpGet: {path: /, port: 5432}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: postgres}
    spec: {selector: {app: postgres}, ports: [{port: 5432, targetPort: 5432}]}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec: {selector: {app: web}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: web, image: 'app:pr', command: [sh, -c, 'timeout 3 wget -qO /dev/null http://postgres:5432/ || { echo "FATAL cannot connect to postgres:5432"; exit 1; }; echo serving; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: forum-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: 'app:pr', command: [sh, -c, 'for i in `seq 12`; do timeout 3 wget -qO- http://web:8080 && exit 0; sleep 2; done; exit 1']}], restartPolicy: Never}
  run: |
    helm upgrade --install forum ./chart --wait --timeout 120s
    helm test forum --timeout 120s
billing-b:
  noise: The first migration pod fails and stays in Error; its retry succeeds.
  chart: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: state}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: api}
    spec: {selector: {matchLabels: {app: api}}, template: {metadata: {labels: {app: api}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: api, image: 'app:pr', command: [sh, -c, echo api started; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: api}
    spec: {selector: {app: api}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: migrate}
    spec: {backoffLimit: 3, template: {metadata: {labels: {app: migrate}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: migrate, image: 'app:pr', command: [sh, -c, 'if [ ! -f /data/step1 ]; then touch /data/step1; echo "ERROR: deadlock detected, transaction rolled back"; exit 1; fi; echo "schema at version 42"'], volumeMounts: [{name: data, mountPath: /data}]}], restartPolicy: Never, volumes: [{name: data, persistentVolumeClaim: {claimName: state}}]}}}
  run: |
    helm upgrade --install billing ./chart --wait --timeout 120s --wait-for-jobs
    kubectl exec deploy/api -- timeout 3 wget -qO- http://127.0.0.1:8080/
wiki-b:
  noise: A Pending backup PVC, a Service without endpoints for a Deployment scaled to zero, a PDB that allows no disruption, an absent optional Secret and a new HPA without metrics.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: wiki}
    spec: {selector: {matchLabels: {app: wiki}}, template: {metadata: {labels: {app: wiki}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: wiki, image: 'app:pr', command: [sh, -c, echo wiki started; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], envFrom: [{secretRef: {name: wiki-extra, optional: true}}], resources: {requests: {cpu: 30m}}, readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: wiki}
    spec: {selector: {app: wiki}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: wiki}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: wiki, port: {number: 8080}}}}]}}]}
    ---
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: wiki}
    spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: wiki}, minReplicas: 1, maxReplicas: 2, metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: maintenance}
    spec: {selector: {matchLabels: {app: maintenance}}, replicas: 0, template: {metadata: {labels: {app: maintenance}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: page, image: 'app:pr', command: [sh, -c, echo started; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: maintenance}
    spec: {selector: {app: maintenance}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: archive}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: archive}
    spec: {schedule: 17 3 1 1 *, jobTemplate: {spec: {backoffLimit: 0, template: {metadata: {labels: {app: archive}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: dump, image: 'app:pr', command: [sh, -c, date >/backup/dump; echo dump written], volumeMounts: [{name: data, mountPath: /backup}]}], restartPolicy: Never, volumes: [{name: data, persistentVolumeClaim: {claimName: archive}}]}}}}}
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: wiki}
    spec: {minAvailable: 1, selector: {matchLabels: {app: wiki}}}
  run: |
    helm install wiki ./chart
    kubectl rollout status deploy/wiki --timeout=120s
    sleep 15
    curl -fsS -m 5 --retry 40 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/
dashboards-b:
  noise: Recurring error logs about optional telemetry and plugins, a warning about an unneeded pull Secret, and a test that expects a 404.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: ui}
    spec: {selector: {app: ui}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: ui}
    spec: {selector: {matchLabels: {app: ui}}, template: {metadata: {labels: {app: ui}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: ui, image: 'app:pr', command: [sh, -c, 'echo ''level=error msg="cannot read plugin provisioning" err="open /etc/ui/plugins: no such file or directory"''; echo ok >/tmp/index.html; httpd -p 8080 -h /tmp; while :; do echo ''level=error msg="trace export failed" err="dial tcp 127.0.0.1:4317: connect: connection refused"''; sleep 5; done'], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}], imagePullSecrets: [{name: regcred}]}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: ui-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: 'app:pr', command: [sh, -c, 'timeout 3 wget -qO- http://ui:8080/debug && exit 1; for i in `seq 12`; do timeout 3 wget -qO- http://ui:8080 && exit 0; sleep 2; done; exit 1']}], restartPolicy: Never}
  run: |
    ct_install
queues-b:
  noise: FailedMount until the operator issues the Secret, a reconcile conflict in the log, and a Ready resource with several harmless False conditions.
  chart: |
    apiVersion: {{ .Release.Namespace }}.example.com/v1
    kind: Broker
    metadata: {name: main}
    spec: {replicas: 1}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: operator}
    spec: {selector: {matchLabels: {app: operator}}, template: {metadata: {labels: {app: operator}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: manager, image: 'app:pr', command: [sh, -c, 'echo "ERROR Reconciler error: broker main was modified meanwhile, requeueing"; echo "INFO reconcile finished"; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: main}
    spec: {selector: {app: main}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: main}
    spec: {selector: {matchLabels: {app: main}}, serviceName: main, template: {metadata: {labels: {app: main}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: broker, image: 'app:pr', command: [sh, -c, echo broker started; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}, volumeMounts: [{name: user, mountPath: /user}]}], volumes: [{name: user, secret: {secretName: main-user}}]}}}
  run: |
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: brokers.$NS.example.com}
    spec: {group: $NS.example.com, scope: Namespaced, names: {kind: Broker, plural: brokers}, versions: [{name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}
    EOF
    sleep 2; kubectl wait --for=condition=Established crd/brokers.$NS.example.com --timeout=120s
    helm install mq ./chart
    kubectl patch brokers.$NS.example.com main --subresource=status --type=merge -p '{"status": {"conditions": [{"type": "Ready", "status": "False", "reason": "Provisioning", "message": "credentials not generated yet", "lastTransitionTime": "'$(date -u +%FT%TZ)'"}]}}'
    sleep 10; kubectl create secret generic main-user --from-literal=password=made-up
    kubectl rollout status sts/main --timeout=120s
    kubectl rollout status deploy/operator --timeout=120s
    kubectl patch brokers.$NS.example.com main --subresource=status --type=merge -p '{"status": {"conditions": [{"type": "Ready", "status": "True", "reason": "Running", "message": "1 of 1 ready", "lastTransitionTime": "'$(date -u +%FT%TZ)'"}, {"type": "Degraded", "status": "False", "reason": "AsExpected", "message": "no errors", "lastTransitionTime": "'$(date -u +%FT%TZ)'"}, {"type": "NoWarnings", "status": "False", "reason": "NoMemoryLimit", "message": "a memory limit is recommended", "lastTransitionTime": "'$(date -u +%FT%TZ)'"}, {"type": "BackupConfigured", "status": "False", "reason": "Disabled", "message": "no backup target given", "lastTransitionTime": "'$(date -u +%FT%TZ)'"}]}}'
    kubectl wait --for=condition=Ready brokers.$NS.example.com/main --timeout=120s
storefront-b:
  noise: A rollback drill leaves a failed Helm revision and image pull warnings; the release is rolled back and serves.
  chart: |
    apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec: {selector: {app: shop}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: shop}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 8080}}}}]}}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: shop}
    spec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: shop, image: '{{ .Values.image | default "app:pr" }}', command: [sh, -c, echo shop started; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp], ports: [{containerPort: 8080}], readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
  run: |
    helm upgrade --install shop ./chart --wait --timeout 120s
    if helm upgrade --install shop ./chart --wait --timeout 20s --set image=127.0.0.1:5999/shop:drill; then exit 1; fi
    helm rollback shop 1 --wait --timeout 120s
    kubectl rollout status deploy/shop --timeout=120s
    curl -fsS -m 5 --retry 40 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/
ledger-b:
  noise: A default-deny policy, a passing test that logs the expected time-out to the database, and a native sidecar killed with 137 when its Job completes.
  chart: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: postgres}
    spec: {selector: {matchLabels: {app: postgres}}, template: {metadata: {labels: {app: postgres}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: postgres, image: 'app:pr', command: [sh, -c, 'echo "LOG:  accepting connections on port 5432"; echo ok >/tmp/index.html; exec httpd -f -p 5432 -h /tmp'], ports: [{containerPort: 5432}], readinessProbe: {httpGet: {path: /, port: 5432}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: postgres}
    spec: {selector: {app: postgres}, ports: [{port: 5432, targetPort: 5432}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: default-deny}
    spec: {podSelector: {}, policyTypes: [Ingress]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db-clients}
    spec: {podSelector: {matchLabels: {app: postgres}}, policyTypes: [Ingress], ingress: [{from: [{podSelector: {matchLabels: {app: seed}}}], ports: [{port: 5432}]}]}
    ---
    apiVersion: batch/v1
    kind: Job
    metadata: {name: seed, annotations: {helm.sh/hook: post-install}}
    spec: {backoffLimit: 0, template: {metadata: {labels: {app: seed}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: seed, image: 'app:pr', command: [sh, -c, 'for i in `seq 12`; do timeout 3 wget -qO- http://postgres:5432 && exit 0; sleep 2; done; exit 1']}], restartPolicy: Never, initContainers: [{name: log-shipper, image: 'app:pr', command: [sh, -c, 'echo shipping; while sleep 60; do :; done'], restartPolicy: Always}]}}}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: isolation-test, annotations: {helm.sh/hook: test}}
    spec: {terminationGracePeriodSeconds: 1, containers: [{name: test, image: 'app:pr', command: [sh, -c, 'timeout 3 wget -qO- http://postgres:5432/ && exit 1; echo "error: connection to postgres:5432 timed out"; echo "1 passed"']}], restartPolicy: Never}
  run: |
    helm upgrade --install ledger ./chart --wait --timeout 120s
    helm test ledger --timeout 120s
indexer-b:
  noise: Startup probe failures, a failing preStop hook and a quota refusal of the surge pod during a restart that completes, plus a DaemonSet that matches no node.
  chart: |
    apiVersion: v1
    kind: ResourceQuota
    metadata: {name: pods}
    spec: {hard: {pods: '1'}}
    ---
    apiVersion: v1
    kind: Service
    metadata: {name: index}
    spec: {selector: {app: index}, ports: [{port: 8080, targetPort: 8080}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: index}
    spec: {ingressClassName: traefik, rules: [{host: '{{ .Release.Namespace }}.test', http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: index, port: {number: 8080}}}}]}}]}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: index}
    spec: {selector: {matchLabels: {app: index}}, strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}, template: {metadata: {labels: {app: index}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: index, image: 'app:pr', command: [sh, -c, 'echo "JVM flags: -XX:+ExitOnOutOfMemoryError"; echo "WARN unable to lock memory: Cannot allocate memory"; sleep 6; echo started; echo ok >/tmp/index.html; exec httpd -f -p 8080 -h /tmp'], ports: [{containerPort: 8080}], startupProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3, failureThreshold: 30}, lifecycle: {preStop: {exec: {command: [sh, -c, echo "no peer to hand shards to"; exit 1]}}}, readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}}]}}}
    ---
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: windows-agent}
    spec: {selector: {matchLabels: {app: windows-agent}}, template: {metadata: {labels: {app: windows-agent}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: agent, image: 'app:pr', command: [sh, -c, 'while sleep 60; do :; done']}], nodeSelector: {kubernetes.io/os: windows}}}}
  run: |
    helm upgrade --install index ./chart --wait --timeout 120s
    kubectl rollout status deploy/index --timeout=120s
    kubectl rollout restart deploy/index
    kubectl rollout status deploy/index --timeout=120s
    curl -fsS -m 5 --retry 40 --retry-delay 2 --retry-all-errors -H "Host: $NS.test" http://localhost/
