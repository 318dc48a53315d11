# Set the values in this file, and run: kubectl apply -k deploy --namespace NAMESPACE
# docs/reference/kubernetes.md explains the resources.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - state.yaml
  - watch.yaml
images:
  # The image that you have built with bin/build-image.
  - name: logdiff
    newName: registry.example.com/logdiff
    newTag: 1.0.0
configMapGenerator:
  - name: logdiff
    literals:
      - BOOTSTRAP_SERVER=my-cluster-kafka-bootstrap:9092
      # How many bytes of replicas one comparison may fetch.
      - BUDGET=200G
      # When the daily comparison begins, in UTC.
      - COMPARE_AT=01:00
      # The label "run" of all metrics. Give each Kafka cluster its own.
      - RUN_NAME=my-cluster
