//go:build nemesis

package test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/dev/linear"
	"github.com/scrip-engine/scrip/wire"
)

// witnesses ask any node about one code after another, and write down what they asked and were
// told. Each asks once: what gets no answer stays open in the history, and may happen at any
// later time, or never.
type witnesses struct {
	c       *client.Client
	patient *client.Client // asks again until there is an answer
	history linear.History
	over    sync.WaitGroup
	stop    chan struct{}
	subject atomic.Int64

	mu       sync.Mutex
	asked    map[int64]int  // guarded by mu; by subject
	open     map[int64]int  // guarded by mu; of those, without an answer
	problems []error        // guarded by mu
	undone   []string       // guarded by mu; changes that a node has said not to have made
	sorts    map[string]int // guarded by mu; answers by their kind, for the log
}

const (
	witnessCount = 4
	// A subject is left when so many questions about it have no answer, so that with those on
	// their way there are at most linear.UnknownsMax.
	leaveAtOpen  = linear.UnknownsMax - witnessCount
	leaveAtAsked = 250
	usesOfEach   = 3
)

func witness(ctx context.Context, c, patient *client.Client, seed uint64) *witnesses {
	w := &witnesses{c: c, patient: patient, stop: make(chan struct{}), asked: map[int64]int{}, open: map[int64]int{}, sorts: map[string]int{}}
	for i := range witnessCount {
		rng := rand.New(rand.NewPCG(seed, uint64(1000+i)))
		w.over.Go(func() { w.ask(ctx, i, rng) })
	}
	return w
}

// one is a single witness.
type one struct {
	*witnesses
	id   int
	rng  *rand.Rand
	n    int
	at   int64
	made bool           // the code is known to exist
	mine []linear.Input // redemptions of the present subject, to be asked for again or given back
}

func (w *witnesses) ask(ctx context.Context, id int, rng *rand.Rand) {
	o := &one{witnesses: w, id: id, rng: rng, at: -1}
	for {
		select {
		case <-w.stop:
			return
		default:
		}
		if now := w.subject.Load(); now != o.at {
			o.at, o.mine, o.made = now, nil, false
			// Campaigns are there before anybody asks about their code. Created twice is as good.
			err := settledBy(ctx, func() error { return o.campaign(ctx) })
			if err != nil && keyOf(err) != wire.KeyDuplicateFound {
				w.problem(fmt.Errorf("create the campaign of subject %d: %w", now, err))
				return
			}
		}
		if !o.act(ctx) {
			<-time.After(pauseBetween) // who was refused does not ask again at once
		}
	}
}

func (w *witnesses) problem(err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.problems) < 20 {
		w.problems = append(w.problems, err)
	}
}

func (o *one) name() string { return fmt.Sprint("subject-", o.at) }
func (o *one) code() string { return fmt.Sprint("SUBJECT-", o.at) }

func (o *one) campaign(ctx context.Context) error {
	_, err := o.patient.CreateCampaign(ctx, &wire.CampaignCreate{Name: o.name(), Voucher: &wire.CampaignVoucher{
		Type: wire.VoucherDiscount, Redemption: wire.RedemptionLimit{Quantity: wire.Some[int64](usesOfEach)},
		Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](100)}}}, client.Key(o.name()))
	return err
}

// act asks one thing, and reports whether there was an answer.
func (o *one) act(ctx context.Context) bool {
	in := linear.Input{Code: o.code()}
	o.n++
	switch p := o.rng.IntN(100); {
	case p < 10:
		in.Kind, in.Limit = linear.Create, usesOfEach
	case p < 45:
		in.Kind, in.Key = linear.Redeem, fmt.Sprintf("w%d-%d", o.id, o.n)
	case p < 60 && len(o.mine) > 0:
		m := o.mine[o.rng.IntN(len(o.mine))]
		in.Kind, in.Redemption = linear.Rollback, m.Redemption
	case p < 70 && len(o.mine) > 0:
		in.Kind, in.Key = linear.Redeem, o.mine[o.rng.IntN(len(o.mine))].Key
	case p < 80 && o.made:
		in.Kind, in.On = linear.SetEnabled, o.rng.IntN(3) > 0
	case p < 90 && o.byCode():
		in.Kind = linear.Get
	default:
		in.Kind = linear.Validate
	}
	op := o.history.Begin(o.id, in)
	out, err := o.send(ctx, &in)
	refusal, answered := refusalOf(err)
	unknown := !answered && client.IsUnknown(err)
	switch {
	case answered:
		out.Refusal = refusal
		op.End(out)
		o.made = o.made || refusal != linear.NotFound
		if in.Kind == linear.Redeem && refusal == linear.OK {
			in.Redemption = out.Redemption
			o.mine = append(o.mine, in)
		}
	case unknown && in.Kind != linear.Get && in.Kind != linear.Validate: // stays open
	case unknown, client.IsUnavailable(err):
		op.Drop()
		o.left(&in, err)
	default:
		op.Drop()
		o.problem(fmt.Errorf("%+v: neither an answer nor a failure that a client can act on: %w", in, err))
	}
	o.count(answered, unknown, in.Kind)
	return answered
}

