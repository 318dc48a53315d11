# The state file, and the last reports beside it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: logdiff-state
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
