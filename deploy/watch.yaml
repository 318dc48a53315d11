# tools/render-manifests writes this file from templates/watch.yaml.
# logdiff watch: it observes every minute, compares every day, and serves its metrics on port 9404.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: logdiff
  labels:
    app.kubernetes.io/name: logdiff
    app.kubernetes.io/component: watch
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
        app.kubernetes.io/component: watch
        app.kubernetes.io/name: logdiff
      annotations:
        prometheus.io/port: "9404"
        prometheus.io/scrape: "true"
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        fsGroup: 10001
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: logdiff
          image: "logdiff:1.0.0"
          imagePullPolicy: IfNotPresent
          args:
            - watch
            - "--bootstrap-server=$(BOOTSTRAP_SERVER)"
            - --command-config=/etc/logdiff/client.properties
            - --state=/state/cluster.state
            - "--budget=$(BUDGET)"
            - "--compare-at=$(COMPARE_AT)"
            - "--run-name=$(RUN_NAME)"
            - --listen=0.0.0.0:9404
          # The status page puts these names into its kubectl commands.
          env:
            - {name: LOGDIFF_POD_NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: LOGDIFF_POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          envFrom:
            - configMapRef:
                name: logdiff
          ports:
            - {name: metrics, containerPort: 9404}
          # The health check fails only if the observations hang, never because of the cluster.
          startupProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 30
            timeoutSeconds: 10
          # The comparisons are further processes in this container.
          resources:
            limits:
              memory: 3Gi
            requests:
              cpu: 100m
              memory: 512Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          # Without subPath, a renewed Secret reaches the running pod.
          volumeMounts:
            - {name: state, mountPath: /state}
            - {name: scratch, mountPath: /tmp}
            - {name: client, mountPath: /etc/logdiff, readOnly: true}
      volumes:
        - name: state
          persistentVolumeClaim: {claimName: "logdiff-state"}
        - name: client
          secret: {secretName: "logdiff-client"}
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
