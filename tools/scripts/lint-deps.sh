#!/usr/bin/env bash
# Installs Helm and the pinned linters into bin/lint. lint.sh builds the one for Go.
set -euo pipefail
cd "$(dirname "$0")/../.."

tools/scripts/conda-deps.sh lint 'shellcheck actionlint helm' shellcheck=0.11.0 actionlint=1.7.12 kubernetes-helm=4.2.0
