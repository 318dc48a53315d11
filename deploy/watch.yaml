# logdiff watch: it observes every minute, compares every day, and serves its metrics on port 9404.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: logdiff
spec:
  # One process owns the state volume, so the old pod must end before the new one starts.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: logdiff
      app.kubernetes.io/component: watch
  template:
    metadata:
      labels:
        app.kubernetes.io/name: logdiff
        app.kubernetes.io/component: watch
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9404"
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: logdiff
          image: logdiff
          args:
            - watch
            - --bootstrap-server=$(BOOTSTRAP_SERVER)
            - --command-config=/etc/logdiff/client.properties
            - --state=/state/cluster.state
            - --budget=$(BUDGET)
            - --compare-at=$(COMPARE_AT)
            - --run-name=$(RUN_NAME)
            - --listen=0.0.0.0:9404
          envFrom:
            - configMapRef: {name: logdiff}
          ports:
            - {name: metrics, containerPort: 9404}
          # The health check fails only if the observations hang, never because of the cluster.
          startupProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 30
            timeoutSeconds: 10
          # The comparisons are further processes in this container.
          resources:
            requests: {cpu: 250m, memory: 3Gi}
            limits: {memory: 3Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: state, mountPath: /state}
            - {name: scratch, mountPath: /tmp}
            # Without subPath, a renewed Secret reaches the running pod.
            - {name: client, mountPath: /etc/logdiff, readOnly: true}
      volumes:
        - name: state
          persistentVolumeClaim: {claimName: logdiff-state}
        - name: client
          secret: {secretName: logdiff-client}
        # logdiff goes by the free space of the file system. An emptyDir would show the free
        # space of the node, whatever its sizeLimit is, so the scratch space is a volume.
        - name: scratch
          ephemeral:
            volumeClaimTemplate:
              spec:
                accessModes: [ReadWriteOnce]
                resources:
                  requests:
                    storage: 50Gi
