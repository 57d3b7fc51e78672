# Formats the tables of bench-cluster.sh. Input columns: connections per node, target nodes (0 is
# standalone, 1 is the leader), redemptions per second, CPU microseconds per redemption on nodes 0 to
# 3, and commands per log entry.
#
# Estimates for larger clusters assume evenly loaded nodes and sum a redemption's CPU time on the
# receiving node, the leader and each follower. thread is the maximum throughput of one shard, in
# thousands per second.

function middle(all, n,    i, j, swap) {
	for (i = 2; i <= n; i++) for (j = i; j > 1 && all[j - 1] > all[j]; j--) {swap = all[j]; all[j] = all[j - 1]; all[j - 1] = swap}
	least = all[1]; most = all[n]
	return (all[int((n + 1) / 2)] + all[int(n / 2) + 1]) / 2
}
function figure(of,    n, list, i) {
	n = rounds
	for (i = 1; i <= n; i++) list[i] = value[of, i]
	return middle(list, n)
}
function row(label, nodes,    text) {
	text = sprintf("| %d | %s | %.0f | %.0f", connections, label, figure(connections " " nodes " rate"), figure(connections " " nodes " entry"))
	text = text sprintf(" | %.2f | %.2f–%.2f", figure(connections " " nodes " lead"), least, most)
	print text sprintf(" | %.2f | %.2f–%.2f |", figure(connections " " nodes " all"), least, most)
}
function less(a, b) {return a < b ? a : b}

{
	key = $1 " " $2
	round = ++seen[key]
	if (round > rounds) rounds = round
	if ($2 == 0) {alone[$1, round] = $4; value[key " time", round] = $4}
	value[key " rate", round] = $3
	value[key " lead", round] = $5 / alone[$1, round]
	value[key " all", round] = ($5 + $6 + $7) / alone[$1, round]
	value[key " entry", round] = $8
	value[key " leader", round] = $5
	value[key " other", round] = ($6 + $7) / 2
}
END {
	print "CPU time per redemption in a three-node cluster, relative to a single server. Median of " rounds " rounds of " seconds " s:\n"
	print "| connections per node | target | redemptions/s | batch size | leader CPU | min–max | total CPU | min–max |"
	print "| ---: | --- | ---: | ---: | ---: | ---: | ---: | ---: |"
	for (i = 1; i <= 2; i++) {
		connections = i == 1 ? 64 : 512
		printf "| %d | single server: %.1f µs | %.0f | | | | 1 | |\n", connections, figure(connections " 0 time"), figure(connections " 0 rate")
		row("the leader", "1")
		row("the followers", "2+3")
		row("all three", "1+2+3")
	}
	printf "\nWith requests spread evenly, three machines would redeem %.1f times as much as one with 64 connections to each, and %.1f times with 512.\n",
		3 / figure("64 1+2+3 all"), 3 / figure("512 1+2+3 all")
	lead = figure("512 2+3 leader"); follow = figure("512 1 other"); standalone = figure("512 0 time")
	receive = 2 * (figure("512 2+3 other") - follow)
	print "\n**Estimated** thousands of minimal redemptions per second. Plan for half at most:\n"
	print "| machines | 2 cores each | 4 | 8 |"
	print "| ---: | ---: | ---: | ---: |"
	for (nodes = 1; nodes <= 9; nodes += 2) {
		if (nodes == 7) continue
		text = "| " nodes
		for (cores = 2; cores <= 8; cores *= 2) {
			each = nodes == 1 ? standalone : receive + lead + (nodes - 1) * follow
			rate = less(nodes * cores * 1e3 / each, nodes == 1 ? 1e9 : cores * 1e3 / lead)
			text = text sprintf(" | %s", rate > thread ? "apply limit" : sprintf("%.0f", rate))
		}
		print text " |"
	}
}
