// Command measure fills docs/concepts/benchmarks.md.
//
//	make bench-peers [BENCH_FLAGS=-quick]    Scrip beside what it is compared with
//	make bench-headline [BENCH_FLAGS=-quick] one code on all of them, also into README.md
//	make bench-features [BENCH_FLAGS=-quick] Scrip's requests beside a plain redemption
//	make bench-scale [BENCH_FLAGS=-quick]    Scrip with many codes
//
// It is a module of its own, so that a program that uses Scrip does not get the drivers
// of other databases.
//
// Peers are measured in one go and in turn: every round starts one system after
// the other on an empty directory of the same disk, puts the same load on it,
// audits it, and stops it before the next begins. A ratio is taken within a round,
// because a machine drifts; the report shows the middle round and the extremes.
//
// It promises:
//
//   - M1 The generator, its scripts, connections, durations and the judging of
//     answers are the same for all that speak over a socket.
//   - M2 Every success of every system is synced before it is answered, and what
//     each leaves out is written in docs/concepts/benchmarks.md. Where a system can be
//     driven in two ways, the better figure is its own.
//   - M3 After each run the system says how often it redeemed, and that must be
//     what was acknowledged (and at most what is unknown on top). A run that fails
//     this is reported as failed, however fast it was.
//   - M4 It installs nothing, stops only the processes that it started, and writes
//     only into its own directory under tmp/ and between the markers of
//     docs/concepts/benchmarks.md.
//
// It refuses to measure on a file system in memory: syncing would cost nothing
// there.
//
// # Files
//
//	main.go         the commands, and their flags
//	peers.go        Scrip beside other systems: which loads, in which turns
//	peers_scrip.go  measures Scrip; peers_homemade.go a service of one's own, peers_others.go Redis and PostgreSQL
//	headline.go     the table of the README
//	features.go     requests beside a plain redemption
//	stages.go       the steps of a redemption
//	scale.go        many codes
//	scale_….go      parts of that, by their names
//	goals.go        what figures should be
//	report.go       what was measured; markdown.go writes it into the pages
//	scrip.go        starts Scrip
//	homemade.go     the service of one's own
//	redis.go        starts Redis; redis_script.go redeems there, redis_benchmark.go asks its own generator, resp.go
//	                speaks to it
//	postgres.go     starts PostgreSQL; postgres_schema.go redeems there
//	process.go      starts and stops processes; process_….go by system
package main
