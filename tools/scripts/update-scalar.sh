#!/usr/bin/env bash
# update-scalar.sh: reproduces the Scalar bundle that renders /docs from its npm package. To upgrade,
# change the version and the checksum of the package, then run TestSystemConsoleAPIDocs.
set -euo pipefail
cd "$(dirname "$0")/../.."

version=1.46.4
sha256=335d7f2d3a8ebb6b93a0e45142f5ee15965c09826bcacb18aeb1c5c187eedcb5

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
package=$work/$(npm pack --silent --pack-destination "$work" "@scalar/api-reference@$version")
echo "$sha256  $package" | sha256sum --check --quiet
tar -xzOf "$package" package/dist/browser/standalone.js | gzip -9n >"$work/scalar.js.gz"

# Install the dependencies for their license files only.
notices=$PWD/tools/scripts/scalar-notices.mjs
npm install --prefix "$work" --ignore-scripts --no-audit --no-fund --loglevel=error "$package"
(cd "$work" && node "$notices" >scalar.NOTICES)
mv "$work/scalar.js.gz" "$work/scalar.NOTICES" httpapi/internal/apidocs/static/
