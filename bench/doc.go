// Package bench measures the throughput and latency of a running system and audits its responses.
//
// A scenario creates campaigns and codes and gives each lane a Script that generates requests. A
// driver sends them using an epoll loop per thread (Linux), a goroutine per connection, or
// in-process calls. A Protocol encodes requests and parses responses, so one driver serves Scrip
// and other systems.
//
// Invariants:
//
//   - B1 Latency is measured from the intended start: the scheduled arrival in an open loop, even
//     if no connection was free, and the send time in a closed loop. Reports state the loop type.
//   - B2 Every arrival has exactly one outcome: succeeded, refused, shed, unknown, failed, dropped
//     (no free connection in time) or unfinished. scheduled = sent + dropped + still queued at the
//     end.
//   - B3 A success requires a parsed response with a redemption ID. Declines are counted
//     separately, by key. Shed requests were rejected temporarily without effect and have their own
//     latency histogram. A write without a readable response is unknown (P5).
//   - B4 After each run, the audit retries every unknown write with its idempotency key and lists
//     all redemptions. Each acknowledged or resolved redemption must appear once, no others may
//     appear, and no code may exceed its limit (P2). Otherwise the run fails.
//   - B5 Warm-up requests are audited but not measured.
//   - B6 A report includes the machine, versions, durability, data sizes and current fdatasync
//     latency.
//   - B7 The loop shares cores with the target, so a request costs no allocation, two system calls
//     and a share of a third.
//   - B8 Connections, lanes, queued arrivals, unknown outcomes and error names are bounded (P10);
//     see limits.go.
//
// Percentiles are never averaged.
package bench
