# Three nodes of Scrip on one machine, to try a cluster: docker compose -f compose.yaml up
# They share the machine, so they do not protect against its failure. Any of them takes any
# request: http://127.0.0.1:8080, :8180 and :8280.
name: scrip
x-node: &node
  build: image # the folder that `make dist` fills
  image: scrip
  restart: unless-stopped
  stop_grace_period: 60s
x-settings: &settings
  SCRIP_DATA: /data
  SCRIP_STOP_AFTER: 5s # of stop_grace_period
  SCRIP_HTTP_ADDR: 0.0.0.0:8080
  SCRIP_OPS_ADDR: 0.0.0.0:8081 # commands in the containers find its token
  SCRIP_CLUSTER_ADDR: 0.0.0.0:8082
  SCRIP_JOIN: n1:8082,n2:8082,n3:8082
  SCRIP_CLUSTER_INSECURE: "true" # on the network of these three containers alone
  SCRIP_APP_ID: ${SCRIP_APP_ID:?an id for the first access key}
  SCRIP_APP_TOKEN: ${SCRIP_APP_TOKEN:?a secret for it, such as of openssl rand -hex 32}
services:
  n1:
    <<: *node
    environment: {<<: *settings, SCRIP_NODE_ID: n1, SCRIP_CLUSTER_ADVERTISE: "n1:8082"}
    ports: ["127.0.0.1:8080:8080", "127.0.0.1:8081:8081"]
    volumes: ["n1:/data"]
  n2:
    <<: *node
    environment: {<<: *settings, SCRIP_NODE_ID: n2, SCRIP_CLUSTER_ADVERTISE: "n2:8082"}
    ports: ["127.0.0.1:8180:8080", "127.0.0.1:8181:8081"]
    volumes: ["n2:/data"]
  n3:
    <<: *node
    environment: {<<: *settings, SCRIP_NODE_ID: n3, SCRIP_CLUSTER_ADVERTISE: "n3:8082"}
    ports: ["127.0.0.1:8280:8080", "127.0.0.1:8281:8081"]
    volumes: ["n3:/data"]
volumes: {n1: {}, n2: {}, n3: {}}
