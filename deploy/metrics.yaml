# The CronJobs' pods end before Prometheus could scrape them. This exporter serves the metrics files
# that they leave on the state volume.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: logdiff-metrics
spec:
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: logdiff
      app.kubernetes.io/component: metrics
  template:
    metadata:
      labels:
        app.kubernetes.io/name: logdiff
        app.kubernetes.io/component: metrics
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9100"
    spec:
      automountServiceAccountToken: false
      # All pods that mount the state volume run on the node that the first of them was given.
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: logdiff
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: exporter
          image: quay.io/prometheus/node-exporter:v1.5.0
          args:
            - --collector.disable-defaults
            - --collector.textfile
            - --collector.textfile.directory=/state
            - --web.disable-exporter-metrics
          ports:
            - name: metrics
              containerPort: 9100
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {memory: 128Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: state, mountPath: /state, readOnly: true}
      volumes:
        - name: state
          persistentVolumeClaim: {claimName: logdiff-state}
