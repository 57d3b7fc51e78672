#!/usr/bin/env bash
# lint.sh [go|shell|js|php|workflows]...: runs the linters of these languages, or of all.
# docs/contributing/testing.md lists the rules that apply to new code only.
set -euo pipefail
cd -P "$(dirname "$0")/../.."

PATH=$PWD/bin/lint/bin:$PWD/web/node_modules/.bin:$PATH

# Cached findings hold absolute paths, so a cache belongs to one tree; see share_go_cache.
go_tree=$PWD
export GOLANGCI_LINT_CACHE=$PWD/.cache/golangci-lint
# The compiler and analyzers run faster with fewer collections.
export GOGC=${GOGC:-200}

# select_files added|changed PATHSPEC...: sets the array files, and reports whether it has any.
select_files() {
	local list
	list=$(tools/scripts/new-code.sh "$@") || exit
	mapfile -t files <<<"$list"
	[ -n "$list" ]
}

# on_new_lines STATUS COMMAND...: runs a linter that exits with STATUS if it has findings.
on_new_lines() {
	{ "${@:2}" 2>&1 || [ $? = "$1" ]; } | tools/scripts/new-code.sh findings
}

# share_go_cache copies the tree to a path that is the same for all clones, and locks it.
share_go_cache() {
	local shared=${XDG_CACHE_HOME:-$HOME/.cache}/scrip-lint
	mkdir -p "$shared"

	exec 9>"$shared/lock"
	flock 9

	go_tree=$shared/tree GOLANGCI_LINT_CACHE=$shared/cache
	rm -rf "$go_tree"
	mkdir "$go_tree"

	comm -z -23 <(git ls-files -z --cached --others --exclude-standard | sort -zu) <(git ls-files -z --deleted | sort -z) |
		tar -c --null -T - | tar -x -C "$go_tree"
}

# golangci MODULE ARG...
golangci() (
	cd "$go_tree/$1"
	golangci-lint run --issues-exit-code=0 "${@:2}"
)

lint_go() {
	# It reads only the Go versions up to the one that built it.
	GOBIN=$PWD/bin/lint/bin go install github.com/golangci/golangci-lint/v2/cmd/golangci-lint@v2.16.0

	if [ "$(uname)" = Linux ]; then
		share_go_cache
	fi

	local new_rules='[(](errcheck|gocyclo)[)]$'

	# For files behind these tags, staticcheck is a new rule too.
	local tagged
	tagged=$(git grep -lE '^//go:build (soak|system|nemesis|dataset|transcript)' -- '*.go' | paste -sd'|' -)

	golangci . ./... | tools/scripts/new-code.sh findings "$new_rules|^($tagged):.*[(](staticcheck|unused)[)]\$"
	golangci bench/measure ./... | tools/scripts/new-code.sh findings "$new_rules"

	if select_files changed 'tools/*.go'; then
		golangci tools ./... | tools/scripts/new-code.sh findings
	fi
}

lint_shell() {
	if select_files changed '*.sh' .ci/run 'packaging/debian/p*'; then
		on_new_lines 1 shellcheck --format=gcc "${files[@]}"
	fi
}

# Prints oxlint's findings without their count.
oxlint_findings() { oxlint --format=unix "$@" | sed -E '/^[0-9]+ problems?$/d'; }

lint_js() {
	local sources=('*.'{js,cjs,mjs,ts,mts,tsx} ':!web/dist' ':!httpapi/internal/apidocs')

	# The console and the connectors run oxlint's default rules in their own checks.
	if select_files changed "${sources[@]}" ':!web/src' ':!web/test' ':!connectors'; then
		on_new_lines 1 oxlint_findings "${files[@]}"
	fi

	if select_files changed "${sources[@]}"; then
		on_new_lines 1 oxlint_findings --config=tools/lint/oxlint.json --disable-nested-config "${files[@]}"
	fi

	if select_files added "${sources[@]}"; then
		prettier --check --log-level=warn "${files[@]}"
	fi
}

lint_php() {
	if select_files changed '*.php'; then
		tools/scripts/connectors.sh php-deps
		on_new_lines 2 phpmd "$(IFS=, && echo "${files[*]}")" text tools/lint/phpmd.xml
	fi
}

[ $# -gt 0 ] || set -- workflows shell js php go
for language in "$@"; do
	echo "lint: $language"
	case $language in
	go) lint_go ;;
	shell) lint_shell ;;
	js) lint_js ;;
	php) lint_php ;;
	workflows) actionlint ;;
	*)
		echo "usage: lint.sh [go|shell|js|php|workflows]..." >&2
		exit 2
		;;
	esac
done
