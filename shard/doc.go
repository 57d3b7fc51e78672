// Package shard decides who may redeem. A shard is a deterministic state machine that
// holds the codes of a range of slots and applies one command after the other.
//
// A command carries everything it needs: identity, time and evaluated facts. The
// shard has no clock, no randomness and no disk. What it answers depends on the
// commands before and on nothing else, so every replica that applied the same
// entries holds the same state and gave the same answers (P1).
//
// Apply runs on one goroutine. Readers run beside it: a code, its counters and
// its receipts lie under one of 256 stripes, so that what a reader sees is a
// state that existed.
//
// # Files
//
// What decides a redemption:
//
//	apply_redeem.go           uses or reserves the codes of an order, all or none; the order of all that is asked
//	apply_redeem_examine.go   runs the checks on every code
//	check.go                  the checks of a code, in their order: PIN, enabled, dates, customer, holder, uses, balance
//	check_limit.go            the limits and budgets of a campaign
//	apply_redeem_use.go       what a redemption changes and leaves behind
//	apply_redeem_once.go      an order that is sent again without a key redeems once
//	apply_historical.go             a redemption from before the shop moved here: it counts, and nothing is checked
//	table_newest.go           whether the customer has ordered since the request was evaluated ("first order")
//	table_paid.go             whether something was redeemed on the order since ("a gift card pays once")
//	table_cancelled.go        whether the order was cancelled
//	budget.go                   what is refused when the memory is full, and how much of it is kept for redemptions
//
// The other commands, one a file:
//
//	apply.go                  what every command is asked first: too late, answered before, older than a change
//	apply_rollback.go         gives a redemption back
//	apply_return.go           gives an order back, or goods of it
//	apply_replace.go          an order that changes: has it redeem anew
//	apply_release.go          when a reservation ends, and what lets it go
//	apply_take_over.go        a newer cart of a customer gets what her older ones have reserved
//	apply_issue.go            makes codes, one or many; when a text is taken
//	apply_claim.go            binds a key to its request before the first of several changes
//	apply_message.go          a message of a queue is carried out once
//	apply_publish.go          which customer gets a code
//	apply_change.go           changes of a code: enable, update, delete, balance
//	apply_withdraw.go         takes codes out of use that are to be deleted
//	apply_pin.go              whether a PIN is right; how long a card waits after wrong ones
//	apply_campaign.go         what a shard knows of a campaign, and its counters; fences
//	apply_pending.go          points that come later
//	apply_transfer.go         moves points between two cards of one customer, and money to a card that replaces another
//	apply_expire.go           writes down that points have come or ended
//	apply_customer.go         creates, changes and merges customers
//	apply_erase.go           erases a customer
//	apply_sale.go             an order as the shop writes it, and events of customers
//	apply_archive.go          lets old records go
//	apply_settings.go         the memory budget, and the generation of ids
//
// Commands as they are in the log:
//
//	command.go                the kinds of commands and their header
//	command_redeem.go         redeem one code, roll back, create a code
//	command_order.go          redeem or reserve the codes of an order, with what was evaluated for them
//	command_replace.go        an order that changes
//	command_return.go         undo an order, take goods back, let a reservation go
//	command_change.go         enable, update, delete, balance; fences and campaigns; erase a customer
//	command_withdraw.go       take codes out of use
//	command_customer.go       a customer
//	command_publish.go        give codes to a customer
//	command_import.go         codes of a job
//	command_sale.go           an order of the shop, an event
//	command_message.go        a command that came as a message of a queue
//	command_spec.go           what a code says of itself; command_opening.go how it was used before
//	command_reply.go          what a command is answered
//	command_verify.go         reads a command before it is proposed
//	command_coder.go          writes and reads fields; command_cursor.go those of variable length
//	since.go                  which commands older nodes cannot read; testdata/since lists fields and tags, too
//
// Records, which commands leave in the journal:
//
//	record.go                 what a record has
//	record_order.go           what a redemption took, so that it can be given back
//	record_sale.go            by which name the records of one order are found
//	record_earned.go          why an order changed the points of a card
//	record_cards.go           the gift cards that an order has sold
//	record_cause.go           why the money on a gift card was changed
//	record_action.go            what the server has done since it was due
//	record_location.go            in which branch and at which till something was done
//	record_referred.go        who has brought a customer
//	record_import.go          codes of an import that have something of their own
//	record_former.go          ids from before a restore
//	record_archived.go        how an old record is found
//	record_compress.go            packs long fields
//
// The state in memory:
//
//	table_layout.go           the row of a code, and its locks; stripes.go locks several
//	table_extra.go            what a code has beyond its row: balance, limit, dates, holder
//	table_terms.go            the discounts and limits that a code had before they were changed
//	table_pin.go              the PIN of a card, and what was tried
//	table_lots.go             points that end (expire), in lots (buckets): which are spent first, how many ends a card has
//	table_pending.go          points that are not there yet
//	table_meter.go            what limits have counted, and when that is forgotten
//	table_meter_shared.go     an order that several codes count once
//	table_publication.go      which codes of a campaign a customer has
//	table_reservations.go     what sessions have reserved
//	key_check.go              idempotency keys whose records were archived early
//	archive_early.go          the position of early archiving, and memory pressure
//	table_receipts.go         how long a key is remembered, and what it was answered
//	table_untouched.go        when the text of a deleted code is free again
//	table_customer.go         customers; table_customer_names.go the names that lead to them
//	table_customer_merged.go  which ids are one customer
//	table_journal.go          the records
//	table_index.go            finds a row by a hash; table_index_grow.go makes room
//	table_rows.go             rows that never move; table_arenas.go in which memory they lie
//	memory.go                 how much memory is taken; capacity.go how much something would take
//	limits.go                 bounds that only the shard knows
//
// Readers beside Apply:
//
//	read.go                   codes, campaigns and jobs
//	read_customer.go          customers, and who has used a code
//	read_free_codes.go        codes that nobody has
//	read_order.go             limits and reservations, before an order is proposed
//	read_records.go           records
//	prefetch.go               asks for memory that will be needed
//	bloom_filter.go           tells the engine which codes there are
//
// Snapshots, and the machine as a whole:
//
//	snapshot.go               the state at one moment, while it changes
//	snapshot_write.go         the format
//	snapshot_restore.go       loads one; snapshot_restore_slot.go codes, customers and records
//	snapshot_reservations.go  reservations and limits in it
//	snapshot_digest.go        a hash of the state, to compare nodes
//	join.go                   makes one state of those of several logs: the journal; join_state.go the rest
//	shard.go                  the type Shard, time, and memory for the next entry
//
// # Invariants
//
//	S1  Same commands, same state, same replies.
//	S2  Time goes back only by an entry that says so: else now = max(last, stamp) (P9).
//	S3  No change before the last check; a refusal leaves nothing behind, not
//	    even a journal record. All that it does is let time pass, and with it
//	    what is over: receipts, reservations, the counts of past periods. A wrong PIN is counted (S16).
//	S4  Refusals follow the order of coupon.Precedence (P6).
//	S5  0 ≤ uses ≤ limit when a use is granted, balance ≥ 0, for every code and
//	    every customer of it (P2).
//	S6  Every code was issued by a record, and every redemption its code.
//	S7  The filter learns a code before its creation is answered, and decides
//	    nothing (P8).
//	S8  A key is answered once per anchor and replayed the same while it is
//	    remembered (P3). First answer and replay are made from one record.
//	S9  Two machines at one index have one digest, also when one of them was
//	    restored from a snapshot on the way.
//	S10 One snapshot at a time; it shows the state at the moment of the snapshot, whatever changes
//	    while it is written. Restore takes every snapshot that Apply can lead to,
//	    and refuses what no command could have made.
//	S11 What is archived is older than every key's memory, and gone from the state
//	    on every replica alike: no way leads to it any more. Its memory is given
//	    back when it is durable in the node's history. Apply never reads it; what a command needs of it the proposer read before
//	    and brought along, or is told to look again.
//	S12 What a limit has counted is what redemptions took of it and did not give
//	    back. What is reserved is the sum over the reservations that are not over, and it
//	    stands in nobody's way but that of others.
//	S13 A name leads to one customer at most, whoever had it first. What a customer
//	    counts for is the sum over all ids that were merged, also under limits.
//	S14 No answer, id, snapshot or digest depends on how many shards the memory has.
//	S15 A message of a queue that has changed something is known from that change on: here while its record is in
//	    memory, and then in the history.
//	S16 A PIN is compared here and nowhere else, one after the other. So three different wrong ones in a row make the card
//	    wait, however many come at once. What was evaluated before a card got its PIN is evaluated again.
//	S17 A record is named by its id. Whatever keeps its sequence instead is renumbered when logs are joined: join.go.
//
// # Memory
//
// Rows lie in an arena outside the Go heap and never move. A single-use code of
// a campaign is a row of 20 bytes, its text and 6 bytes in an index; what some
// codes have beyond that (a balance, a limit, dates, a holder) is an extra block of their
// own. What a limit beyond the code's own has counted is a row of 32 bytes a name.
// Journal records, which are receipts, redemptions and events at once, are
// append-only until an Archive lets the old ones go to the history
// (apply_archive.go). All this is
// grouped by slot, and the slots lie in shards of memory of their own (table_arenas.go).
// Reservations, which are few and short, lie on the Go heap, and so does a list of the cards
// whose points end.
//
// What counts against the budget is the records, not the arena: so all replicas
// are full at the same command. The last 64th is kept for switching off, deleting
// and giving back.
//
// # What it refuses to do
//
// It evaluates no rules and no discounts, and knows no names of campaigns: those
// are facts that a command brings, vouched for by the catalog index they were
// read at and by the fence that refuses older ones (P7).
package shard
