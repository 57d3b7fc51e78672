#!/usr/bin/env bash
# nemesis.sh COMMAND...: runs multi-process cluster tests. If the kernel allows, they are isolated in
# network, mount and PID namespaces, so nothing outlives the command. Non-root users also get a user
# namespace.
set -euo pipefail
cd "$(dirname "$0")/../.."
apart=(unshare --net --mount --propagation private --pid --fork --mount-proc --kill-child)
[ "$(id -u)" = 0 ] || apart+=(--user --map-root-user)
# Named network namespaces are files, so give them a private directory.
names='mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns && exec "$@"'
if command -v ip >/dev/null && "${apart[@]}" bash -c "$names" - ip netns add probe 2>/dev/null; then
	SCRIP_NEMESIS_APART=1 exec "${apart[@]}" bash -c "$names" - "$@"
fi
exec "$@"
