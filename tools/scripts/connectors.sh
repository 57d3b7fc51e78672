#!/usr/bin/env bash
# Implements make connectors (pack) and make test-connectors (test).
# npm packages go into the repository. PHP is installed system-wide, and only on Debian as root.
set -euo pipefail
cd "$(dirname "$0")/../../connectors"

fail() { echo "connectors: $1" >&2; exit 1; }

# Check early: with an old Node.js the build fails after minutes, with an unclear error.
need_node() {
	local least has
	least=$(sed -n 's/.*"node": *">=\([0-9.]*\)".*/\1/p' "$1/package.json")
	has=$(node --version 2>/dev/null) && command -v npm >/dev/null || fail "connectors/$1 needs Node.js $least or later, with npm"
	printf '%s\n' "$least" "${has#v}" | sort -CV || fail "connectors/$1 needs Node.js $least or later, and this is ${has#v}"
}

# npm writes node_modules/.package-lock.json last. Older than the lock file means an install that is out of date or was interrupted.
need_packages() {
	need_node "$1"
	! grep -q '"resolved": "http' "$1/package-lock.json" ||
		fail "connectors/$1/package-lock.json contains registry URLs: its .npmrc must set omit-lockfile-registry-resolved=true"
	[ "$1/node_modules/.package-lock.json" -nt "$1/package-lock.json" ] && return
	echo "connectors: installing npm packages for $1"
	(cd "$1" && npm ci --no-audit --no-fund --loglevel=error)
	touch "$1/node_modules/.package-lock.json"
}

has_php() {
	command -v php phpcs phpmd | wc -l | grep -qx 3 &&
		php -r 'exit(count(array_filter(["curl", "mbstring", "pcntl", "pdo_pgsql"], "extension_loaded")) === 4 ? 0 : 1);'
}

need_php() {
	local packages=(php-cli php-curl php-mbstring php-pgsql php-xml php-codesniffer phpmd)
	has_php && return
	if [ "$(id -u)" = 0 ] && [ -f /etc/debian_version ]; then
		echo "connectors: installing PHP"
		apt-get update -qq
		DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${packages[@]}" >/dev/null
	fi
	has_php || fail "the tests of connectors/php need PHP 8.1 or later, phpcs and phpmd (Debian: ${packages[*]})"
}

# link_readme NAME ARCHIVE: points the README's relative links at the repository, because their targets are not packed.
link_readme() (
	base=https://github.com/scrip-engine/scrip/blob/main
	work=$(mktemp -d)
	trap 'rm -rf "$work"' EXIT
	tar -xzf "$2" -C "$work"
	tar -tzf "$2" >"$work/files"
	sed -Ei -e "s|\]\(\.\./\.\./|]($base/|g" -e "s|\]\(\.\./|]($base/connectors/|g" \
		-e "s#\]\((src|test)/#]($base/connectors/$1/\1/#g" "$work"/*/README.md
	tar --owner=0 --group=0 --numeric-owner --no-recursion -czf "$2" -C "$work" -T "$work/files"
)

# pack NAME...: defaults to all.
pack() {
	[ $# -gt 0 ] || set -- php node vendure medusa
	mkdir -p ../../dist
	for name in "$@"; do
		if [ "$name" = php ]; then
			local file
			file=scrip-connector-php-$(sed -n 's/.*"version": "\(.*\)".*/\1/p' php/composer.json).tar.gz
			tar --sort=name --owner=0 --group=0 --numeric-owner --transform 's|^|scrip-connector/|' -czf "../../dist/$file" \
				-C php composer.json autoload.php README.md src -C ../.. LICENSE
			link_readme php "../../dist/$file"
			echo "dist/$file"
			continue
		fi
		[ -f "$name/package.json" ] || fail "unknown connector $name"
		need_packages "$name"
		local output
		output=$(cd "$name" && npm pack --loglevel=error --pack-destination ../../dist) || fail "connectors/$name failed to build: $output"
		link_readme "$name" "../../dist/${output##*$'\n'}"
		echo "dist/${output##*$'\n'}"
	done
}

test_all() {
	need_packages node
	node/node_modules/.bin/oxlint --deny-warnings testing
	npm --prefix node test
	node --test testing/released/library.test.mjs
	need_php
	(cd php && phpcs -q && phpmd src text phpmd.xml && php test/run.php)
	if [ -f vendure/package.json ]; then
		need_packages vendure
		npm --prefix vendure test
	fi
}

case ${1:-} in
pack) pack "${@:2}" ;;
test) test_all ;;
php-deps) need_php ;;
*) fail "usage: connectors.sh pack [NAME...] | test | php-deps" ;;
esac
