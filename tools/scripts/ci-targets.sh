#!/usr/bin/env bash
# ci-targets.sh: prints the slow make targets whose inputs changed, in the order in which to start
# them. Mutants, Medusa and the benchmark harness run only if their own folders changed; otherwise they
# are left to `make test-release`.
set -euo pipefail
cd "$(dirname "$0")/../.."

# Without a base, any input of the server may have changed. The other targets run nightly on main.
if ! changes=$(tools/scripts/changed.sh); then
	echo test-host test-browser test-connectors
	exit
fi

source_changes=$(sed '/\.md$/d' <<<"$changes")

inputs_changed() { [ -n "$(tools/scripts/ci-inputs.sh "$1" <<<"$changes")" ]; }
source_changed() { grep -qE "$1" <<<"$source_changes"; }

targets=()
if inputs_changed test-host; then
	targets+=(test-host)
fi
if source_changed '^internal/dev/mutants/.*\.go$'; then
	targets+=(mutants)
else
	targets+=(mutants-changed)
fi
if inputs_changed test-browser; then
	targets+=(test-browser)
fi
if source_changed '^connectors/(medusa|node|testing)/'; then
	targets+=(test-medusa)
fi
if inputs_changed test-connectors; then
	targets+=(test-connectors)
fi
if source_changed '^bench/|^docs/images/throughput\.svg$'; then
	targets+=(test-measure)
fi
echo "${targets[@]}"
