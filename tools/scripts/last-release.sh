#!/usr/bin/env bash
# Prints the commit of the newest release in the changelog.
set -euo pipefail
cd "$(dirname "$0")/../.."

awk -F '`' '/^Commit `/ { print $2; exit }' CHANGELOG.md
