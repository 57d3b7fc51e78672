# Generated from packaging/chart by make manifest. Edit your own copy, or use the chart.
# First create the image and the secrets scrip-nodes, scrip-key and scrip-backup; see docs/operations/install.md.
apiVersion: v1
kind: Service
metadata:
  name: scrip # the API, on any node that is ready
  labels: {app: "scrip"}
spec:
  selector: {app: "scrip"}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: v1
kind: Service
metadata:
  name: scrip-nodes # DNS names by which nodes find each other before they are ready
  labels: {app: "scrip"}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: "scrip"}
  ports:
    - {name: cluster, port: 8082, targetPort: cluster}
    - {name: ops, port: 8081, targetPort: ops}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: scrip
spec:
  podSelector:
    matchLabels: {app: "scrip"}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}]
    - ports: [{port: cluster}]
      from: [{podSelector: {matchLabels: {app: "scrip"}}}]
    # The ops token grants full access. Prometheus needs the port, but not the token.
    - ports: [{port: ops}]
      from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "monitoring"}}}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: scrip
spec:
  maxUnavailable: 1 # keeps a quorum
  selector:
    matchLabels: {app: "scrip"}
    matchExpressions: [{key: vote, operator: DoesNotExist}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: scrip
  labels: {app: "scrip"}
spec:
  serviceName: scrip-nodes
  replicas: 3
  podManagementPolicy: Parallel # a new cluster forms once all nodes in --join are running
  # A rolling update ignores the disruption budget and can stop a voter while another is unready.
  # Restart voters as docs/operations/upgrades.md describes.
  # null clears the default of an existing set. Server-side apply needs the patch in docs/operations/upgrades.md.
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  selector:
    matchLabels: {app: "scrip"}
  template:
    metadata:
      labels: {app: "scrip"}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: "scrip"}
                matchExpressions: [{key: vote, operator: DoesNotExist}]
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: {app: "scrip"}
            matchExpressions: [{key: vote, operator: DoesNotExist}]
      terminationGracePeriodSeconds: 60 # --stop-after, then --shutdown-timeout, then the end of a backup
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: scrip
          image: registry.example/scrip:v1.7.0
          args:
            - serve
            - --data=/data/scrip
            - --http-addr=0.0.0.0:8080
            - --ops-addr=0.0.0.0:8081
            - --ops-token=auto
            # Requests keep arriving for a few seconds after Kubernetes signals the pod.
            - --stop-after=5s
            - --node-id=$(POD_NAME)
            - --cluster-addr=0.0.0.0:8082
            - --cluster-advertise=$(POD_NAME).scrip-nodes:8082
            - --join=scrip-0.scrip-nodes:8082,scrip-1.scrip-nodes:8082,scrip-2.scrip-nodes:8082
            - --cluster-ca=/certificates/ca.crt
            - --cluster-cert=/certificates/$(POD_NAME).crt
            - --cluster-key=/certificates/$(POD_NAME).key
          envFrom: # the backup's credentials
            - secretRef:
                name: "scrip-backup"
                optional: false
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: SCRIP_BACKUP_TO # an s3:// URL, or none to run without a backup
              valueFrom: {secretKeyRef: {name: "scrip-backup", key: SCRIP_BACKUP_TO}}
            - name: SCRIP_APP_ID
              valueFrom: {secretKeyRef: {name: scrip-key, key: app-id}}
            - name: SCRIP_APP_TOKEN
              valueFrom: {secretKeyRef: {name: scrip-key, key: app-token}}
          ports:
            - {name: http, containerPort: 8080}
            - {name: ops, containerPort: 8081}
            - {name: cluster, containerPort: 8082}
          # A node that is starting or catching up is live but not ready: it gets no requests, and is not restarted.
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
            limits:
              memory: 4Gi
            requests:
              cpu: "2"
              ephemeral-storage: 2Gi
              memory: 4Gi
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
          requests: {storage: "50Gi"} # immutable: see "Grow a volume" in docs/operations/capacity.md
---
# Non-voting nodes serve requests, need no persistent disk, and can stop at any time.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: scrip-peak
  labels: {app: "scrip", vote: "no"}
spec:
  serviceName: scrip-nodes
  # No replicas: kubectl apply would override the autoscaler.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: "scrip", vote: "no"}
  template:
    metadata:
      labels: {app: "scrip", vote: "no"}
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app: "scrip"}
      terminationGracePeriodSeconds: 60 # --stop-after, then --shutdown-timeout, then the end of a backup
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: scrip
          image: registry.example/scrip:v1.7.0
          args:
            - serve
            - --no-vote
            - --data=/data/scrip
            - --http-addr=0.0.0.0:8080
            - --ops-addr=0.0.0.0:8081
            - --ops-token=auto
            # Requests keep arriving for a few seconds after Kubernetes signals the pod.
            - --stop-after=5s
            - --node-id=$(POD_NAME)
            - --cluster-addr=0.0.0.0:8082
            - --cluster-advertise=$(POD_NAME).scrip-nodes:8082
            - --join=scrip-0.scrip-nodes:8082,scrip-1.scrip-nodes:8082,scrip-2.scrip-nodes:8082
            - --cluster-ca=/certificates/ca.crt
            - --cluster-cert=/certificates/$(POD_NAME).crt
            - --cluster-key=/certificates/$(POD_NAME).key
          envFrom: # the backup's credentials
            - secretRef:
                name: "scrip-backup"
                optional: false
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: SCRIP_BACKUP_TO # an s3:// URL, or none to run without a backup
              valueFrom: {secretKeyRef: {name: "scrip-backup", key: SCRIP_BACKUP_TO}}
          ports:
            - {name: http, containerPort: 8080}
            - {name: ops, containerPort: 8081}
            - {name: cluster, containerPort: 8082}
          # A node that is starting or catching up is live but not ready: it gets no requests, and is not restarted.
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
          resources:
            limits:
              memory: 4Gi
            requests:
              cpu: "2"
              ephemeral-storage: 52Gi
              memory: 4Gi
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
          emptyDir: {sizeLimit: "50Gi"}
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
  maxReplicas: 6 # each needs a certificate
  metrics: # docs/operations/install.md has a better one, which needs an adapter
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 60
  behavior:
    scaleDown: {stabilizationWindowSeconds: 600}
