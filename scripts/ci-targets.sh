#!/usr/bin/env bash
# ci-targets.sh: prints the slow make targets whose inputs changed, in the order in which to start
# them. Mutants, Medusa and the benchmark harness run only if their own folders changed; otherwise they
# are left to `make test-release`.
set -euo pipefail
cd "$(dirname "$0")/.."

# Without a base, any input of the server may have changed. The other targets run nightly on main.
if ! changes=$(scripts/changed.sh); then
	echo test-host test-browser test-connectors
	exit
fi

# Every target tests bin/scrip. A file is an input of the server unless it is known not to be.
not_program='^$|_test\.go$|/testdata/|\.md$|^(docs|connectors|packaging|test|web/test|bench/measure)/'
console='^web/(src|public|dist)/'

# Commands that only the host tests run. The others use serve, keys, import, bench and version.
commands='^internal/cli/(approvals|audit|backtest|backup|campaign|capacity|cluster|completion|customers'
commands+='|events|explain|export|generate|guessers|history|liability|offers|order|products|projects'
commands+='|publish|reconcile|redeem|refusals|restore|staff|status|voucher|webhook)[a-z_]*\.go$'

build='^(Makefile$|go\.(mod|sum)$|\.ci/|scripts/|tools/|internal/dev/)'
source_changes=$(sed '/\.md$/d' <<<"$changes")

changed() { grep -qE "$1" <<<"$changes"; }
source_changed() { grep -qE "$1" <<<"$source_changes"; }
program_changed() { changed "$build" || grep -qvE "$not_program" <<<"$changes"; }
server_changed() { changed "$build" || grep -qvE "$not_program|$console|$commands" <<<"$changes"; }

targets=()
if program_changed || changed '^(test|docs|packaging|sinks)/'; then
	targets+=(test-host)
fi
if changed '^internal/dev/mutants/.*\.go$'; then
	targets+=(mutants)
else
	targets+=(mutants-changed)
fi
if server_changed || changed '^(test|web)/|^docs/(openapi\.yaml|doc\.go)$'; then
	targets+=(test-browser)
fi
if source_changed '^connectors/(medusa|node|testing)/'; then
	targets+=(test-medusa)
fi
if server_changed || changed '^connectors/'; then
	targets+=(test-connectors)
fi
if source_changed '^bench/|^docs/images/throughput\.svg$'; then
	targets+=(test-measure)
fi
echo "${targets[@]}"
