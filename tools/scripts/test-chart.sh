#!/usr/bin/env bash
# Lints the Helm chart, and installs it on a Kubernetes control plane in a network namespace of its own.
# There is no kubelet, so pods are admitted but never start.
set -euo pipefail
cd "$(dirname "$0")/../.."

if [ "${1:-}" != --isolated ]; then
	tools/scripts/lint-deps.sh
	tools/scripts/conda-deps.sh kubernetes 'etcd kube-apiserver kube-controller-manager kubectl' \
		etcd=3.4.16 kubernetes-server=1.34.3 kubernetes-client=1.34.3
	exec unshare --net tools/scripts/test-chart.sh --isolated
fi

PATH=$PWD/bin/lint/bin:$PWD/bin/kubernetes/bin:$PATH
work=$(mktemp -d)
export KUBECONFIG=$work/kubeconfig KUBECACHEDIR=$work/cache
servers=()

cleanup() {
	[ ${#servers[@]} = 0 ] || kill -KILL "${servers[@]}"
	rm -rf "$work"
}
trap cleanup EXIT

fail() {
	echo "test-chart: $1" >&2
	exit 1
}

start() {
	"$@" >"$work/$1.log" 2>&1 &
	servers+=($!)
	disown
}

start_control_plane() {
	ip link set lo up
	openssl genrsa -out "$work/accounts.key" 2048
	echo 'admin-token,admin,admin,system:masters' >"$work/tokens.csv"

	start etcd --data-dir "$work/etcd"
	start kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address 127.0.0.1 --advertise-address 127.0.0.1 \
		--endpoint-reconciler-type none --service-cluster-ip-range 10.0.0.0/24 --cert-dir "$work" \
		--token-auth-file "$work/tokens.csv" --service-account-issuer test \
		--service-account-key-file "$work/accounts.key" --service-account-signing-key-file "$work/accounts.key"

	kubectl config set-cluster test --server https://127.0.0.1:6443 --certificate-authority "$work/apiserver.crt"
	kubectl config set-credentials admin --token admin-token
	kubectl config set-context test --cluster test --user admin
	kubectl config use-context test

	timeout 300 sh -c 'until kubectl get --raw /readyz 2>/dev/null; do sleep 1; done' ||
		fail "the API server did not start: $(tail -n 5 "$work/kube-apiserver.log")"

	start kube-controller-manager --kubeconfig "$KUBECONFIG" --controllers statefulset,serviceaccount \
		--leader-elect=false --secure-port 0
}

# use_namespace NAME creates a namespace that enforces the strictest pod security standard.
use_namespace() {
	kubectl create namespace "$1"
	kubectl label namespace "$1" pod-security.kubernetes.io/enforce=restricted
	kubectl config set-context --current --namespace "$1"
}

# expect OBJECT JSONPATH VALUE
expect() {
	local got
	kubectl wait --for=create --timeout=2m "$1" >/dev/null
	got=$(kubectl get "$1" -o "jsonpath=$2")
	[ "$got" = "$3" ] || fail "$1 $2 = $got, want $3"
}

# The chart adopts a cluster that runs the manifest, without changing its pods.
test_defaults() {
	use_namespace defaults
	kubectl apply -f packaging/kubernetes.yaml
	expect pod/scrip-2 '{.spec.subdomain}' scrip-nodes
	expect pod/scrip-peak-0 '{.spec.containers[0].args[1]}' --no-vote
	expect pod/scrip-2 '{.spec.containers[0].env[1].valueFrom.secretKeyRef}' '{"key":"SCRIP_BACKUP_TO","name":"scrip-backup"}'

	local before
	before=$(kubectl get statefulsets -o 'jsonpath={.items[*].spec}')
	helm install scrip "$chart" --set backup.to=secret --take-ownership --server-side=false
	[ "$(kubectl get statefulsets -o 'jsonpath={.items[*].spec}')" = "$before" ] || fail "the chart differs from the manifest"
}

test_values() {
	use_namespace values
	kubectl apply -f tools/packaging/testdata/prometheus-kinds.yaml
	kubectl wait --for=condition=Established --all crd
	kubectl create priorityclass checkout --value 1000
	kubectl create serviceaccount backups
	helm install shop "$chart" --values tools/packaging/testdata/values.yaml

	local node='.spec.containers[0]'
	expect pod/shop-4 "{$node.image} {.spec.imagePullSecrets[0].name}" 'images.example/scrip:v9.0.0 pull'
	expect pod/shop-4 "{$node.args[-3:]}" '--backup-to=s3://backups/shop --backup-keep=720h --defaults=2027-01'
	expect pod/shop-4 "{$node.args[-5:-3]}" '--archive-to=s3://archive/shop --archive-cache=100GiB'
	expect pod/shop-peak-0 "{$node.args[-4]} {.spec.volumes[0].emptyDir.sizeLimit}" '--archive-cache=4GiB 40Gi'
	expect pod/shop-4 "{$node.envFrom[0].secretRef}" '{"name":"bucket","optional":false}'
	expect pod/shop-peak-0 "{$node.resources.requests}" '{"cpu":"4","ephemeral-storage":"42Gi","memory":"8Gi"}'
	expect pvc/data-shop-0 '{.spec.storageClassName} {.spec.resources.requests.storage}' 'fast 200Gi'
	expect hpa/shop-peak '{.spec.minReplicas} {.spec.maxReplicas} {.spec..averageUtilization}' '2 9 50'
	expect podmonitor/shop '{.metadata.labels.team} {.spec.selector.matchLabels.app}' 'checkout shop'
	expect prometheusrule/shop '{.spec.groups[*].rules[*].alert}' "$(sed -n 's/.*- alert: //p' packaging/monitoring/alerts.yaml | xargs)"

	local pod
	for pod in pod/shop-4 pod/shop-peak-0; do
		expect "$pod" '{.metadata.annotations.owner} {.metadata.labels.tier} {.metadata.labels.app}' 'checkout sales shop'
		expect "$pod" '{.spec.nodeSelector.pool} {.spec.tolerations[0].key}' 'databases dedicated'
		expect "$pod" '{.spec.priorityClassName} {.spec.serviceAccountName}' 'checkout backups'
		expect "$pod" '{.spec.securityContext.fsGroup} {.spec.securityContext.runAsUser}' '2000 65532'
	done

	# An upgrade leaves the restart of voters to the operator.
	helm upgrade shop "$chart" --reuse-values --set image.tag=v9.1.0,autoscaling.enabled=false
	kubectl wait statefulset/shop '--for=jsonpath={.status.observedGeneration}=2'
	expect statefulset/shop "{.spec.updateStrategy.type} {.spec.template$node.image}" 'OnDelete images.example/scrip:v9.1.0'
	expect pod/shop-4 "{$node.image}" images.example/scrip:v9.0.0
	kubectl wait --for=delete statefulset/shop-peak hpa/shop-peak
}

test_invalid_values() {
	local value output
	for value in voters=2 storage.size=1Ti backup.to=/data/backup backup.to= autoscaling.maxReplica=3 \
		pod.nodeSelector.pool=a pod.metadata.labels.app=a 'pod.spec.containers[0].name=a'; do
		if output=$(helm template "$chart" --set backup.to=none --set "$value" 2>&1) || [[ $output != *"${value%%[.=]*}"* ]]; then
			fail "$value is not rejected by name"
		fi
	done
}

# Each line has values, and the one that the error must name.
test_archive_sizes() {
	local values want output
	while read -r values want; do
		if output=$(helm template "$chart" --set "backup.to=s3://backups,$values" 2>&1); then
			[ "$want" = accepted ] || fail "$values is accepted"
		elif [[ $want = accepted || $output != *"$want"* ]]; then
			fail "$values: $output"
		fi
	done <<-EOF
		autoscaling.storageSize=20Gi autoscaling.archiveCache
		autoscaling.storageSize=20Gi,archive.to=s3://archive autoscaling.archiveCache
		autoscaling.storageSize=20Gi,autoscaling.archiveCache=20480MiB autoscaling.archiveCache
		autoscaling.archiveCache=1TiB autoscaling.archiveCache
		storage.size=32Gi,archive.to=s3://archive,autoscaling.enabled=false archive.cache
		autoscaling.storageSize=20Gi,autoscaling.archiveCache=20479MiB accepted
		autoscaling.storageSize=20Gi,archive.to=s3://archive,archive.cache=4GiB accepted
		autoscaling.storageSize=20Gi,autoscaling.enabled=false accepted
		autoscaling.storageSize=50Gi accepted
	EOF
}

helm package packaging/chart --version 0.0.0 --destination "$work"
chart=$work/scrip-0.0.0.tgz

helm lint --strict "$chart" --set backup.to=none
helm lint --strict "$chart" --values tools/packaging/testdata/values.yaml
test_invalid_values
test_archive_sizes

start_control_plane >/dev/null
test_defaults
test_values
echo "test-chart: ok"
