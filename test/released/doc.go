// Package released opens what earlier releases wrote with the code of today.
//
// testdata has a folder for each release: what its own code wrote, and what it answered then.
//
//	data, backup, kept  a data directory, a backup that was asked for, and one that was kept all the
//	                    time; steps.txt says what is in them
//	logs                a data directory with four logs, which only v1.1.0 and earlier created (some.txt)
//	cluster             the directories of three nodes, and a backup of their cluster (some.txt)
//
// What a green run means, for the data directory and for the restored backups:
//
//   - R1 Every question has the answer of then: codes, balances, ledgers, lists, events,
//     jobs, refusals, and retries with the keys of then. A later version may say more.
//   - R2 Changes go on from there: a rollback of an archived redemption, the rest of a
//     card, an order that comes back.
//   - R3 It can be closed, opened and backed up again.
//
// What a release said and a correction took back is in corrected.txt beside its answers.
//
// The engine runs in this process with a clock that stands where the release stopped, so
// that keys are still known and reservations still open.
//
// # Recording a release
//
//	make compat-record RELEASE=v1.2.0
//
// runs TestRecord with -record. It does the steps with the tree that it is in: on a clock that begins 50 hours ago, so that
// records are a day old and go to the archive; a small memory budget makes it hurry. Into the trees
// of v1.0.0 and v1.1.0 this package and internal/dev/answers were copied as they were later.
package released
