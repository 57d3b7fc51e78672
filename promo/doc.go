// Package promo answers one question: what do these discounts and gift cards take
// off this order? It is arithmetic and nothing else. It holds no state, starts no
// goroutine, reads no clock and draws no chance, so every node that asks gets the
// same answer, and the answer may be computed outside the log and carried into it
// (P9).
//
// Evaluate is for one code and Stack for several; Sale says what goes back when a
// part of the order does. Period finds the day, week or month in which a use counts.
// Rules say whether an order may have the discount at all.
//
// Money is an integer of the currency's minor unit. There is no float and no
// division by a hundred in here: JPY 500 is five hundred yen, USD 500 is five
// dollars, and the code cannot tell them apart.
//
// # Invariants
//
// Code and tests cite them by number.
//
//	M1  0 ≤ total ≤ amount. A discount takes what is left and no more.
//	M2  Σ lines = whole: the discounts of the lines and of what no line names
//	    add up to the discount of the order, to the last minor unit.
//	M3  No line is discounted by more than its amount.
//	M4  A cap holds after rounding: round half up once for all that is discounted,
//	    split by largest remainder, ties by line order. The cap of an order comes
//	    before the split, the cap of a line after it, and the cap of all lines last.
//	M5  Nothing overflows: products are 128 bits wide, and an order that cannot
//	    be written exactly in JSON (2^53−1) is refused, not wrapped.
//	M6  Same discount, same order, same result; AppendDiscount gives the same
//	    bytes for the same discount on every node and in every version.
//	M7  In a stack, each code is computed from what those before it left. The order
//	    and the recorded steps say everything that the stack's result says.
//	M8  The refunds of a sale are never negative, and once everything came back they
//	    are what was paid.
//
// # What it refuses
//
// FromRequest and Validate refuse a combination that means nothing with invalid_voucher
// and name the field. A field that would discount or restrict is never ignored. A
// discount that could never take anything off is refused as well, and so is an
// order without anything that the discount is for: a code that applies
// "successfully" and changes nothing is a support ticket.
//
// # Files
//
// Discounts, as they are said:
//
//	discount.go          the types of discounts, and which files a new one needs
//	names.go             the names of types and effects
//	request.go           a discount from a request and into an answer
//	validate.go          which fields belong to which type and effect
//	target.go            the products, SKUs and collections that a discount is for
//	scope.go             the lines and units that a validation rule leaves to it; scope_request.go reads them, codec_scope.go stores them
//	ref.go               the units that a discount gives free; shipping
//	buy.go               what must be bought: buy three, get one
//	currency.go          amounts in several currencies
//	known.go             what the catalog adds to lines: products, collections
//	limits.go            how many products, rules and values there may be
//
// What they take off:
//
//	order.go             what an evaluation reads; result.go what it writes
//	evaluate.go          how much a code takes off: percent, amount, fixed price; the cap. coupon/money.go rounds
//	items.go             off single lines; which is the cheapest in offers of v1.1.0, else goods.go
//	split.go             how a discount is shared between the lines
//	unit.go              which units are free
//	goods.go             whether shipping, fees and free units count as bought; which article is the cheapest or the dearest ("3 for 2")
//	coin.go              whole forints: amounts that coins can pay
//	gift.go              how much a gift card pays
//	most.go              the most that one use can take off
//
// Several codes, changes and returns:
//
//	stack.go             several codes, one after the other
//	step.go              what one code did to the order, to be shown again
//	stack_again.go       codes that stay when an order changes
//	refund.go            what a return gives back, in money and to gift cards
//	recompute.go         a return that computes the discount anew for what the customer keeps
//
// Time:
//
//	interval.go          from when until when
//	period.go            when a day, week, month or year of a limit begins
//	schedule.go          on which days and at which hours a campaign is open; schedule_request.go reads that: a night that passes midnight is two entries
//
// Validation rules, which say whether an order may have the discount:
//
//	rules.go             asks the conditions on the order
//	rules_customer.go    conditions on the customer: age, segment, earlier orders
//	rules_lines.go       conditions on products, prices and quantities
//	rules_redemption.go  conditions on time, metadata and key of the redemption, and limits in rules
//	rules_logic.go       and, or, not; which condition is to blame
//	rules_value.go       the operators, such as $more_than
//	rules_values.go      what may stand behind them, by what a rule is about
//	rules_request.go     reads the rules of a request
//	rules_names.go       the names of all rules
//	rules_message.go     what a refused customer is told
//	needs.go             what discounts and rules ask of a sale, as amounts and goods
//	terms.go             what a discount gives for free, and to how many articles it is limited
//	rules_words.go       conditions in words, for explain
//	rules_unmet.go       what rules ask beside an order, for the page of a customer
//	rules_offers.go      what a customer would have to add to meet the rules
//	past.go              what rules know of a customer's earlier orders
//
// Filters, of lists, segments and collections, and schemas:
//
//	filter.go            the operators of a filter, for texts, numbers and states
//	filter_date.go       those for dates, such as "more than 30 days ago"; on which day a birthday is, also of 29 February
//	schema.go            which metadata are allowed
//	schema_text.go       metadata from a file; schema_erase.go what stays of them when a customer is erased
//
// Stored forms:
//
//	codec.go             a discount; codec_2.go what its newer formats have
//	codec_refund.go      what was given back; codec_step.go what a code did
//	reader.go            reads all of them
//	errors.go            errors of discounts
package promo
