#!/usr/bin/env bash
# ci-inputs.sh TARGET: reads file names from standard input, and prints those that can affect the result
# of a make target. Every file can affect a target that is not listed here.
set -euo pipefail

# These select and build every target.
build='^(Makefile$|go\.(mod|sum)$|\.ci/|tools/|internal/dev/)'

# Every target tests bin/scrip. A file is an input of the program unless it is known not to be.
not_program='^$|_test\.go$|/testdata/|\.md$|^(docs|connectors|packaging|test|web/test|bench/measure)/'

# The server is the program without the console and the commands that only the host tests run. The
# other targets use serve, keys, import, bench and version.
console='^web/(src|public|dist)/'
commands='^internal/cli/(approvals|audit|backtest|backup|campaign|capacity|cluster|completion|customers'
commands+='|events|explain|export|generate|guessers|history|liability|offers|order|products|projects'
commands+='|publish|reconcile|redeem|refusals|restore|staff|status|voucher|webhook)[a-z_]*\.go$'
not_server="$not_program|$console|$commands"

# inputs OWN [EXCLUDED] prints the build files, the files that match OWN, and, if EXCLUDED is given,
# those that do not match it.
inputs() {
	WANTED="$build|$1" EXCLUDED=${2:-^} awk '$0 ~ ENVIRON["WANTED"] || $0 !~ ENVIRON["EXCLUDED"]'
}

case ${1:?usage: ci-inputs.sh TARGET} in
test-host) inputs '^(test|docs|packaging|internal/delivery/queues|engine/internal/events)/' "$not_program" ;;
test-browser) inputs '^(test|web)/|^docs/(openapi\.yaml|doc\.go)$' "$not_server" ;;
test-connectors) inputs '^connectors/' "$not_server" ;;
test-medusa) inputs '^connectors/(medusa|node|testing)/' "$not_server" ;;
test-measure) inputs '^bench/|^docs/images/throughput\.svg$' "$not_program" ;;
test-chart) inputs '^packaging/' ;;
nemesis-short | test-s3) inputs '^test/' "$not_program" ;;
sim) inputs '^engine/test/' "$not_program" ;;
bench-check) inputs '\.go$|/testdata/' "$not_program" ;;
*) cat ;;
esac
