// Package offers is what customers are offered and what becomes of it: codes, campaigns, promotions and their
// rules, redemptions, orders, customers and products. One question leads to the next, from a code to its
// campaign, the rules of that, the customer and the goods, so this is one package.
//
//   - O1 A redemption is evaluated here and decided in the log of its shard. What has changed meanwhile is
//     evaluated again (P1, P7): redeem.go lists the steps with their files, shard/apply_redeem.go decides.
//   - O2 The same key, the same anchor and the same request give the stored outcome (P3): replay.go.
//   - O3 What a customer is told is read from the record of the decision, and is the same again: answer.go.
//   - O4 Whoever may not change balances gives no money by a detour either: giving.go.
//   - O5 A list says as of when it is. An entry that was acknowledged before the call is in it (P8).
//
// A filter of a list names a field of its objects. select.go asks the objects themselves; what an index answers
// is a field of a query (types.go), for which views/query.go finds what matches.
//
// It imports the core and the node. What it needs of the parts that stand on it is Above.
//
// # Files
//
// A redemption, in the order of its steps, which redeem.go lists with their functions:
//
//	redeem.go                 the steps of a redemption, and when a request is evaluated again
//	code.go                   which code a text or an id means
//	code_read_out.go          codes that staff looks for without their dashes
//	code_pasted.go            spellings that are forgiven: other dashes for a hyphen, spaces, full-width signs, what nobody sees
//	customer_of_request.go    whose request it is: by id, source id, e-mail address or phone; guests
//	receipt.go                where the key of a request belongs, and what it was answered with
//	lookup.go                 what is read for a decision, when it is read again, and when a refusal is certain
//	part.go                   what is known of one code of a request on its way
//	stack.go                  which tiers a promotion stack stands for
//	stacking_apply.go         in which order several codes are applied, and which of them are left out
//	evaluate.go               what one code after the other takes off the order, and which are refused
//	command.go                what is written to the log
//	answer.go                 the answer, from what the log has; answer_several.go that for several codes
//	left_out.go               what an answer says of codes that were left out, also to a retry
//	steps.go                  what an order cost after each of its codes, and which of them paid
//	details.go                what is kept of the request and its order
//	buffers.go                the memory that one redemption leaves to the next
//
// What refuses a code, beside the checks of the shard (shard/check.go):
//
//	pin.go                    when a card needs its PIN, and what becomes of a wrong one
//	limits.go                 limits and budgets of a campaign: how often, up to which sum, in which period
//	identifier.go             limits once per phone, e-mail address or another text of the request
//	order_budget.go           a budget over the value of orders counts each order once
//	gift_budget.go            budgets where a gift card has another currency than its campaign
//	goods.go                  codes for goods of the order: free units, free shipping, when none is there
//	own_use.go                what the order has taken itself does not stand in its way when a shop asks again
//	rules.go                  whether validation rules are met; rules_limits.go the limits in them
//	schedule.go               the days and hours at which a campaign is open
//	past.go                   what a customer ordered before, for rules such as "first order"
//	schema_check.go           whether the metadata of a request are allowed
//	refuse.go                 what a refusal says: which limit, which date, which currency
//	shopper.go                what a shopper reads of a refusal; shopper_languages.go the sentences, in each language
//
// The same request again, and the same order again:
//
//	replay.go                 what a retry of a change is answered
//	replay_redemption.go      what a retry of a redemption is answered; the same key for another request
//	key_order.go              shops that send no keys: an order redeems a code once (idempotency_source)
//	paid.go                   a gift card that is redeemed again for one order: what earlier requests have left to pay
//	paid_steps.go             what codes of earlier requests do to the order of this one
//	message.go                what a message of a queue was answered, when it comes again
//	former.go                 ids of redemptions from before a restore
//
// Ways to ask and to redeem:
//
//	validate.go               what a code would give now
//	qualify.go                which offers and codes a customer can use on an order, and which is the best deal
//	qualify_offers.go         which offers a qualification looks at, and what it says of each
//	wallet.go                 why a code on the page of a customer is refused, at which times it holds, and how often
//	wallet_limits.go          what she reads of limits before they are reached
//	offered.go                all that a campaign can give; which promotions apply to an order
//	needs.go                  what a code is for, and what a request lacks for it
//	preflight_carts.go        sample carts of the products of a project
//	explain.go                why a code is refused: every check with what it wants and what there is
//	prospect.go               what would refuse a code for a customer, whatever she buys
//	dry_run.go                what a redemption would do
//	public.go                 what a shop's page may ask with a public key, what it is not told, and how many wrong guesses it has
//	batch.go                  many redemptions in one request; batch_customers.go their new customers
//	async.go                  redemptions that do not wait for the disk: the callback that answers
//	reservation.go            how long a session reserves codes, and for which request
//	reservation_take_over.go  when a customer's newer cart gets what her older one has reserved
//	reservation_end.go        what lets go of reserved codes before their time: a deleted code, a deleted campaign
//	reserved_period.go        reservations that began before midnight: in which period they count
//
// What is given back:
//
//	rollback.go               rollbacks of a redemption, whole or in part
//	rollback_order.go         rollback of all codes of an order
//	order_cancel.go           what happens to codes when a shop cancels the order
//	cancelled.go              redemptions for an order that is cancelled
//	return.go                 goods that come back: how much the customer, her gift card and budgets get
//	return_rules.go           whether the discount stands for what is left of the order after a return
//	return_sale.go            what the order was when it was sold, and what came back of it until now
//	return_whole.go           returns of an order that was redeemed on by several requests
//	return_dry_run.go         what a return would do
//	return_render.go          the answer of a return
//
// Codes, gift cards and loyalty cards:
//
//	voucher.go                finds a code, also for a change; what is said of a deleted one
//	voucher_create.go         makes a code; the same code for a retry
//	voucher_draw.go           draws the text of a new code, and again if it is taken
//	voucher_spec.go           what a new code may say of its value, limits, dates and holder
//	voucher_past.go           codes that were used before, here or in another system; whose a new code is
//	voucher_change.go         what can be changed of a code; enables, disables and deletes it
//	voucher_terms.go          discount and limits of a code after a change, and an older copy that would undo one
//	pin_change.go             gives a card a PIN, draws one or takes it away; ends the wait after wrong ones
//	closed.go                 warnings that a code which was made or enabled cannot be redeemed yet, or not any more
//	code_terms.go             rules, schedule and limits that a code has for itself
//	code_config.go            length, characters and pattern of codes
//	code_warning.go           codes that are too easy to guess; codes with a typing error
//	vouchers.go               the list of codes; how many codes and uses a campaign has
//	picture.go                QR codes and barcodes
//	balance.go                money or points that are put on a card or taken off by hand
//	coins.go                  a warning for amounts that no coin pays
//	transactions.go           the ledger of a card, and of all cards of a campaign
//	balance_cause.go          why the money on a card was changed: a sale, its end, goodwill
//	card_added.go             which gift card a customer may put in her own name
//	card_successor.go         the card that replaces a lost one, and the step that moves the money
//	timeline.go               all that happened to a code, and why
//	order_changes.go          when an order was changed or goods came back, and what was due
//	liability.go              what is owed on gift cards at a date
//	liability_cards.go        the same by card, as a list and as a file
//	deleted_card.go           who may still read about a gift card that is deleted
//	branch.go                 branches and tills; branch_day.go their sums of a day
//	branch_terms.go           codes that hold in some branches, and the budget of each
//	giving.go                 who may give money or points away
//	giving_cards.go           who may make, change or hand out cards that have money or points
//	release.go                which changes need a second person
//	release_campaign.go       which changes of campaigns do
//	release_many.go           what a change of many codes does, and to which
//	kept.go                   codes that are kept for a file
//
// Campaigns and their promotions:
//
//	campaign.go               finds, changes, enables and disables a campaign
//	campaign_create.go        what a new campaign has to say, by type
//	campaign_delete.go        what ends with a campaign
//	campaign_terms.go         what can be changed of a campaign, and what that means for its codes
//	display_name.go           what customers call a campaign
//	campaign_limits.go        how limits and reservations of a campaign are said
//	campaign_gifts.go         what the gift cards of a campaign have paid
//	campaign_totals.go        the summary of a campaign by the names of Voucherify's description
//	promotion.go              promotion tiers: discounts without a code
//	promotion_campaign.go     campaigns of the type PROMOTION, and their first tiers
//	promotion_redeem.go       how a tier is redeemed: its limits, its schedule, its hidden code
//	promotion_validate.go     whether one tier applies, as older clients ask
//	promotion_stack.go        several tiers under one id
//	preflight.go              tries a campaign before it starts; preflight_cost.go the most that it can cost
//	preflight_worth.go        what codes can give, each by its own terms
//	report.go                 a campaign by day
//	report_costs.go           what discounts have cost on some days, by campaign
//	overview.go               how all campaigns are going, and in which order; overview_week.go this week beside the last one
//	overview_progress.go      when a campaign needs somebody; overview_pace.go when its budget runs out
//	overview_codes.go         how often the codes of a campaign can be used in all; overview_refusing.go which limit refuses customers
//	used_up.go                when the rest of a limit is too little for one use
//	live.go                   a campaign as it goes, by second; live_nodes.go how fast and on which nodes
//	stacking.go               the project's rules for several codes on one order
//	category.go               categories, by which codes are sorted and excluded
//	publication_pool.go       which codes of a campaign are free to be given to a customer
//	published.go              how often a code was published, and what an event says of it
//
// Discounts and validation rules:
//
//	discount.go               what a discount may say; promo/discount.go has the types
//	discount_apply.go         which discount a code has: its own or its campaign's
//	discount_change.go        what a partial update makes of a discount
//	rule.go                   makes and changes validation rules
//	rule_assign.go            makes a campaign, code or tier follow a rule; rule_assignments.go lists what follows one
//	rule_scope.go             which items the discounts are for that follow a rule: its applicable_to
//	rule_try.go               tries a rule on orders before it is used
//
// Points and rewards, as far as a redemption has to know; the rest is in loyalty:
//
//	points.go                 points that a redemption spends
//	points_once.go            an order spends points once for the same thing, whatever the key
//	points_pay.go             points that pay: how much they take off an order, and how many that takes
//	points_together.go        a merged customer with two cards of one program spends the points of both
//	points_end.go             when points end (expire)
//	points_end_list.go        which points of a card end next, and which have ended
//	reward.go                 what points are spent for: the reward and its price
//	program.go                finds loyalty programs and their members; what only a program says of itself
//	loyalty_tier.go           in which tier a member is, and what she earns and pays there; loyalty_tier_end.go for how long
//	referral.go               referral programs: nobody refers herself; by which event a referral succeeds
//	loyalty_documents.go      what is kept of rewards and earning rules
//
// Customers:
//
//	customer.go               reads, changes, deletes and erases a customer
//	customer_identity.go      who is who: two names that lead to two customers, shared e-mail addresses and phones
//	customer_change.go        one change of a customer on its way, and its retry
//	customer_merge.go         makes two customers one: whose name and address stay
//	customer_encrypt.go       the key of each customer, which encrypts the profile
//	customer_texts.go         texts in metadata that are encrypted, and gone when the customer is erased
//	customer_counts.go        the summary of a customer: orders, redemptions, points
//	customers.go              the list of customers
//	erase_holders.go          what becomes of the gift cards of an erased customer
//	earlier_orders.go         what customers ordered before the shop moved here
//	consent.go                what customers agree to
//	profile.go                the customer as rules and segments see one: what is stored, and what the request says
//	segment.go                segments: groups of customers
//	segment_fields.go         by what a segment can choose customers, and a collection products: fields of filters
//	members.go                who is in a segment, what is in a collection; static lists
//
// Orders and products:
//
//	order.go                  orders as the shop writes them; which status counts as an order of the customer
//	order_compose.go          the record of an order, from what it was and what a request says
//	order_read.go             finds an order, and lists them
//	order_written.go          whose lines count where an order was written down and redeemed on with different ones
//	order_list.go             lists orders
//	order_bought.go           what was bought, if several requests redeemed on one order
//	order_paid.go             what a customer has paid, and what that is after a rollback
//	order_returned.go         what came back of an order
//	order_shares.go           what was taken off each line of an order that is read
//	order_gifts.go            free units that codes have added to an order
//	order_currency.go         in which currency an order is
//	order_copy.go             an older copy of an order that would undo what was said since
//	order_past.go             orders from before the shop moved here: they earn nothing
//	redeem_past.go            redemptions from before the shop moved here: they take nothing
//	redeem_sold.go            a sale that the shop has made already: it is written as given, within the limits
//	beyond_limit.go           the list of what such sales gave beyond the limits
//	sold_product.go           products that are gift cards; discounts leave them out
//	sold_cards.go             which gift cards an order sells, and which of them have ended
//	sold_wish.go              who gets such a card, when, and with which words
//	sold_limit.go             who may sell cards, and for how much in a day
//	sold_returned.go          cards that come back as goods do; what was spent of those that end
//	order_change.go           a redeemed order that changes: other lines, another amount, other codes
//	order_change_base.go      how the order was before the change
//	order_change_before.go    retries that meet a change, and points that were spent before it
//	order_change_evaluate.go  which discounts stay after the change, and how much they are then
//	order_change_lines.go     which lines of the changed order have these discounts
//	order_change_next.go      what the customer and her gift cards pay or get back for the change
//	order_change_past.go      what stays of redemptions from before the shop moved here
//	cart.go                   the order of a request, as discounts read it
//	gift_line.go              free items that a shop sends back as lines of the order
//	in_currency.go            amounts in another currency than they would be taken in
//	product.go                products and SKUs, and their prices
//	known.go                  finds the products of an order's lines, for rules and discounts
//	known_fill.go             name and price of a line that does not say them
//	product_names.go          products by what people call them
//	collection.go             collections of products; collection_category.go one of the products, or a segment of the customers, that have a word in their metadata
//	schema.go                 which metadata objects may have
//
// Lists, filters and searches:
//
//	select.go                 filters and sorting of any list
//	shape.go                  the names of fields in filters, sorting and exports
//	types.go                  what can be asked of lists of codes, campaigns, customers, orders, redemptions
//	redemptions.go            the list of redemptions; the timeline of a code
//	catalog.go                lists of campaigns, rules and other objects of the catalog
//	find.go                   the search of the console, over all kinds of objects
//	search.go                 what contains a text
//	named.go                  puts first in a list what a text names exactly, such as a whole code
//	cursor.go                 where a list goes on
//	event_cursor.go           where the stream of events goes on, or begins
//	moment.go                 how things stood at an earlier moment
//	history.go                finds old records in the archive
//
// Answers and events:
//
//	render.go                 a redemption and its order, as the API shows them
//	render_voucher.go         a code; render_campaign.go a campaign
//	render_promotion.go       a promotion tier
//	render_event.go           the type of an event, and what it says
//	render_deed.go            the events of what the server has done by itself; the addresses of the pages that they name
//	activity.go               which events the activity of a customer or a member has, and what they are called there
//	actor.go                  who made a change, also a former member of the team
//	refusals.go               the list of refused redemptions, and their counts; refusals_nodes.go those of other nodes
//	metrics.go                the metrics of redemptions
//	nodes.go                  how each node is, and whether the others can do without it
//
// The audit log:
//
//	audit.go                  which changes of balances are written down, and what is written later after a crash
//	audit_cards.go            new cards with money or points
//	audit_codes.go            codes that were changed, switched or deleted
//	note.go                   other changes: of customers, and by the operator
//
// For all of these:
//
//	recent_edits.go           whether somebody may save an older copy of an object that was changed since
//	unchanged.go              what an update of a campaign or a code may repeat, but not change
//	upsert.go                 changes an object, or creates it if there is none
//	days.go                   dates without a time: when a day begins and ends; time_zone.go by whose clock
//	name_list.go              lists of names in the settings of a project
//	bounds.go                 how large a command, a code and its limits may be
//	streams.go                downloads and event streams end with the key that opened them
//	default.go                the project default, and how a new project begins
//	defaults.go               whose defaults hold in a project, those of Scrip or of Voucherify, and what differs
//	above.go                  what this package asks of the parts above it
//	offers.go                 the type Offers and what it opens; work.go what the leader does
package offers
