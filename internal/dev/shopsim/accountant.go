package shopsim

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Server is the healthy server that an accountant audits.
type Server interface {
	// Send returns the response to a resolved request. A GET reflects all earlier writes.
	Send(Request) (status int, body []byte)
	Now() time.Time
	Advance(time.Duration)
	// Await returns once a background job is done.
	Await(done func() bool)
}

// Accountant keeps a shop's books from the API's responses, and checks the invariants in findings.go.
// It never calculates a discount. Until Close, its own requests change nothing.
type Accountant struct {
	server   Server
	shop     *shop // a copy of the workload's, with its own random stream
	ids      IDs
	opened   time.Time
	findings *Findings

	catalog   *catalogBook
	exchanges int // so far

	books    []*orderBook          // oldest first
	orders   map[string]*orderBook // by source ID
	terms    map[string]*exchange  // the request that last set each campaign's discount
	funds    map[string]int        // issued and added to each gift card
	sessions map[string]bool       // keys of all reservations
	booked   map[string]string     // the result's ID for each idempotency key
}

// NewAccountant returns an accountant for a server that has not yet run the workload's setup.
func NewAccountant(w Workload, server Server) *Accountant {
	s := newShop(w.seed)
	s.dice = newDice(w.seed, accountantStream)

	findings := NewFindings()

	return &Accountant{
		server:   server,
		shop:     s,
		ids:      IDs{},
		opened:   server.Now(),
		findings: findings,
		catalog:  newCatalogBook(),
		orders:   map[string]*orderBook{},
		terms:    map[string]*exchange{},
		funds:    map[string]int{},
		sessions: map[string]bool{},
		booked:   map[string]string{},
	}
}

// Findings returns the results so far.
func (a *Accountant) Findings() *Findings { return a.findings }

// Perform sends an operation and records it, unless it has an unbound placeholder.
func (a *Accountant) Perform(op Operation) {
	request, bound := a.ids.Resolve(op.Request)
	if !bound {
		return
	}

	check := a.Watch(op)

	status, body := a.server.Send(request)
	a.Record(op, status, body)

	if op.Job != nil && status < http.StatusMultipleChoices {
		a.awaitJob(*op.Job)
	}

	check()
}

func (a *Accountant) awaitJob(status Request) {
	resolved, _ := a.ids.Resolve(status) // the job has started, so it is bound

	a.server.Await(func() bool {
		var job struct{ Status string }
		a.fetch(resolved, &job)

		return job.Status == "DONE"
	})
}

// Watch prepares the checks that compare the states before and after an operation. Call check once
// the operation is recorded and its job is done, before the clock advances.
func (a *Accountant) Watch(op Operation) (check func()) {
	switch {
	case op.editsTerms() && !op.isUnbooked:
		return a.watchEdit(op)
	case op.Kind == kindChange && a.canUndoChange(a.orders[op.order]):
		return a.watchChange(a.orders[op.order])
	default:
		return func() {}
	}
}

// Record enters the server's response to an operation in the books.
func (a *Accountant) Record(op Operation, status int, body []byte) {
	op.Kind = cmp.Or(op.retries, op.Kind)
	if op.Kind == kindRead || op.isUnbooked {
		return
	}

	x := a.decode(op, status, body)
	if id, isRetry := a.booked[op.Key]; isRetry {
		book := a.bookOf(op.order)
		wasRolledBack := slices.Contains(redemptionKinds, x.Kind) && x.reply.Key == "already_rolled_back" && book.hasEnded(id)
		book.require(retriesReplay, x.resultID() == id || wasRolledBack, "%s", x)

		return
	}
	if x.succeeded() {
		a.remember(x, body)
	}

	if op.order == "" {
		a.recordStaffAction(x)
		return
	}

	a.recordOrderOperation(x)
}

func (a *Accountant) recordOrderOperation(x *exchange) {
	book := a.bookOf(x.order)
	uses := len(book.uses)
	book.record(x, a.server.Now())

	isNew := len(book.uses) > uses
	if isNew {
		a.recordDiscounts(book, x)
	}

	if book.quote != nil {
		a.checkEchoedQuote(book, x.body)
	}
	if isNew && slices.Contains(redemptionKinds, x.Kind) && x.sent.Options.Automatic {
		a.checkResends(book, x, x.body)
	}
	if x.Kind == kindRedeem {
		a.checkPricing()
	}

	a.checkSaleUses(book, x)
	a.checkRepeatedChange(book, x)
	a.maybeProbe(book, x)
}

// Close checks the reports, reverses every order, and checks that nothing remains.
func (a *Accountant) Close() {
	a.checkReports(reportsAddUp)
	a.reverseOrders()
	a.checkReports(fullReversal)
	a.checkNothingHeld()
	a.CheckPaidOrders()
	a.checkBacktest()
	a.checkOverLimitSales()
	a.CheckReportedSales()
	a.CheckLatePayments()
}

