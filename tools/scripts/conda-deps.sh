#!/usr/bin/env bash
# Installs pinned packages from conda-forge into bin/NAME. Without micromamba, the programs must be on PATH.
# Usage: conda-deps.sh NAME "PROGRAM..." PACKAGE...
set -euo pipefail
cd "$(dirname "$0")/../.."

prefix=$PWD/bin/$1
read -ra programs <<<"$2"
packages=("${@:3}")

if [ "$(cat "$prefix/installed" 2>/dev/null)" = "${packages[*]}" ]; then
	exit 0
fi

if command -v micromamba >/dev/null; then
	rm -rf "$prefix"
	micromamba create -q -y -p "$prefix" --override-channels -c conda-forge "${packages[@]}"
	echo "${packages[*]}" >"$prefix/installed"
elif ! hash "${programs[@]}" 2>/dev/null; then
	echo "$1: install ${packages[*]}, or micromamba, which fetches them" >&2
	exit 1
fi
