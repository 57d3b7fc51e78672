// Package views answers the questions that no single code can answer: the
// redemptions of an order, the vouchers of a campaign, the timeline of a code,
// redemptions by the minute. It reads the journals of a node's shards and keeps
// ordered lists with counts, and sums, in a Pebble of its own.
//
// A view decides nothing. Its answers were true at its watermark, and every
// answer carries the instant up to which it is complete; who needs the truth of
// now asks the shard. A caller that has just changed something waits for the
// change with WaitFor and then finds it in every list.
//
// # Invariants
//
//	V1  The content is a function of the journals' records up to the watermark:
//	    a view that was deleted and rebuilt has the same bytes. Neither the size
//	    of a batch nor the moment of reading shows.
//	V2  A record's entries, its counts and the watermark that covers it are one
//	    atomic write. The store has no log: a crash takes the batches that were not
//	    flushed, which are the newest, never a part of one; the follower reads
//	    their records again. The end of a campaign is the exception: it is cut into
//	    steps, and the watermark follows the last one.
//	V3  Positions in a list are never reused and never move. Something that
//	    leaves a list (a deleted code, a forgotten customer) or changes its
//	    status (a redemption that was rolled back) is marked where it stands. So
//	    a cursor stays good whatever is inserted or removed meanwhile.
//	V4  Totals are maintained, not counted: page 10,000 costs what page 1 costs,
//	    a search over counts. A filter that no list answers alone reads at most
//	    scanMax entries a page and says that its total is an estimate.
//	V5  Journals are read in order, by one follower a shard. Apply only calls
//	    Notify, which never blocks and allocates nothing; a view that is behind
//	    slows nobody.
//	V6  The directory may vanish. What is damaged, of another format or ahead of
//	    another history than the shard's is thrown away with a line in the log,
//	    and built again.
//	V7  What was owed on gift cards at an instant behind the watermark never changes,
//	    and what moved between two instants is the difference, to the minor unit.
//
// # Files
//
// Questions:
//
//	query.go                a page of a list, and which filters it has; plan.go which stored lists answer it
//	codes.go                codes of a campaign or a holder
//	endings.go              codes by their last four characters
//	order.go                all records of an order; whether something was redeemed on it
//	counts.go               uses, discounts and orders of a project or campaign
//	customer.go             the summary of a customer: how many orders, which was the last
//	customer_orders.go      an order counts once for a customer, also if several requests redeemed on it
//	customer_gifts.go       what a customer's gift cards have paid, by currency
//	rollup.go               sums by minute, hour and day, for reports
//	liability.go            what was owed on gift cards at a date; flow.go what moved it
//	owed.go                 what each card held at a date
//	takings.go              what was redeemed, given back and sold, by branch and till
//	position.go             where a page ended
//
// What a record changes in lists and counts:
//
//	project.go              redemptions and rollbacks
//	project_codes.go        codes that are made, changed and deleted
//	project_cards.go        money on gift cards
//	project_order.go        several codes on one order count it once
//	project_sale.go         orders that the shop writes down
//	project_publication.go  publications
//	project_end.go          the end of a campaign
//
// Following the journals:
//
//	follow.go               reads the journal of one shard
//	throttle.go             how much of a core it may take, and so how far lists are behind
//	journalreader.go        sequential reads from memory or the archive
//	writer.go               the state of one commit
//	cache.go                decoded values; scopecache.go adds a shortcut for new heads and counts
//	existencefilter.go      proves that a key is new; nursery.go holds its first value
//	writebuffer.go          sorts a commit; ingest.go writes a large one as a table
//	rebuild.go              throws a damaged store away and begins anew
//
// How lists are stored:
//
//	list.go                 a list of one shard; stream.go the part of it that a question is about
//	merge.go                several sorted lists as one
//	chunk.go                the entries; marks.go which of them have left the list
//	keys.go                 the keys of the store; values.go what they hold
//	store.go                the Pebble, and the version of its format; snapshot.go the store at one moment
//	views.go                opens, closes, and waits for a change to be in the lists
//	metrics.go              how far the lists are behind, as metrics
//
// # Throttling
//
// A redemption is worth more than its place in a list. While a journal grows quickly
// its follower works in slices of half a millisecond and rests after each: it takes a
// quarter of one core, more the further it is behind, and all of one from a million
// records or thirty seconds on. Projected records wait up to a second, to be written
// together with those behind them: a key costs less the more there are in a write. A
// caller that waits for a record ends the rest, and the record is written at once. The
// lag is in the metrics, and AsOf in every answer. See throttle.go.
//
// # What is bounded (P10)
//
// A commit holds about commitKeys keys, and a page at most pageMax entries. Memory grows with
// use, from under 2 MB to about 80 MB in a long sale. The bounds are 48 MB for Pebble (store.go),
// 48 MB for cached heads and counts, 35 MB for the write buffer and the nursery (writer.go), and
// 16 MB for the existence filter, or 48 MB beyond six million keys.
//
// # What it refuses to do
//
// It searches no text and opens no profile: names and addresses are encrypted, and
// a view has no key. It keeps no copy of a record: a list holds references, and
// the caller reads the record, or the code, from the shard.
package views
