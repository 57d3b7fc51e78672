# Three nodes of Scrip, each on another machine, and more for busy hours, which come and go by themselves.
# docs/operations/install.md says what to make before: the image, and the secrets scrip-nodes (certificates),
# scrip-key (the first access key) and scrip-backup (the backup destination).
apiVersion: v1
kind: Service
metadata:
  name: scrip # the API, on any node that is ready
  labels: {app: scrip}
spec:
  selector: {app: scrip}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: v1
kind: Service
metadata:
  name: scrip-nodes # names for single nodes, which find each other by them before they are ready
  labels: {app: scrip}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: scrip}
  ports:
    - {name: cluster, port: 8082, targetPort: cluster}
    - {name: ops, port: 8081, targetPort: ops}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: scrip
spec:
  maxUnavailable: 1 # two of three have to reach each other
  selector:
    matchLabels: {app: scrip}
    matchExpressions: [{key: vote, operator: DoesNotExist}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: scrip
spec:
  podSelector:
    matchLabels: {app: scrip}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}]
    - ports: [{port: cluster}]
      from: [{podSelector: {matchLabels: {app: scrip}}}]
    # Whoever has the token of the operators' port can do everything. Prometheus needs none, and has to reach it.
    - ports: [{port: ops}]
      from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: scrip
  labels: {app: scrip}
spec:
  serviceName: scrip-nodes
  replicas: 3
  podManagementPolicy: Parallel # a new cluster begins when all nodes of the list are there
  # A rolling update ignores the disruption budget and can stop a voter while another is unready.
  # Restart voters as docs/operations/upgrades.md describes.
  # null clears the default of an existing set. Server-side apply needs the patch in docs/operations/install.md.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  selector:
    matchLabels: {app: scrip}
  template:
    metadata:
      labels: {app: scrip}
    spec:
      terminationGracePeriodSeconds: 60 # --stop-after, then --shutdown-timeout, then the end of a backup
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: scrip}
                matchExpressions: [{key: vote, operator: DoesNotExist}]
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: scrip}
            matchExpressions: [{key: vote, operator: DoesNotExist}]
      containers:
        - name: scrip
          image: registry.example/scrip:v1.5.0
          args:
            - serve
            - --data=/data/scrip
            - --http-addr=0.0.0.0:8080
            - --ops-addr=0.0.0.0:8081
            - --ops-token=auto # or certificates, too: --ops-cert, --ops-key, --ops-client-ca, and scheme HTTPS for both probes
            # Requests go on to arrive for some seconds: Kubernetes tells the pod and the network of the end at the
            # same time.
            - --stop-after=5s
            - --node-id=$(POD_NAME)
            - --cluster-addr=0.0.0.0:8082
            - --cluster-advertise=$(POD_NAME).scrip-nodes:8082
            - --join=scrip-0.scrip-nodes:8082,scrip-1.scrip-nodes:8082,scrip-2.scrip-nodes:8082
            - --cluster-ca=/certificates/ca.crt
            - --cluster-cert=/certificates/$(POD_NAME).crt
            - --cluster-key=/certificates/$(POD_NAME).key
          envFrom: # SCRIP_BACKUP_TO and its credentials. Without this secret there is no backup.
            - secretRef: {name: scrip-backup, optional: true}
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: SCRIP_APP_ID
              valueFrom: {secretKeyRef: {name: scrip-key, key: app-id}}
            - name: SCRIP_APP_TOKEN
              valueFrom: {secretKeyRef: {name: scrip-key, key: app-token}}
          ports:
            - {name: http, containerPort: 8080}
            - {name: ops, containerPort: 8081}
            - {name: cluster, containerPort: 8082}
          # A node that starts, waits for others or catches up is live and not ready: it is never
          # restarted for that, and gets no requests until it has caught up.
          livenessProbe:
            httpGet: {path: /livez, port: ops}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: ops}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources:
            requests: {cpu: "2", memory: 4Gi, ephemeral-storage: 2Gi}
            limits: {memory: 4Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: certificates, mountPath: /certificates, readOnly: true}
      volumes:
        - name: tmp
          emptyDir: {sizeLimit: 2Gi} # an import from standard input, and its rejected rows
        - name: certificates
          secret: {secretName: scrip-nodes, defaultMode: 288} # 0440
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 50Gi} # immutable: see "Grow a volume" in docs/operations/capacity.md
---
# Nodes without a vote. They take requests as the others do, need no disk that lasts, and may stop at any moment. To have
# none, delete this set and its autoscaler.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: scrip-peak
  labels: {app: scrip, vote: "no"}
spec:
  serviceName: scrip-nodes
  # No replicas: kubectl apply would override the autoscaler.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: scrip, vote: "no"}
  template:
    metadata:
      labels: {app: scrip, vote: "no"}
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: scrip}
      containers:
        - name: scrip
          image: registry.example/scrip:v1.5.0
          args:
            - serve
            - --no-vote
            - --data=/data/scrip
            - --http-addr=0.0.0.0:8080
            - --ops-addr=0.0.0.0:8081
            - --ops-token=auto
            - --stop-after=5s
            - --node-id=$(POD_NAME)
            - --cluster-addr=0.0.0.0:8082
            - --cluster-advertise=$(POD_NAME).scrip-nodes:8082
            - --join=scrip-0.scrip-nodes:8082,scrip-1.scrip-nodes:8082,scrip-2.scrip-nodes:8082
            - --cluster-ca=/certificates/ca.crt
            - --cluster-cert=/certificates/$(POD_NAME).crt
            - --cluster-key=/certificates/$(POD_NAME).key
          envFrom: # SCRIP_BACKUP_TO and its credentials. Without this secret there is no backup.
            - secretRef: {name: scrip-backup, optional: true}
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          ports:
            - {name: http, containerPort: 8080}
            - {name: ops, containerPort: 8081}
            - {name: cluster, containerPort: 8082}
          livenessProbe:
            httpGet: {path: /livez, port: ops}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          resources: # as the others: it holds the same
            requests: {cpu: "2", memory: 4Gi, ephemeral-storage: 52Gi}
            limits: {memory: 4Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: certificates, mountPath: /certificates, readOnly: true}
      volumes:
        - name: data
          emptyDir: {sizeLimit: 50Gi}
        - name: tmp
          emptyDir: {sizeLimit: 2Gi} # an import from standard input, and its rejected rows
        - name: certificates
          secret: {secretName: scrip-nodes, defaultMode: 288} # 0440
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: scrip-peak
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: scrip-peak}
  minReplicas: 1
  maxReplicas: 6 # there are certificates for so many
  metrics: # docs/operations/install.md has a better one, which needs an adapter
    - type: Resource
      resource:
        name: cpu
        target: {type: Utilization, averageUtilization: 60}
  behavior:
    scaleDown: {stabilizationWindowSeconds: 600}
