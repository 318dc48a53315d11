# One release watches one Kafka cluster. docs/reference/kubernetes.md has examples.

# The Kafka cluster's name in alerts and on the dashboard (the label "run"). Default: the release's name.
clusterName: ""

image:
  # Required. The chart of a release has the repository of that release's image.
  repository: ""
  # Default: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
imagePullSecrets: []

kafka:
  # Required, as in my-cluster-kafka-bootstrap:9093.
  bootstrapServer: ""
  # Turns TLS on. A Secret with the key ca.crt, such as Strimzi's my-cluster-cluster-ca-cert.
  # Each further key ca*.crt is trusted too.
  caSecret: ""
  # The Secret of a Strimzi KafkaUser, which has the user's name.
  userSecret: ""
  # As spec.authentication.type of the KafkaUser: tls or scram-sha-512.
  authentication: tls
  # Further settings of the client. They are stored in a ConfigMap, so give no password here.
  properties: {}
  # Instead of the four values above: a Secret with the key client.properties, and with the files
  # that those settings name. The pod sees them in /etc/logdiff.
  propertiesSecret: ""

# How many bytes of replicas one comparison may fetch: a whole number with K, M, G or T. 200G and 200Gi are the same.
budget: 200G
# When the daily comparison begins, in UTC.
compareAt: "01:00"
# Where people reach the status page. The alerts link to it.
externalUrl: ""
# Fingerprints of muted findings, as in "2df81bbd3c2c4a8ba42d37fe until 2027-01-31".
known: []
# Further options of logdiff watch, as in --exclude-topic=cache-*.
extraArgs: []

# watch and its comparisons divide the memory limit among themselves. The requests cover watch and
# a small comparison. Request the whole limit if the pod must not be evicted during a large one.
resources:
  requests:
    cpu: 100m
    memory: 512Mi
  limits:
    memory: 3Gi

# The state file and the last reports. helm uninstall keeps this volume.
state:
  size: 1Gi
  storageClass: ""
  existingClaim: ""
# For fetched replicas: twice the scratch space that logdiff --estimate prints.
scratch:
  size: 50Gi
  storageClass: ""

# A pod with logdiff-repair and Kafka's tools, for the repair script and the commands of the status page. It runs
# only after you have started it, and shares the values resources, env, extraVolumes and the like with watch.
repair:
  # Turns it on. An image with glibc, bash and Kafka's tools in /opt/kafka/bin, such as that of Strimzi's
  # brokers. logdiff brings its own Java. An image without glibc needs Java 25 or later.
  image: ""
  # 1 starts the pod, and 0 stops it. If the status page's kubectl scale has started the pod, only kubectl scale stops it.
  replicas: 0
  # As kafka.userSecret or kafka.propertiesSecret, for a user who may change the topics.
  userSecret: ""
  propertiesSecret: ""
  # For the backup and the new comparison: three times the size of all replicas of the repaired
  # partitions. The volume has the class state.storageClass, and stays until you delete its claim.
  size: 50Gi

# A Service in front of the status page, which has neither TLS nor a login.
service:
  enabled: true

# For the Prometheus Operator. Give the labels by which your Prometheus selects these resources.
podMonitor:
  enabled: false
  labels: {}
# The rules cover all Kafka clusters of one Prometheus, so enable them in one release only.
prometheusRule:
  enabled: false
  labels: {}
  # Added to each alert, for Alertmanager's routes.
  alertLabels: {}
  # Fires the critical alert LogdiffTestAlert for this cluster, to try the way to your phone.
  testAlert: false
# Where your team reads the folder docs. Each runbook_url begins with it.
docsUrl: ""

# A ConfigMap with the dashboard, for Grafana's sidecar. It also covers all Kafka clusters.
dashboard:
  enabled: false
  labels:
    grafana_dashboard: "1"

# On OpenShift, set the three ids to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  seccompProfile:
    type: RuntimeDefault
podLabels: {}
podAnnotations: {}
serviceAccountName: ""
env: []
envFrom: []
# For example, to copy the jars of a login plug-in into one of the extraVolumes.
initContainers: []
extraVolumes: []
extraVolumeMounts: []
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
