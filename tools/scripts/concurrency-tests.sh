#!/usr/bin/env bash
# concurrency-tests.sh PATH...: prints "FILE TEST KIND" for the concurrency and cluster tests in these
# files or directories. A test can be of both kinds:
#
#   core     starts goroutines, calls newCluster, or is named for concurrency
#   cluster  starts a cluster through another harness
set -euo pipefail

find "$@" -name node_modules -prune -o -name '*_test.go' -exec awk '
	/^func / {
		test = $2
		sub(/\(.*/, "", test)
	}
	test !~ /^(Test|Fuzz)/ { next }
	/^\t+go [a-z]|\.Go\(|[nN]ewCluster\(|^func Test.*(Linearizable|Concurrent)/ { print FILENAME, test, "core" }
	/[^A-Za-z](start(Traced)?Cluster|new(Trio|Storm|LostDisk)|clustered|steady|timeless|grown|overBoth)\(|engine\.Cluster[{]/ {
		print FILENAME, test, "cluster"
	}
' {} + | sort -u
