#!/usr/bin/env bash
# Installs the pinned linters and Helm into bin/lint.
set -euo pipefail

"$(dirname "$0")/conda-deps.sh" lint 'golangci-lint shellcheck actionlint helm' \
	golangci-lint=2.12.2 shellcheck=0.11.0 actionlint=1.7.12 kubernetes-helm=4.2.0
