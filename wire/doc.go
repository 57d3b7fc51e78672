// Package wire holds what travels between a client and Scrip: the requests, the
// answers and the error keys of the REST surface, in Voucherify's shapes. The
// server, the Go client, the command line and the bench harness share it, so
// that a field has one name, one type and one rule.
//
// It promises:
//
//   - W1 No decoder panics, whatever the bytes. A body that is refused yields a
//     *FieldError that names the offending field by its path
//     ("order.items[3].quantity") and the error key to answer with.
//   - W2 Integers are exact. 10, 10.0 and 1e1 are ten; 10.5, 1e-1 and anything
//     beyond ±(2^53−1) are refused. No number ever passes through a float.
//   - W3 null means absent, except for a field that is declared to tell null
//     from absent (redemption.quantity, and what a PUT may clear).
//   - W4 A field nobody knows is ignored. A field of Voucherify's that would
//     restrict, lock or discount and that this version does not carry out is
//     refused with not_supported, never ignored: a limit that the caller asked
//     for and that is silently dropped gives money away (not_supported.go). So is
//     another name for a field that limits, ends, spends or discounts
//     (names_table.go).
//   - W5 A key that occurs twice in one object is refused. JSON leaves its
//     meaning open, and two parsers that disagree about an amount are a hole.
//   - W6 Answers carry every field that a strict generated client requires. A
//     field that was cleared is absent.
//   - W7 Canonical gives equal bytes for equal JSON values, so a fingerprint
//     over them survives another key order or other white space in a retry.
//
// Ownership: decoded strings and Raw values of the hot requests (redeem,
// validate, batch, rollback) may alias the body. They live as long as the body
// does. A server whose body belongs to the connection copies the body once and
// decodes the copy; then everything decoded may be kept. AppendJSON methods
// append to the slice that they are given and keep nothing.
//
// The package refuses to decide anything about the business: it knows what a
// negative amount looks like, not whether a code may be redeemed. It has no state. Of the project it
// imports coupon, and for files internal/importer/csvrows, internal/importer/spelling and internal/importer/vocabulary.
//
// The encoders of frequent answers are generated from the struct tags (encode.go). The decoders of
// the hot requests are written by hand: most of their fields also accept what shops send beside the
// form, and a generator would be longer than what it replaces.
//
// # Files
//
// Errors, and what is refused:
//
//	keys.go               error keys; keys_table.go their status and text, and whether a retry helps
//	errors.go             the body of an error
//	not_supported.go      fields of Voucherify's that this version refuses
//	unknown_fields.go     fields that nobody knows: which are ignored, which refused
//	names_table.go        other names of fields; those of columns are in internal/importer/vocabulary; names.go how to ask for them
//	nearest.go            which word a misspelt one was probably meant to be
//	field_suggestion.go        shows what to write in place of another program's field
//	significant_names.go     names that may mean money, a limit or an end; csv_column_stats.go columns that may, by their cells
//	placeholder.go        texts that programs write where there is nothing: "undefined"
//
// How bodies are read and written:
//
//	reader.go             what the decoders of the hot requests have in common; fields.go for their fields
//	decode.go             Decode, for all other requests, by struct tags
//	loose.go              values that clients write in another type: numbers as ids, numbers in quotes
//	append.go             writes answers; encode.go is made from the struct tags
//	opt.go                fields that tell null from absent
//	patch.go              changes of metadata, key by key
//	canonical.go          when two JSON values are equal
//	number.go             exact numbers
//	time.go               instants and whole days
//	member.go             members of any JSON object
//	bounds.go             how long and deep a message may be
//	prefer.go             Prefer: return=minimal
//	options.go            what a request wants of its answer (expand), and whether refused codes are left out
//
// Redemptions and orders:
//
//	redeem_request.go     the body that redeems, validates and explains
//	redemption.go         a redemption; batch.go many at once
//	rollback.go           rollbacks
//	return.go             returns of goods
//	validation.go         the answer of a validation; redeemable_result.go what it says of each code
//	explain.go            every check with what it wants and what there is
//	session.go            reservations, and how long one is asked for
//	qualification.go      what a customer may use
//	order.go              the order of a request; which statuses an order has
//	order_amounts.go      amounts as text, in major units, with tax: what they mean
//	order_put.go          an order as the shop writes it, and events that a shop sends
//	order_change.go       a redeemed order that changes
//	offline_sale.go       what a shop has given for a sale that is made already, and what of it is no redemption
//	request.go            what a second person releases, and codes that are kept for files
//	order_calculated.go   an order as discounts left it
//	refusal.go            refused requests
//
// Codes and offers:
//
//	voucher.go            a code
//	voucher_history.go    what a code brings along that was used before
//	voucher_import.go     codes in a JSON list, and what they may not leave open
//	campaign.go           campaigns; campaign_totals.go their summary by the names of Voucherify
//	limit.go              limits of a campaign: scopes, measures, periods
//	schedule.go           days and hours at which a campaign is open
//	discount.go           discounts
//	promotion.go          discounts without a code
//	stacking.go           the project's rules for several codes
//	validation_rule.go    validation rules; assignments.go what follows them
//	publication.go        codes that are given to customers; a customer's wallet
//	overview.go           how campaigns are going, and this week beside the last one
//	report.go             a campaign by day; preflight.go before it starts
//	liability.go          what is owed on gift cards
//	branch.go             branches, tills, and their sums of a day
//	transaction.go        the ledger of a card
//
// Customers, points, products:
//
//	customer.go           customers, and their summary (CustomerSummary), whose fields a segment can ask for
//	consent.go            what customers agree to
//	segment.go            segments, categories and metadata schemas
//	needs.go              what a code is for, and what a request lacks for it
//	product.go            products, SKUs and collections
//	loyalty.go            points, and when they end; earning.go for what there are points
//	loyalty_tier.go       the tiers of a program, and for how long members keep them
//	reward.go             what there is for points
//	referral.go           who has brought whom, and what for
//
// For who runs it:
//
//	event.go              the types of events, and what an event says
//	trial_event.go        test events
//	webhook.go            webhooks; sink.go queues and tables
//	automation.go         what happens by itself: birthdays, reminders, budgets
//	sold_card.go          gift cards that are sold: their product, what the buyer says, what has become of them
//	source.go             queues that commands come from, and the types of commands
//	mail.go               waiting mails, and their texts
//	list.go               lists; saved_filter.go filters with a name
//	find.go               the search of the console
//	async.go              jobs; matching.go changes of all codes that match
//	export.go             exports
//	project.go            settings of a project; management.go several projects
//	oauth.go              access keys and bearer tokens; public_key.go public keys
//	staff.go              the team, and signing in
//	portal.go             the page of a customer
//	audit.go              the audit log
//	node.go               nodes
//
// Files of codes (CSV) as a whole. Package internal/importer/spreadsheet parts their rows and cells:
//
//	csv_reader.go         rows and cells for jobs that earlier versions began
//	csv_analysis.go          reads a file to find out how it is meant
//	csv_analyzer.go     what 5000 or 01/02 means, by all rows; what a file would lose
//	csv_checks.go         commas, semicolons or tabs there; else internal/importer/spreadsheet/text.go
//	csv_invalid_codes.go      rows that are no codes: sums, notes, errors of a spreadsheet
//	csv_row_cache.go          remembers rows that say the same
//	csv_sheet.go          cells that a spreadsheet (Excel) would run as a formula, or change
//	import_reading.go     what a request can say of its file, and what the report says
//	import_questions.go   what is asked about a list, and the answers
//	csv_gaps.go           an empty limit or balance; csv_fixes.go corrections of single rows; csv_warnings.go rows to look at
//	csv_offers.go         -10%, a free item, two for one; csv_schedule.go days of the week and hours in words
//	csv_classify.go          what is understood without asking; csv_mappings.go what an answer makes of a column
//	import_conditions.go  columns that become a validation rule
//	import_list.go        files in JSON
//
// Which column a header means:
//
//	csv_header_column.go  by its name
//	csv_header_words.go   in longer names: Card balance
//	csv_headers.go        with a unit: Amount (EUR); which of two columns is the value
//	csv_units.go          cents or euros
//	csv_persons.go        a column of persons: whether it restricts the code
//
// What a column sets:
//
//	csv_voucher.go        makes a code of a row; csv_finish.go what several columns say together
//	csv_columns.go        value, dates, limits
//	csv_conditions.go     what the order must be like; csv_terms.go where a value says it: £5 off £25
//	csv_targets.go        the products and collections that a discount is for, or not
//	csv_expiration.go           first and last days, also in words: end of March, 12 months
//	csv_history.go        what the code brings along
//	csv_uses.go           how often it can be used, or was
//	csv_states.go         whether it is active, and until when
//	csv_kinds.go          which kind of code and discount; csv_kind_questions.go by answers, and side by side
//	csv_export_paths.go   the columns of an export that somebody has chosen
//	csv_code.go           the code itself
//
// How a cell is read:
//
//	csv_cells.go          amounts and counts
//	csv_numbers.go        numbers as people write them; csv_scientific.go with an exponent
//	amount.go             money as people write it: €1,250.00
//	csv_dates.go          day, month and year, and in which order; csv_years.go years of two digits
//	csv_birthdate.go      birthdates
//	column_dates.go       dates of other files than those of codes
package wire

//go:generate go run ../internal/dev/jsongen Redemption RedeemResponse Rollback RollbacksResponse ValidationResponse VoucherValidation Qualification QualifiedList Voucher Discount Error RedeemRequest RollbackRequest Order
