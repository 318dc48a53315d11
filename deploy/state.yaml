# The state file and the metrics files. Both CronJobs and the metrics exporter mount this volume.
# Their pods run on one node, so ReadWriteOnce is enough.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: logdiff-state
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
