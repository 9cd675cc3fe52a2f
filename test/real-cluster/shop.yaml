# An application with data in a Secret and on a volume of the default StorageClass. bench/life creates the Secret.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: shop }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 100Mi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  strategy: { type: Recreate }
  selector: { matchLabels: { app: shop } }
  template:
    metadata: { labels: { app: shop } }
    spec:
      # The volume is on an agent, so that it outlives the servers.
      nodeSelector: { node-role.kubernetes.io/worker: 'true' }
      terminationGracePeriodSeconds: 1
      containers:
        - name: shop
          # The default storage needs this image too.
          image: rancher/mirrored-library-busybox:1.37.0
          command: [sleep, '86400']
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: secret, mountPath: /secret }
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: shop }
        - name: secret
          secret: { secretName: shop }
