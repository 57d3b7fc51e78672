#!/usr/bin/env bash
# concurrency-tests.sh DIRECTORY...: prints "FILE TEST" for each Go test below these directories that
# starts goroutines or a cluster, or is named for either.
set -euo pipefail

find "$@" -name node_modules -prune -o -name '*_test.go' -exec awk '
	/^func / {
		test = $2
		sub(/\(.*/, "", test)
	}
	{
		starts_goroutine = /^\t+go [a-z]|\.Go\(/
		starts_cluster = /[^A-Za-z]([nN]ewCluster|start(Traced)?Cluster|new(Trio|Storm|LostDisk)|clustered|steady|timeless|grown|overBoth)\(|engine\.Cluster[{]/
		named = /^func Test.*(Linearizable|Concurren)/
	}
	test ~ /^Test/ && (starts_goroutine || starts_cluster || named) { print FILENAME, test }
' {} + | sort -u
