package offers

import (
	"context"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// The steps of a redemption, for one code as for thirty:
//
//	 1 may this caller do this now             admit              core/access.go
//	 2 which codes, all on one shard           findCodes          code.go
//	 3 who is the customer                     IdentifyCustomer   customer_of_request.go
//	 4 under which key, and where it is kept   identifyRedemption core/key.go, receipt.go
//	 5 read catalog, codes, receipts, limits   LookUp             lookup.go
//	   ask the shard about each PIN            checkPINs          pin.go
//	 6 sort and filter by the stacking rules   sort, newFilter    stacking_apply.go
//	   evaluate one code after the other       evaluate           evaluate.go
//	 7 would the shard refuse?                 ExaminePart        shard/check.go, shard/check_limit.go
//	   then confirm leadership, look again, and refuse            (P1, no disk)
//	 8 one command for all codes               command            command.go
//	   stamp, propose, wait for the disk       propose            raftstore
//	 9 the shard decides                       applyRedeem        shard/apply_redeem.go
//	10 answer from the records                 answer             answer.go
//
// Validations, dry runs and explanations take the same steps up to 7. In the log it is all
// codes or none: what the mode PARTIAL leaves out was left out before.

// AttemptsMax bounds how often a request is evaluated again because something changed
// under it: a campaign edited, a code changed, time passing an edge. Each redemption that
// takes from the same gift card changes what the codes behind the card are computed from.
const AttemptsMax = 40

// Redemption is one request on its way. It is pooled: the next one gets what stands in reused, and nothing else.
type Redemption struct {
	*reused
	E        *Offers
	call     core.Call
	C        *core.Call // call
	req      *wire.RedeemRequest
	customer CustomerRef
	profile  profileCache // of the customer, for rules
	order    *wire.Order  // of the request, with what is known of its products
	id       core.Identity
	session  session

	// How far the request goes.
	dryRun    bool // it explains, and may not reserve whatever it names
	Reads     bool // it stops before the log: nothing is used nor reserved
	validates bool // it asks for an offer: a refusal is its answer, no error
	isPast    bool // it has happened before the shop moved here: redeem_past.go
	isSold    bool // the shop has made the sale already: redeem_sold.go
	offering  bool // the server picks the codes, to show what somebody could use: offered.go
	// What rules ask of the order, or of the customer, is left out: qualify.go.
	AnyOrder, anyCustomer bool
	// So is where and how the code is redeemed: prospect.go.
	anySale bool
	// tried stands for the campaign of its ordinal: engine/internal/offers/preflight.go.
	tried *catalog.Campaign
	// firstOrder is what is supposed of the customer on whom it is tried.
	firstOrder wire.Opt[bool]

	View    catalog.View // that everything is evaluated with
	project *catalog.Project
	partial bool       // codes that are refused are left out
	at      shard.Spot // where the caller is
	branch  string     // the id of that branch

	wanted  []wire.Redeemable // what is to be redeemed
	stacked coupon.Hash       // of the first promotion stack that the request names; zero for none

	group     *core.ShardGroup // of all codes; nil when no code can have any of the names
	Parts     []part           // the codes, in the order of the request
	priced    coupon.Outcome   // whether the order has an amount
	ofGoods   bool             // the code that is evaluated means goods, see goods.go
	anchor    anchor
	earlier   earlier    // what the customer ordered before
	paid      paidBefore // by the cards, and other codes, for the same order
	cancelled bool       // the shop has written the order down as cancelled
	known     knownOrder // the currency of the order
	shares    bool       // see shareOrder
	// stepsBefore are the steps on the stack that are of earlier requests.
	stepsBefore int
	replaces    *replacement // a change of an order; else nil
	ofChange    bool         // the receipt is of a change of its order

	Now     int64         // for which it is evaluated
	open    int64         // sessions that the customer has besides this one
	full    *shard.Check  // too many sessions
	Proved  bool          // leadership was confirmed after the request arrived
	seen    uint64        // how far the journal had come before the last look; see key_order.go
	receipt *shard.Record // what the key was answered with; nil for nothing
	blamed  *part         // what a refusal is about

	brief      *briefParts   // for a brief answer; nil for memory of its own
	began      time.Time     // where the stages are observed
	proposed   time.Time     // the last attempt
	committing time.Duration // in the log, all attempts together

	Async async // of one whose caller does not wait
}

func (e *Offers) NewRedemption(c *core.Call, req *wire.RedeemRequest) *Redemption {
	r, ok := e.pool.Get().(*Redemption)
	if !ok {
		r = &Redemption{reused: new(reused)}
	}
	r.E, r.call, r.C, r.req, r.wanted = e, *c, &r.call, req, req.Redeemables
	return r
}

// Release keeps the memory for the next request, and nothing that belongs to this one.
func (r *Redemption) Release() {
	pool := &r.E.pool
	r.reused.trim()
	*r = Redemption{reused: r.reused}
	pool.Put(r)
}

// Redeem uses the codes of a request once, durably, all or none of them, or says why not.
// out is filled on success.
func (e *Offers) Redeem(ctx context.Context, c core.Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	if req.Dry || req.Now != 0 {
		return e.dryRun(ctx, &c, req, out)
	}
	if req.Sold {
		return e.redeemSold(ctx, &c, req, out)
	}
	r := e.NewRedemption(&c, req)
	r.began = time.Now()
	defer r.Release()
	if err := r.Begin(ctx); err != nil {
		return r.failed(err)
	}
	reply, err := r.Run(ctx)
	return r.conclude(&reply, err, out)
}

// conclude turns the outcome into the answer and counts it.
func (r *Redemption) conclude(reply *shard.Reply, err error, out *wire.RedeemResponse) error {
	decided := time.Now()
	defer r.E.Metrics.stages(r, decided)
	if err != nil {
		return r.failed(err)
	}
	r.E.Metrics.redeemed(reply.Replayed)
	err = r.Answer(reply, out)
	r.E.Metrics.replied(decided)
	return err
}

// Begin does what does not depend on the state: steps 1 to 4.
func (r *Redemption) Begin(ctx context.Context) error {
	err := r.start(ctx)
	if err != nil && r.E.core.KnowsMore(ctx, r.View) {
		return r.start(ctx)
	}
	return err
}

func (r *Redemption) start(ctx context.Context) error {
	if err := r.E.core.MayEvaluate(ctx, r.C, core.RoleUser); err != nil {
		return err
	}
	if len(r.req.Redeemables) == 0 {
		return core.NamesNothing(r.C)
	}
	r.View = r.E.core.Catalog.View()
	r.project = ProjectOf(r.C, r.View)
	if err := r.findCodes(); err != nil {
		return err
	}
	r.Parts[0].Ref.expect()
	return r.identify()
}

// identify finds whose redemption it is and under which key: steps 3 and 4.
func (r *Redemption) identify() error {
	if err := r.checkSold(); err != nil {
		return err
	}
	if r.isPast = r.req.Past; r.isPast {
		if err := r.mayTellPast(); err != nil {
			return err
		}
	}
	if err := r.findCustomer(); err != nil {
		return err
	}
	r.id = r.E.identifyRedemption(r.C, r.project, r.req)
	r.id.Fingerprint = r.saidOf(r.customer.Mark())
	r.prepareQueries()
	if err := r.checkSchemas(); err != nil {
		return err
	}
	return r.checkKept()
}

func (r *Redemption) findCustomer() error {
	customer, err := r.E.IdentifyCustomer(r.C, r.project, r.req.Customer)
	if err != nil {
		return err
	}
	if r.customer = customer; r.group != nil {
		r.customer.createdWith(r.E, r.group)
	}
	return nil
}

// Run repeats steps 5 to 9 until there is an answer that holds.
func (r *Redemption) Run(ctx context.Context) (shard.Reply, error) {
	for range AttemptsMax {
		if reply, known, err := r.Decide(ctx); known {
			return reply, err
		}
		reply, err := r.Propose(ctx)
		if err != nil {
			return reply, err
		}
		if done, err := r.Settle(ctx, &reply); done {
			return reply, err
		}
	}
	return shard.Reply{}, r.keepsChanging()
}

func (r *Redemption) keepsChanging() error {
	return core.Fail(r.C, wire.KeyUnavailable, "The code was modified concurrently; try again")
}

// Propose hands the command to the log and waits until it is durable and decided.
func (r *Redemption) Propose(ctx context.Context) (shard.Reply, error) {
	cmd, err := r.Prepare(ctx)
	if err != nil {
		return shard.Reply{}, err
	}
	reply, err := r.E.core.Propose(ctx, r.group, cmd)
	return reply, r.landed(err)
}

// Prepare does what has to be done before the command, and encodes it.
func (r *Redemption) Prepare(ctx context.Context) ([]byte, error) {
	if err := r.ready(ctx); err != nil {
		return nil, err
	}
	cmd, err := r.Command()
	r.proposed = time.Now()
	return cmd, err
}

// ready asks whether anything may change now, and makes the customer known.
func (r *Redemption) ready(ctx context.Context) error {
	if err := r.E.core.MayChange(r.C); err != nil {
		return err
	}
	if err := r.notePaying(ctx); err != nil {
		return err
	}
	if err := r.shareOrder(ctx); err != nil {
		return err
	}
	if err := r.bringPoints(ctx); err != nil {
		return err
	}
	return r.E.SettleCustomer(ctx, r.C, &r.customer, r.group)
}

// landed takes note of what the log did.
func (r *Redemption) landed(err error) error {
	r.committing += time.Since(r.proposed)
	if err != nil {
		r.buffers.command = nil // the log may still hold it
		return core.Replication(r.C, err)
	}
	return nil
}

// Settle reads the shard's answer. Not done means: look again.
func (r *Redemption) Settle(ctx context.Context, reply *shard.Reply) (done bool, err error) {
	switch reply.Outcome {
	case coupon.OK:
		if reply.Replayed {
			return r.replayed(reply)
		}
		return true, nil
	case coupon.Stale:
		if err := r.E.core.CatLog.WaitApplied(ctx, reply.CatalogIndex); err != nil {
			return true, core.Replication(r.C, err)
		}
		return false, nil
	case coupon.Reevaluate, coupon.LookAgain:
		return false, nil
	case coupon.TooLate:
		return true, core.Fail(r.C, wire.KeyUnavailable, "The command waited too long in the queue")
	}
	check := shard.Check{Outcome: reply.Outcome, Scope: reply.Scope, Refuses: true}
	switch {
	case ofRequest(reply.Outcome):
		return true, r.refusalOfCode(&r.Parts[0], &check)
	case r.partial:
		return false, nil // the next look sees it too, and leaves the code out or tells why none is left
	case reply.Scope != shard.ScopeSessions && r.proposedAt(reply.Part).ofRule(reply.Take):
		return false, nil // the next look sees it too, and asks the rules
	}
	if reply.Scope == shard.ScopeSessions {
		r.full = &check
	} else {
		p := r.proposedAt(reply.Part)
		p.check, p.take = check, reply.Take
	}
	return true, r.refuse()
}

// ofRequest reports a refusal that is not about one of the codes: everything else is.
func ofRequest(o coupon.Outcome) bool {
	return o == coupon.KeyConflict || o == coupon.CapacityExceeded || o.Internal()
}
