#!/usr/bin/env bash
# Packs the plugin, installs it into a shop for each version of Medusa that it knows, and runs the tests there with bin/scrip.
# The shops and their filled databases stay in bin/medusa. Arguments go to `node --test`:
#
#     MEDUSA_VERSIONS=2.23.1 connectors/medusa/test/run.sh --test-name-pattern='gift card'
set -euo pipefail
cd "$(dirname "$0")/.."
root=$(cd ../.. && pwd)
work=$root/bin/medusa
mkdir -p "$work/config/medusa"
export MEDUSA_DISABLE_TELEMETRY=true XDG_CONFIG_HOME=$work/config
echo '{"telemetry": {"enabled": false}}' >"$XDG_CONFIG_HOME/medusa/config.json"
quietly=(--ignore-scripts --no-audit --no-fund --loglevel=error)

fail() { echo "test-medusa: $1" >&2 && exit 1; }
sum() { cat "$@" | sha256sum; }

compgen -G '/usr/lib/postgresql/*/bin/postgres' >/dev/null || fail "Medusa needs PostgreSQL: run tools/scripts/system-deps.sh, or apt-get install postgresql"
command -v chromium >/dev/null || fail "the admin page tests need a browser: run tools/scripts/browser-deps.sh, or apt-get install chromium"

if ! [ node_modules/.package-lock.json -nt package-lock.json ]; then
	npm ci "${quietly[@]}"
	touch node_modules/.package-lock.json
fi
npm run --silent check
rm -f "$work"/*.tgz
npm pack --loglevel=error --pack-destination "$work" >"$work/pack.log" 2>&1 || fail "$(cat "$work/pack.log")"

install_shop() {
	local version=$1 admin
	rm -rf src
	cp -r "$root/connectors/medusa/test/shop/." .
	if [ ! -e installed ]; then
		echo '{"private": true}' >package.json
		npm install "${quietly[@]}" --save-exact @medusajs/{admin-sdk,cli,framework,medusa}@"$version" typescript@5
		touch installed
	fi
	rm -rf node_modules/@scrip
	npm install "${quietly[@]}" --prefer-offline --no-save "$work"/*.tgz

	admin=$(sum node_modules/@scrip/medusa/.medusa/server/src/admin/index.mjs)
	if [ "$(cat public/sum 2>/dev/null)" != "$admin" ]; then
		NODE_ENV=production npx medusa build --admin-only >build.log 2>&1 || fail "$(cat build.log)"
		rm -rf public && mkdir public && mv .medusa/admin public/admin
		echo "$admin" >public/sum
	fi
	if [ "$(cat database.sum 2>/dev/null)" != "$(sum src/scripts/seed.js "$root"/connectors/medusa/src/modules/scrip/migrations/*)" ]; then
		rm -rf database
		sum src/scripts/seed.js "$root"/connectors/medusa/src/modules/scrip/migrations/* >database.sum
	fi
}

newest=2.23.1
versions=${MEDUSA_VERSIONS:-newest 2.21.2}
for version in ${versions/newest/$newest}; do
	echo "Medusa $version"
	mkdir -p "$work/$version"
	(cd "$work/$version" && install_shop "$version")
	SHOP=$work/$version SCRIP=${SCRIP:-$root/bin/scrip} node --test --test-reporter=spec "$@" test/all.test.mts
done
