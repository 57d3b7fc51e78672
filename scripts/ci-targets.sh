#!/usr/bin/env bash
# ci-targets.sh: prints the slow make targets whose inputs changed, in the order in which to start
# them. Prints all of them if the changes are unknown or affect the build.
set -euo pipefail
cd "$(dirname "$0")/.."

if ! changes=$(scripts/changed.sh) || grep -qE '^(Makefile$|go\.(mod|sum)$|\.ci/|scripts/|tools/|internal/dev/)' <<<"$changes"; then
	echo test-host mutants test-browser test-medusa test-connectors test-measure
	exit
fi

# Every target tests the server. A file is an input of the server unless it is known not to be.
not_server='^$|_test\.go$|/testdata/|\.md$|^(docs|connectors|packaging|test|web/test|bench/measure)/'
changed() { grep -qvE "$not_server" <<<"$changes" || grep -qE "$1" <<<"$changes"; }

targets=()
if changed '^(test|docs|packaging|sinks)/'; then targets+=(test-host); fi
targets+=(mutants-changed)
if changed '^(test|web)/|^docs/(openapi\.yaml|doc\.go)$'; then targets+=(test-browser); fi
if changed '^connectors/(medusa/|node/|[^/]*$)'; then targets+=(system-deps test-medusa); fi
if changed '^connectors/'; then targets+=(test-connectors); fi
if changed '^bench/'; then targets+=(test-measure); fi
echo "${targets[@]}"
