#!/usr/bin/env bash
# ci-targets.sh: prints the slow make targets whose inputs changed, in the order in which to start
# them. Prints all of them if the changes are unknown or affect the build.
set -euo pipefail
cd "$(dirname "$0")/.."

if ! changes=$(scripts/changed.sh) || grep -qE '^(Makefile$|go\.(mod|sum)$|\.ci/|scripts/|tools/|internal/dev/)' <<<"$changes"; then
	echo test-host mutants test-browser test-medusa test-connectors test-measure
	exit
fi

# Every target tests bin/scrip. A file is an input of the server unless it is known not to be.
not_program='^$|_test\.go$|/testdata/|\.md$|^(docs|connectors|packaging|test|web/test|bench/measure)/'
console='^web/(src|public|dist)/'

# Commands that only the host tests run. The others use serve, keys, import, bench and version.
commands='^internal/cli/(approvals|audit|backtest|backup|campaign|capacity|cluster|completion|customers'
commands+='|events|explain|export|generate|guessers|history|liability|offers|order|products|projects'
commands+='|publish|reconcile|redeem|refusals|restore|staff|status|voucher|webhook)[a-z_]*\.go$'

changed() { grep -qE "$1" <<<"$changes"; }
program_changed() { grep -qvE "$not_program" <<<"$changes"; }
server_changed() { grep -qvE "$not_program|$console|$commands" <<<"$changes"; }

targets=()
if program_changed || changed '^(test|docs|packaging|sinks)/'; then
	targets+=(test-host)
fi
targets+=(mutants-changed)
if server_changed || changed '^(test|web)/|^docs/(openapi\.yaml|doc\.go)$'; then
	targets+=(test-browser)
fi
if server_changed || changed '^connectors/((medusa|node|testing)/|[^/]*$)|^docs/reference/import-formats\.md$'; then
	targets+=(system-deps test-medusa)
fi
if server_changed || changed '^connectors/'; then
	targets+=(test-connectors)
fi
if server_changed || changed '^bench/|^docs/images/throughput\.svg$'; then
	targets+=(test-measure)
fi
echo "${targets[@]}"
