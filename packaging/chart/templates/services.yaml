apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }} # the API, on any node that is ready
  labels: {app: "{{ .Release.Name }}"}
spec:
  selector: {app: "{{ .Release.Name }}"}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-nodes # DNS names by which nodes find each other before they are ready
  labels: {app: "{{ .Release.Name }}"}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: "{{ .Release.Name }}"}
  ports:
    - {name: cluster, port: 8082, targetPort: cluster}
    - {name: ops, port: 8081, targetPort: ops}
