// Package released tests the current code against data written by earlier releases.
//
// testdata holds each release's data and recorded responses:
//
//	data, backup, kept  a data directory, a manual and a continuous backup (steps.txt)
//	logs                a data directory with four logs, from v1.1.0 or earlier (some.txt)
//	cluster             three node directories and a cluster backup (some.txt)
//
// From v1.7.0, the folder RELEASE-defaults has a second shop, which changed no setting (defaults.txt).
//
// For each data directory and restored backup:
//
//   - R1 Every recorded request, including idempotent retries, returns its recorded response. New
//     fields are allowed.
//   - R2 Writes continue to work: rolling back an archived redemption, spending a card's balance
//     and returning an order.
//   - R3 It can be closed, reopened and backed up.
//
// Intentional differences are listed in corrected.txt. The engine runs in process with its clock
// frozen at recording time, so idempotency keys and reservations remain valid.
//
// # Recording a release
//
//	make record-release RELEASE=v1.8.0
//
// runs TestRecord with -record on the current tree. A clock that starts 50 hours ago and a small
// memory budget force archiving, also of sales that are only minutes old. To record v1.0.0 and v1.1.0,
// this package and internal/dev/answers were backported.
package released