// remember stores the keys and IDs of a successful operation.
func (a *Accountant) remember(x *exchange, response []byte) {
	if x.Key != "" {
		a.booked[x.Key] = x.resultID()
	}
	if x.Binds != "" {
		a.ids.bind(x.Binds, cmp.Or(x.reply.Parent.ID, x.reply.ID, x.reply.Job), x.firstID())
		a.ids[placeholder(x.Binds+orderTotal)] = strconv.Itoa(x.reply.Order.Total)
		a.ids.bindOrder(x.Binds, response)
	}

	switch x.Kind {
	case kindReserve:
		a.sessions[x.sent.Session.Key] = true
	case kindRelease:
		delete(a.sessions, path.Base(x.Path))
	}
}

func (a *Accountant) recordStaffAction(x *exchange) {
	if !x.succeeded() {
		undoesNothing := x.Kind == kindPlan && strings.Contains(x.reply.Details, "nothing to undo") // see G1
		mayFail := slices.Contains(staffKinds, x.Kind) || undoesNothing
		a.newTrail(x).require(validResponses, mayFail, "the request failed")

		return
	}

	a.catalog.record(x)

	switch {
	case x.Kind == kindTopUp:
		a.funds[path.Base(path.Dir(x.Path))] += x.sent.Amount
	case x.Kind == kindErase || x.Kind == kindWithdraw:
		for _, book := range a.orders {
			book.quote = nil // it may be bound to that customer or offer
		}
	case x.Kind == kindEdit && len(x.sent.Limits) > 0:
		a.noteEditedLimit(path.Base(x.Path))
	case x.sent.discount() != discountTerms{}:
		a.terms[cmp.Or(x.sent.Name, path.Base(x.Path))] = x
	case x.sent.Voucher.Gift.Amount > 0:
		a.funds[x.sent.Name] = x.sent.Voucher.Gift.Amount
	}
}

func (a *Accountant) bookOf(order string) *orderBook {
	if book := a.orders[order]; book != nil {
		return book
	}

	book := &orderBook{
		id:         order,
		till:       newTill(),
		lostPoints: a.lostPoints,
		probed:     map[invariant]*trail{},
		given:      map[string]int{},
	}
	book.trail = a.newTrail(history{a.catalog, book})

	a.orders[order] = book
	a.books = append(a.books, book)

	return book
}

func (a *Accountant) newTrail(entries ...fmt.Stringer) *trail {
	return &trail{findings: a.findings, entries: entries}
}

func (a *Accountant) decode(op Operation, status int, body []byte) *exchange {
	a.exchanges++
	x := &exchange{Operation: op, status: status, body: body, sequence: a.exchanges, at: a.server.Now()}

	resolved, _ := a.ids.Resolve(op.Request) // it was sent, so it is bound
	err := errors.Join(x.decodeRequest(resolved.Body), x.decodeResponse(body))
	if len(x.reply.Results) > 0 {
		a.unwrapBatch(x)
	}

	// A deleted tier has only its ID.
	for i, m := range x.reply.Redemptions {
		x.reply.Redemptions[i].Tier.Name = cmp.Or(m.Tier.Name, a.catalog.tiers[m.OfferID])
	}

	evidence := a.newTrail(x)
	if book := a.orders[op.order]; book != nil {
		evidence = book.trail
	}
	evidence.require(validResponses, err == nil && x.status < http.StatusInternalServerError, "%s (%v)", x, err)

	return x
}

// unwrapBatch replaces the response to a batch with that to its only item. For several codes, a batch
// returns only the parent, so the children are read.
func (a *Accountant) unwrapBatch(x *exchange) {
	result := x.reply.Results[0]
	sale := result.Redemption

	x.status = result.Status
	x.reply = reply{Key: result.Error.Key, Order: sale.Order}
	x.reply.Parent.ID = sale.ID

	if sale.code() != "" {
		x.reply.Redemptions = []movement{sale}
	}

	for _, id := range sale.Order.Redemptions[sale.ID].Stacked {
		var child movement
		a.fetch(get("/v1/redemptions/"+id), &child)
		x.reply.Redemptions = append(x.reply.Redemptions, child)
	}
}

// try sends one of the accountant's own requests, which may be declined.
func (a *Accountant) try(kind Kind, r Request) *exchange {
	resolved, _ := a.ids.Resolve(r) // the setup binds all offers
	status, body := a.server.Send(resolved)

	return a.decode(Operation{Kind: kind, Request: r}, status, body)
}

// fetch sends a request that must succeed, and decodes its response into result unless that is nil.
func (a *Accountant) fetch(r Request, result any) {
	status, body := a.server.Send(r)

	var err error
	if result != nil {
		err = json.Unmarshal(body, result)
	}

	a.newTrail(r).require(validResponses, err == nil && status < http.StatusMultipleChoices, "%d %s (%v)", status, body, err)
}
