# Changes every value of the chart, for tools/scripts/test-chart.sh.
image: {repository: images.example/scrip, tag: v9.0.0, pullSecrets: [pull]}
voters: 5
extraArgs: [--defaults=2027-01]
storage: {size: 200Gi, className: fast}
resources:
  requests: {cpu: "4", memory: 8Gi}
  limits: {memory: 8Gi}
pod:
  metadata:
    annotations: {owner: checkout}
    labels: {tier: sales}
  spec:
    nodeSelector: {pool: databases}
    tolerations: [{key: dedicated, operator: Exists}]
    priorityClassName: checkout
    serviceAccountName: backups
    securityContext: {fsGroup: 2000}
backup: {to: "s3://backups/shop", keep: 720h, secret: bucket}
archive: {to: "s3://archive/shop", cache: 100GiB}
autoscaling: {minReplicas: 2, maxReplicas: 9, cpuUtilization: 50, archiveCache: 4GiB, storageSize: 40Gi}
prometheus: {namespace: metrics, podMonitor: true, rules: true, labels: {team: checkout}}
