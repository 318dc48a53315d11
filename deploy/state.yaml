# tools/render-manifests writes this file from templates/state.yaml.
# The state file, and the last reports beside it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: logdiff-state
  annotations:
    # Only the state file knows of a loss that has spread to all replicas.
    helm.sh/resource-policy: keep
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
