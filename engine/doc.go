// Package engine is the service: it routes a request to its shard, evaluates it,
// stamps it, proposes it and answers. It opens and owns everything below, and is
// a library too: Open embeds the whole in a Go program, without HTTP.
//
// What a caller is promised, for every method:
//
//   - P1: a success and a refusal take effect at one instant between call and
//     return. A refusal from memory is given only after a read index that
//     began after the call did.
//   - P2: no limit, budget or balance is exceeded, whatever fails. The shard counts.
//   - P3: the same key, the same anchor and the same request give the stored
//     outcome.
//   - P4: a success is on disk before it is returned.
//   - P5: an error is a *wire.Error and says whether nothing happened or whether
//     that is unknown. A context that ends after the command was handed over
//     makes it unknown.
//   - P7, P8: an acknowledged switch holds, an acknowledged code exists.
//
// The engine keeps nothing of a request after it returned. Methods may be called
// from any number of goroutines.
//
// # Where things are
//
// The work is done in engine/internal, where the doc.go of each part names its files:
//
//	core     who calls, and the one way to change the state
//	node     the process: disk, clock, other nodes, archive, erasures, backup
//	offers   codes, campaigns, promotions, redemptions, orders, customers, products
//	base     opens a data directory with these three; basetest does so for the tests of one part
//	handout  gives codes to people
//	loyalty  points, rewards, referrals
//	bulk     imports, exports, and other changes of many things
//	people   keys, the team, customers' own pages, mails, the audit log
//	events   events and webhooks
//	due      what is due: gift cards that orders sell, birthdays, reminders
//
// Each imports those above it in this list and none of the last five another, which internal/lint holds. What a part
// needs of one that it does not know is a function among its fields, which connect fills. Handout is no equal of the
// last five, since rewards, referrals and customers' pages all give codes.
//
// # Files
//
// This package puts the parts together, and shows what all of it does:
//
//	engine.go             opens the parts, and gives each what it needs of another
//	config.go             the settings of all of them
//	node_leader.go        which work one node does for all
//	node_status.go        what operators see of a server
//	node_metrics_….go     metrics that are read when somebody asks for them
//	node_capacity.go      how much memory and disk a server needs
//	node_keyring.go       keys of a directory that nobody serves
//	released.go           the types and methods of the parts, under the names that programs know
//	released_….go         the same, by part. None of them decides anything
package engine
