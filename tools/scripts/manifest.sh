#!/usr/bin/env bash
# Renders packaging/kubernetes.yaml from the Helm chart's default values. The backup's destination
# comes from its secret.
set -euo pipefail
cd "$(dirname "$0")/../.."

tools/scripts/lint-deps.sh
PATH=$PWD/bin/lint/bin:$PATH

# Naming the templates sets the order of the objects.
objects=$(helm template scrip packaging/chart --set backup.to=secret \
	--show-only=templates/{services,network-policy,voters,peak,autoscaler}.yaml)

{
	echo "# Generated from packaging/chart by make manifest. Edit your own copy, or use the chart."
	echo "# First create the image and the secrets scrip-nodes, scrip-key and scrip-backup; see docs/operations/install.md."
	sed -e 1d -e '/^# Source:/d' -e '/^$/d' <<<"$objects"
} >packaging/kubernetes.yaml