// left notes what a node has said not to have done: the first thing to look at where a history
// has something that nobody did.
func (o *one) left(in *linear.Input, err error) {
	if in.Kind == linear.Get || in.Kind == linear.Validate {
		return
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	o.undone = append(o.undone, fmt.Sprintf("client %d %+v: %v", o.id, *in, err))
}

func (o *one) count(answered, unknown bool, kind linear.Kind) {
	o.mu.Lock()
	defer o.mu.Unlock()
	sort := "not done"
	if answered {
		sort = "answered"
	} else if unknown {
		sort = "unknown"
	}
	o.sorts[sort]++
	if answered || unknown {
		o.asked[o.at]++
	}
	if unknown && kind != linear.Get && kind != linear.Validate {
		o.open[o.at]++
	}
	if o.open[o.at] >= leaveAtOpen || o.asked[o.at] >= leaveAtAsked {
		o.subject.CompareAndSwap(o.at, o.at+1)
	}
}

// byCode: of every second subject the code is switched, of the others its campaign.
func (o *one) byCode() bool { return o.at%2 == 0 }

func (o *one) send(ctx context.Context, in *linear.Input) (out linear.Output, err error) {
	switch in.Kind {
	case linear.Create:
		_, err = o.c.AddVoucher(ctx, o.name(), in.Code, new(wire.GenerateRequest))
	case linear.Redeem:
		var r *wire.RedeemResponse
		if r, err = o.c.Redeem(ctx, client.ForCode(in.Code, "", &wire.Order{Amount: wire.Some[int64](1000)}), client.Key(in.Key)); err == nil {
			out.Redemption, out.Replayed = r.Redemptions[0].ID, r.Redemptions[0].Replayed
		}
	case linear.Rollback:
		_, err = o.c.Rollback(ctx, in.Redemption, nil)
	case linear.SetEnabled:
		err = o.turn(ctx, in)
	case linear.Get:
		var v *wire.Voucher
		if v, err = o.c.Voucher(ctx, in.Code); err == nil {
			out.Used, out.On = v.Redemption.RedeemedQuantity, v.Active
		}
	case linear.Validate:
		var v *wire.ValidationResponse
		if v, err = o.c.Validate(ctx, client.ForCode(in.Code, "", &wire.Order{Amount: wire.Some[int64](1000)})); err == nil && !v.Valid {
			err = v.Redeemables[0].Result.Error
		}
	}
	return out, err
}

func (o *one) turn(ctx context.Context, in *linear.Input) (err error) {
	switch {
	case o.byCode() && in.On:
		_, err = o.c.EnableVoucher(ctx, in.Code)
	case o.byCode():
		_, err = o.c.DisableVoucher(ctx, in.Code)
	case in.On:
		_, err = o.c.EnableCampaign(ctx, o.name())
	default:
		_, err = o.c.DisableCampaign(ctx, o.name())
	}
	return err
}

// refusalOf reads an error that is an answer.
func refusalOf(err error) (linear.Outcome, bool) {
	if err != nil && (client.IsUnknown(err) || client.IsUnavailable(err)) {
		return 0, false
	}
	switch keyOf(err) {
	case "":
		return linear.OK, err == nil
	case wire.KeyNotFound:
		return linear.NotFound, true
	case wire.KeyVoucherDisabled:
		return linear.Disabled, true
	case wire.KeyQuantityExceeded:
		return linear.Exhausted, true
	case wire.KeyDuplicateFound:
		return linear.Duplicate, true
	case wire.KeyAlreadyRolledBack:
		return linear.RolledBack, true
	}
	return 0, false
}

// finish ends the witnesses and looks for an order that agrees with all that they were told (P1).
func (w *witnesses) finish() error {
	close(w.stop)
	w.over.Wait()
	err := w.history.Check(searchMax)
	if err != nil {
		err = fmt.Errorf("%w\nnot done, as they were told:\n%s", err, strings.Join(w.undone, "\n"))
	}
	return err
}
