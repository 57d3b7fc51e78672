#!/usr/bin/env bash
# Runs the tests that need a real S3 server. SeaweedFS opens several ports, so they get a network namespace.
set -euo pipefail
cd "$(dirname "$0")/../.."

if [ "${1:-}" != --isolated ]; then
	tools/scripts/conda-deps.sh s3 weed seaweedfs=4.18
	go test -vet=off -tags e2e,system -run '^$' ./test # downloads modules while there is a network
	exec unshare --net tools/scripts/test-s3.sh --isolated
fi

ip link set lo up
PATH=$PWD/bin/s3/bin:$PATH exec go test -vet=off -tags e2e,system -count=1 -timeout 20m -run '^TestS3' ./test
