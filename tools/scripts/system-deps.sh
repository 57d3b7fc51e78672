#!/usr/bin/env bash
# Unpacks Debian's proxies, Prometheus and RabbitMQ into bin/system for the system tests, without
# starting services. Installs Mailpit, and the systemd unit checker if it is missing. Requires root.
set -euo pipefail
cd "$(dirname "$0")/../.."
tools/scripts/conda-deps.sh mail mailpit mailpit=1.30.1
if ! command -v systemd-analyze >/dev/null; then
	apt-get update -qq
	DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends systemd >/dev/null
fi
# PostgreSQL has too many dependencies to unpack with the others. No service is started.
if ! compgen -G '/usr/lib/postgresql/*/bin/postgres' >/dev/null; then
	mkdir -p /etc/postgresql-common
	[ -e /etc/postgresql-common/createcluster.conf ] || echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf
	apt-get update -qq
	DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends postgresql >/dev/null
fi
to=$PWD/bin/system
[ -e "$to/done" ] && [ -e "$to/usr/bin/prometheus" ] && [ -e "$to/usr/lib/rabbitmq" ] && exit 0
mkdir -p "$to"
cd "$to"
apt-get update -qq
# The three packages after Prometheus are HAProxy libraries; Erlang is for RabbitMQ.
apt-get download -qq -o APT::Sandbox::User=root nginx haproxy prometheus liblua5.3-0 libopentracing-c-wrapper0 libopentracing1 \
	rabbitmq-server erlang-{base,asn1,crypto,eldap,inets,mnesia,os-mon,parsetools,public-key,runtime-tools,snmp,ssl,syntax-tools,tools,xmerl}
for package in ./*.deb; do dpkg -x "$package" .; done
rm -r ./*.deb usr/share
# Erlang hard-codes its installation path.
sed -i "s|ROOTDIR=/usr/lib/erlang\$|ROOTDIR=$to/usr/lib/erlang|" usr/lib/erlang/bin/erl
touch done
