#!/usr/bin/env bash
# test.sh PASS [FLAG...]: runs one pass over the Go tests, with these flags for go test.
#
#   all        every test, without the race detector
#   unit       the packages without whole-node or end-to-end tests; `all` finds their results in the cache
#   race-core  the core packages and the engine's concurrency tests, with the race detector
#   race-build only compiles the packages of race-core
#   race       every package that starts goroutines, with the race detector
#   norace     the tests that `race` leaves out, without it
#
# The race detector slows a test up to tenfold, so race passes leave out tests marked //test:norace.
# Vet is part of `make check`.
set -euo pipefail
cd "$(dirname "$0")/../.."

pass=${1:-}
flags=(-vet=off "${@:2}")

cpus=$(getconf _NPROCESSORS_ONLN)

# On a small machine other packages always fill the CPUs, and a compiler with one thread does less work.
if ((cpus <= 2)) && [ -n "${GOFLAGS:-}" ]; then
	GOFLAGS=${GOFLAGS/-toolexec=env /-toolexec=env GOMAXPROCS=1 }
fi

# One package more than there are CPUs, because most packages wait part of the time.
plain() { go test -p $((cpus + 1)) -tags e2e "${flags[@]}" "$@"; }

# The race detector needs cgo. The tag keeps Pebble on the Go compressor that releases use.
# All packages must be inlined alike: the linker keeps one copy of each generic function, and its callers
# rely on the escape analysis of their own.
race_flags=(-race -tags 'e2e,pebblegozstd')

race() {
	GORACE="atexit_sleep_ms=0 ${GORACE:-}" CGO_ENABLED=1 \
		go test "${race_flags[@]}" "${flags[@]}" -skip "$norace" "$@"
}

search() { grep -r --include='*_test.go' --exclude-dir={node_modules,bin,tmp} "$@"; }
names() { sed -nE 's/^func ((Test|Fuzz)\w+)\(.*/\1/p' | sort; }
pattern() { echo "^($(uniq | paste -sd'|'))\$"; }

# Prints the engine tests that start goroutines or a cluster, or are named for concurrency.
concurrency_tests() {
	tools/scripts/concurrency-tests.sh engine | awk '$3 == "core" { print $2 }' | sort
}

# Sorts packages into the arrays concurrent and sequential. The code that ./test exercises runs in
# bin/scrip, which the race detector does not see.
classify_packages() {
	local dir dirs
	dirs=$(go list -tags e2e -f '{{if or .TestGoFiles .XTestGoFiles}}{{.Dir}}{{end}}' ./...)
	concurrent=() sequential=()
	while read -r dir; do
		if [ ! "$dir" -ef test ] && grep -qE '^\s*go [a-z]|\.Go\(|httptest\.|bootstraptest\.|engine\.Open' "$dir"/*.go; then
			concurrent+=("$dir")
		else
			sequential+=("$dir")
		fi
	done <<<"$dirs"
}

marked=$(search -hA1 '^//test:norace$' . | names)
# -skip matches by name, so it would also skip an unmarked test of that name in another package.
if ! diff <(echo "$marked") <(search -hE '^func (Test|Fuzz)' . | names | grep -Fx "$marked") >&2; then
	echo "test: the tests above share a name with one marked //test:norace: mark or rename them" >&2
	exit 1
fi
norace=$(pattern <<<"$marked")

case $pass in
all)
	# The longest start first, so that none runs alone at the end.
	plain ./test ./engine/test ./internal/cli ./bench ./shard ./wire ./internal/dev/lint ./internal/dev/mutants ./test/released ./...
	;;
unit)
	whole=$(search -lE '^//go:build e2e|engine\.Open\(' . | xargs dirname | sort -u | grep -v '^./bench/measure' | xargs go list -tags e2e)
	unit=$(go list ./... | grep -vFx "$whole")
	mapfile -t packages <<<"$unit"
	plain "${packages[@]}"
	;;
race-core | race-build)
	core=(raftstore httpapi internal/jobs internal/storage/views)
	tests=$({ concurrency_tests && search -hE '^func (Test|Fuzz)' "${core[@]}" | names; } | pattern)
	engine=$(search -lFf <(concurrency_tests | sed 's/.*/func &(/') ./engine | xargs dirname | sort -u)
	mapfile -t packages < <(echo "$engine" && printf './%s/...\n' "${core[@]}")
	if [ "$pass" = race-build ]; then
		CGO_ENABLED=1 go list "${race_flags[@]}" -test -export "${packages[@]}" >/dev/null
	else
		race -run "$tests" "${packages[@]}"
	fi
	;;
race)
	classify_packages
	race "${concurrent[@]}"
	;;
norace)
	classify_packages
	plain "${sequential[@]}"
	with_marks=()
	for dir in "${concurrent[@]}"; do
		if grep -q '^//test:norace$' "$dir"/*_test.go; then with_marks+=("$dir"); fi
	done
	plain -run "$norace" "${with_marks[@]}"
	;;
*)
	echo "usage: test.sh all|unit|race-core|race-build|race|norace [FLAG...]" >&2
	exit 2
	;;
esac
