apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
spec:
  podSelector:
    matchLabels: {app: "{{ .Release.Name }}"}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}]
    - ports: [{port: cluster}]
      from: [{podSelector: {matchLabels: {app: "{{ .Release.Name }}"}}}]
    # The ops token grants full access. Prometheus needs the port, but not the token.
    - ports: [{port: ops}]
      from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: "{{ .Values.prometheus.namespace }}"}}}]
