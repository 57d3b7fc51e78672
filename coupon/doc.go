// Package coupon has the words of Scrip and nothing that moves: codes, ids,
// hashes, outcomes, money, instants and every hard bound. It imports no other
// package of the project.
//
// # The words
//
//   - code: what a customer types and a checkout redeems. It has an issued form,
//     which is shown, and a folded form, which is compared and hashed.
//   - voucher: a code with what it is worth and the limits of its use.
//   - campaign: what vouchers are issued under; it is opened, paused and closed.
//   - redemption: one use of a voucher.
//   - rollback: a redemption is undone, whole or in part.
//   - return: the customer sends goods of an order back, while its codes stay used.
//   - holder: the customer to whom a voucher was given, alone or first.
//   - reservation: uses and money that are kept for a checkout which is under way. The
//     API calls what owns them a session.
//   - request: what a caller sends. It may be retried under its key.
//   - key: the idempotency key, which makes the retries one request. The request
//     id, in contrast, only names one attempt in logs.
//   - fingerprint: 64 bits of the parsed request; one key with two fingerprints
//     is a conflict.
//   - receipt: what is remembered of a success, under its key.
//   - outcome: the answer to an understood request: a success or a refusal. A
//     refusal is an answer; an error means that there is no answer.
//   - slot: one of 4,096 parts of the code space, where something lives for ever.
//   - shard: one deterministic machine that decides for the slots it owns. A
//     group replicates it.
//   - catalog: the machine for what is small and the same everywhere: projects,
//     keys, campaigns, rules.
//   - command: one change as it is proposed. An entry is a batch of commands in
//     the replicated log.
//   - stamp: the time that the leader wrote into an entry. It goes back only when an operator corrects a wrong clock.
//   - journal: the changes of a shard in order: receipts, records and events at
//     once.
//   - fence: a mark on a shard that makes commands evaluated before a change of a
//     campaign be evaluated again.
//   - basis: which fields of which record an evaluation read, and their version.
//
// # The promises
//
// Code and tests cite the promises P1 to P10 by number; docs/concepts/guarantees.md has them.
//
// # Invariants
//
//   - C1 the same text gives the same folded code, hash and slot in every version
//     of the program: tables of Unicode and of currencies are copies kept here.
//   - C2 normalising twice is normalising once.
//   - C3 ParseID gives back what FormatID made, and refuses everything else.
//   - C4 numbers are exact integers; nothing is a float but an entropy shown to
//     people.
//   - C5 no function reads a clock, draws chance or does I/O of its own: chance
//     comes from the reader that is passed in.
//
// Everything here is safe for concurrent use unless it says otherwise.
//
// # Files
//
//	outcome.go           every refusal: key, status, text and precedence, and how to add one
//	code.go              letter case and outer blanks of a typed code, and what is no code; other spellings: engine/internal/offers/code_pasted.go
//	unicode.go, nfc.go   letters beyond ASCII in codes; typed.go signs that no keyboard has
//	pattern.go, draw.go  length and characters of generated codes, and chance; pattern_check.go check characters
//	hash.go, secret.go   in which slot something lives, by keyed hashes
//	pin.go               what a PIN looks like, what is kept of it, and how one is drawn
//	id.go                ids like v_… that outsiders cannot guess
//	contact.go           when two e-mail addresses or phone numbers are the same
//	money.go, number.go  exact amounts, percentages and how they are rounded
//	currency.go          currencies and their decimals
//	instant.go           times
//	fingerprint.go       whether a request is the same as before
//	limits.go            the hard bounds: lines of an order, length of a code, how long a key is remembered
package coupon

//go:generate go run ../internal/dev/unicodegen -out .
