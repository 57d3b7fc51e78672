#!/usr/bin/env bash
# make test-deps: installs the npm packages of the end-to-end tests, inside the repository.
set -euo pipefail
cd "$(dirname "$0")/../.."

fail() { echo "test-deps: $1" >&2; exit 1; }

# A package-lock.json must not name a registry host, so that any mirror works.
need_packages() {
	dir=$(dirname "$1")
	command -v npm >/dev/null || fail "the tests in $dir need Node.js with npm: install nodejs"
	[ -f "$dir/package-lock.json" ] || fail "$dir/package-lock.json is missing: run npm install in $dir"
	grep -qs '^omit-lockfile-registry-resolved=true$' "$dir/.npmrc" ||
		fail "$dir/.npmrc must say omit-lockfile-registry-resolved=true"
	if grep -q '"resolved": "http' "$dir/package-lock.json"; then
		fail "$dir/package-lock.json names a registry: delete it and node_modules, and run npm install again"
	fi
	# npm writes this file last; older than the lock file means an install that
	# is out of date or was interrupted.
	if [ ! "$dir/node_modules/.package-lock.json" -nt "$dir/package-lock.json" ]; then
		echo "test-deps: npm packages of $dir"
		(cd "$dir" && npm ci --no-audit --no-fund --loglevel=error)
		touch "$dir/node_modules/.package-lock.json"
	fi
}

# Skip the console, whose build output is committed, and the connectors, which have their own targets.
while read -r manifest; do
	need_packages "$manifest"
done < <(find . -name package.json -not -path '*/node_modules/*' -not -path './web/*' -not -path './connectors/*' -not -path './bin/*' | sort)
