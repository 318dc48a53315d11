# Every minute: record the ISRs, and warn before a broker that is out of them misses a tombstone.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: logdiff-risk
spec:
  schedule: "* * * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 50
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      activeDeadlineSeconds: 300
      # No exit status makes Kubernetes repeat a run. The next run starts within a minute.
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/name: logdiff
            app.kubernetes.io/component: risk
        spec:
          restartPolicy: Never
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
            - name: logdiff
              image: logdiff
              args:
                - risk
                - --bootstrap-server=$(BOOTSTRAP_SERVER)
                - --command-config=/etc/logdiff/client.properties
                - --state=/state/cluster.state
                - --metadata-only
                - --metrics=/state/risk.prom
              envFrom:
                - configMapRef: {name: logdiff}
              resources:
                requests: {cpu: 250m, memory: 1Gi}
                limits: {memory: 1Gi}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
              volumeMounts:
                - {name: state, mountPath: /state}
                - {name: scratch, mountPath: /tmp}
                - {name: client, mountPath: /etc/logdiff, readOnly: true}
          volumes:
            - name: state
              persistentVolumeClaim: {claimName: logdiff-state}
            - name: client
              secret: {secretName: logdiff-client}
            - name: scratch
              emptyDir: {sizeLimit: 256Mi}
