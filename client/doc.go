// Package client is the Go client of Scrip's REST surface.
//
// It promises:
//
//   - C1 Every change carries an idempotency key: the caller's, or one that is
//     drawn before the first attempt. All attempts of a call carry the same key,
//     so a retry can never redeem twice (P3).
//   - C2 A call ends in one of three ways (P5): a result; an *Error that means
//     not done; or an *Error that IsUnknown recognises, with the key to ask again
//     with. A silence after a change was sent is unknown, never "failed". Once an
//     attempt is unknown, a later "not done" of the same call cannot say what
//     becomes of that attempt, so the call stays unknown (Error.Unsettled).
//   - C3 A refusal is final and is not retried. Retries are bounded in
//     attempts and in time. A retry waits at least as long as Retry-After asks, and is
//     spread by chance so that clients do not come back together.
//   - C4 Every answer and every line of a stream has a bound (P10), and a transfer
//     in which nothing moves is ended.
//   - C5 Follow delivers every event at least once, in the stream's order, across
//     reconnects: it resumes after the last event that was handed out.
//   - C6 The token goes to the configured address alone: redirects are not
//     followed.
//
// A Client may be used from any number of goroutines. A method keeps none of its
// arguments after it returned, and its result belongs to the caller.
//
// The package refuses to cache, to decide anything about a code, and to log: it
// returns what happened. It imports only the wire types.
//
// # Files
//
// How a call is made:
//
//	client.go            makes a Client: addresses, key, options
//	call.go              sends one attempt, and reads the answer
//	retry.go             what is tried again, how often, and after which pause
//	errors.go            tells refusals, failures and unknown outcomes apart
//	unmet.go             attempts that have not reached the server, and what would help
//	stale.go             reads that may be a little old
//	transfer.go          files, and transfers in which nothing moves
//	lists.go             pages and filters of lists
//	limits.go            how long an answer may be
//
// The methods, by what they are about:
//
//	redemptions.go       redeems, validates, rolls back, returns
//	vouchers.go          codes, gift cards and their ledgers
//	campaigns.go         campaigns and their reports
//	promotions.go        discounts without a code
//	validation_rules.go  validation rules
//	qualifications.go    what a customer may use
//	publications.go      codes that are given to customers
//	customers.go         customers
//	orders.go            orders, and events that a shop sends
//	import_answers.go    lists with answers to their questions, and what a project remembers of these
//	automations.go       what happens by itself: birthdays, reminders, budgets
//	requests.go          what a second person releases, and codes that are kept for files
//	sold_cards.go        gift cards that orders and tills sell
//	pins.go              the wait of a card after wrong PINs, and the PINs that a job has drawn
//	liability.go         for accountants: the cards that had money at a date, what discounts and changed orders have cost
//	branches.go          branches, tills, and their sums of a day
//	catalog.go           products, collections, segments, categories, schemas
//	loyalty_tiers.go     the tiers of loyalty programs
//	loyalties.go         loyalty programs; earning_rules.go for what there are points, rewards.go what there is for
//	                     them
//	referrals.go         who has brought whom
//	jobs.go              files of codes, and jobs; rows.go files of other objects
//	history.go           files of orders and redemptions from before the shop moved here
//	exports.go           exports
//	events.go            lists and follows events
//	refusals.go          refused requests
//	project.go           settings, and several projects
//	keys.go              access keys; public_keys.go public keys
//	staff.go             the team
package client
