# Every night: compare the partitions that need it most, up to the budget.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: logdiff-compare
spec:
  schedule: "0 1 * * *"
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 14400
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      # A run that hangs must not prevent the next night's run.
      activeDeadlineSeconds: 82800
      # A pod that was killed is started again, and continues from the state file.
      backoffLimit: 2
      podFailurePolicy:
        rules:
          # logdiff exits with 2 when it is evicted, so this rule has to be the first.
          - action: Count
            onPodConditions:
              - type: DisruptionTarget
          # These are logdiff's answers: an error was found (1), the run could not be done (2), or
          # the verdict is undetermined (3). Another run would only spend the budget again.
          - action: FailJob
            onExitCodes:
              containerName: logdiff
              operator: In
              values: [1, 2, 3]
      template:
        metadata:
          labels:
            app.kubernetes.io/name: logdiff
            app.kubernetes.io/component: compare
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
                - --bootstrap-server=$(BOOTSTRAP_SERVER)
                - --command-config=/etc/logdiff/client.properties
                - --state=/state/cluster.state
                - --budget=$(BUDGET)
                - --metrics=/state/compare.prom
              envFrom:
                - configMapRef: {name: logdiff}
              resources:
                requests: {cpu: 1, memory: 2Gi}
                limits: {memory: 2Gi}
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
