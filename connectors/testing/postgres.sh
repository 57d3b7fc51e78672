#!/usr/bin/env bash
# postgres.sh FOLDER PORT: serves a new database on loopback, for the user shop, until it is killed.
set -euo pipefail
folder=$1 port=$2

# The server refuses to run as root. Killing unshare ends every process in its namespace.
if [ "$(id -u)" = 0 ]; then
	exec unshare --user --map-user=1000 --map-group=1000 --pid --fork --kill-child "$0" "$@"
fi

for bin in /usr/lib/postgresql/*/bin; do
	PATH=$bin:$PATH
done

initdb -D "$folder" -U shop -A trust -E UTF8 --locale=C --no-sync >/dev/null
exec postgres -D "$folder" -h 127.0.0.1 -p "$port" \
	-c unix_socket_directories= -c fsync=off -c shared_buffers=16MB -c jit=off
