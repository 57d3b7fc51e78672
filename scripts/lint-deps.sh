#!/usr/bin/env bash
# Installs the pinned linters into bin/lint. Without micromamba, the ones on PATH are used.
set -euo pipefail
cd "$(dirname "$0")/.."

packages=(golangci-lint=2.12.2 shellcheck=0.11.0 actionlint=1.7.12)
prefix=$PWD/bin/lint

if [ "$(cat "$prefix/installed" 2>/dev/null)" = "${packages[*]}" ]; then
	exit 0
fi

if command -v micromamba >/dev/null; then
	rm -rf "$prefix"
	micromamba create -q -y -p "$prefix" --override-channels -c conda-forge "${packages[@]}"
	echo "${packages[*]}" >"$prefix/installed"
elif ! hash golangci-lint shellcheck actionlint 2>/dev/null; then
	echo "lint-deps: install ${packages[*]}, or micromamba, which fetches them" >&2
	exit 1
fi
