#!/usr/bin/env bash
# gotest.sh ARG...: go test with these arguments, retrying failed tests once (tools/gotest).
set -euo pipefail

# Each run has its own copy, because several may start at once.
scratch=$(mktemp -d)
trap 'rm -r "$scratch"' EXIT
CGO_ENABLED=0 go build -C "$(dirname "$0")/../tools" -o "$scratch/gotest" ./gotest
"$scratch/gotest" "$@"
