# Objects are named after the release, written as NAME below.

image:
  repository: registry.example/scrip
  # Defaults to the chart's appVersion. Never reuse a tag, or a restart could upgrade a node.
  tag: ""
  # Names of secrets with registry credentials.
  pullSecrets: []

# Three or five. Run `scrip cluster remove` before you lower it.
voters: 3

# Further flags of `scrip serve`, such as --currency=EUR.
extraArgs: []

# The volume of each voter. Kubernetes rejects later changes; see "Grow a volume" in the manual.
storage:
  size: 50Gi
  # Defaults to the cluster's default class.
  className: ""

# For every node, since each holds all live data. The chart calculates the request for ephemeral storage.
resources:
  requests: {cpu: "2", memory: 4Gi}
  limits: {memory: 4Gi}

# Merged into the pod template of every node: maps are merged, and lists are replaced. The labels app
# and vote, containers and volumes are the chart's own, and cannot be set.
pod:
  # Annotations and labels.
  metadata: {}
  # For example nodeSelector, tolerations, priorityClassName and serviceAccountName.
  spec: {}

backup:
  # Required: an s3:// URL, "secret" to read SCRIP_BACKUP_TO from the secret, or "none" for no backup.
  to: ""
  # The retention period, such as 720h. Defaults to one week.
  keep: ""
  # A secret with environment variables, such as AWS_ACCESS_KEY_ID. Defaults to NAME-backup.
  secret: ""

# Bounds the archive on the voters' volumes. It needs a backup, and uses its credentials.
archive:
  # An s3:// URL, outside the backup. Without it, each voter keeps the whole archive.
  to: ""
  # The size of the archive on each volume, such as 20GiB. Defaults to 32GiB, and must be below storage.size.
  cache: ""

# Non-voting nodes, named NAME-peak-N. Each needs a certificate.
autoscaling:
  enabled: true
  minReplicas: 1
  maxReplicas: 6
  cpuUtilization: 60
  # A size such as 4GiB makes these nodes read older orders from the voters, instead of copying them.
  archiveCache: ""
  # Their volume, such as 20Gi. Defaults to storage.size. A smaller one needs a cache that fits.
  storageSize: ""

prometheus:
  # The only namespace that can reach the ops port.
  namespace: monitoring
  # These two need the Prometheus Operator. The rules cover every node in the job "scrip", so enable
  # them in one release per Prometheus.
  podMonitor: false
  rules: false
  # The labels by which your Prometheus selects those objects.
  labels: {}
