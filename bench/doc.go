// Package bench measures a running system honestly: how many redemptions it
// makes, how long each took from the instant at which it should have begun, and
// whether what it said is true.
//
// A run has four parts. A scenario sets up campaigns and codes and gives every
// lane a Script, which says what is asked next. A driver carries the requests:
// an epoll loop a thread (Linux), a goroutine a connection (elsewhere), or
// callers in process. A Protocol renders requests and reads answers, so that the
// same loop drives Scrip, a bare HTTP handler and other systems. At the end the
// audit reads back from the target what the answers claimed.
//
// It promises:
//
//   - B1 Latency is measured from the intended start. In an open loop that is the
//     scheduled arrival, whether or not a connection was free: a system that
//     stalls is charged for all who waited meanwhile. In a closed loop, where the
//     next request waits for the last, it is the instant of sending, and the
//     report says which loop it was.
//   - B2 Every arrival ends in exactly one column: succeeded, refused, shed, unknown,
//     failed, dropped (no connection was free in time) or unfinished.
//     scheduled = sent + dropped + still waiting at the end.
//   - B3 A success is counted when an answer that says so was parsed, with the id
//     of its redemption. A refusal is an answer and is counted by its key; it is
//     no redemption. A request was shed if the answer says that nothing
//     was done, and why not now; its latency is kept apart from that of answers. A change without a readable answer is unknown (P5).
//   - B4 After each run the audit asks again for every unknown with its key, then
//     lists all redemptions: each acknowledged one is there once, nothing is there
//     that was not acknowledged or settled, and no code is over its limit (P2). A
//     run whose audit fails has failed, however fast it was.
//   - B5 What warms up is not measured, but it is audited.
//   - B6 A report names the machine, the versions, the durability, the sizes and
//     the fdatasync times of the same minutes, because a figure without them says
//     nothing.
//   - B7 The loop allocates nothing per request and takes two system calls and a
//     share of a third, since it shares the cores with what it measures.
//   - B8 All is bounded (P10): connections, lanes, waiting arrivals, unknowns,
//     errors by name; limits.go has the numbers.
//
// It refuses to average percentiles, to hide refusals among successes, and to
// publish a run without its audit.
//
// # Files
//
// A measurement:
//
//	config.go             what it is told; limits.go its bounds
//	run.go                its course
//	scenarios.go          the loads: add one here
//	scenario_orders.go    realistic checkouts; orders_file.go reads orders to replay
//	scenario_redeem.go    redemptions alone: many codes, one code, batches
//	scenario_flash.go     a sale to which everybody comes at once; gift cards
//	scenario_flow.go      checkouts that validate and redeem; a mixture
//	scenario_qualify.go   what may a customer use
//	scenario_guess.go     guessed codes beside valid ones
//	scenario_overload.go  far more requests than a server can do
//	scenario_bulk.go      imports and generation; long lists
//	load.go               how requests arrive: open or closed loop
//	threshold.go          conditions under which it fails
//
// Campaigns and codes for a run:
//
//	plan.go               what will be made
//	sets.go               makes them; codes.go their texts
//	await_codes.go        waits until the codes are there
//	admin.go              the API for that; admin_http.go of a server, admin_engine.go of an engine
//	leftover.go           deletes what runs have left on a server
//
// Sending requests:
//
//	op.go                 what can be asked; scripts.go what is asked next
//	shape.go              what requests look like
//	http_request.go       as HTTP; http_answer.go reads answers, and tells refused from shed
//	lane.go               what one thread has; pacer.go when a request is due
//	drive.go              carries a load
//	drive_….go            by epoll, by goroutines, or into an engine
//	peer.go               other systems under the same load; bare.go HTTP alone
//
// Whether it is true, and what comes out:
//
//	ledger.go             what the answers claimed
//	audit.go              compares that with what is there; audit_codes.go whether a limit was passed
//	tally.go              what was counted
//	spread.go             the median of several runs
//	live.go               what is shown meanwhile
//	report.go             the figures; report_table.go as text, report_html.go as a page, report_svg.go its charts
//	machine.go            the machine; machine_….go by system
//	memory.go             the memory of the server; device.go how fast the disk syncs
package bench
