package bench

import (
	"context"
	"errors"
	"net/http"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// driveEngine runs a job in process, with one goroutine per connection.
func driveEngine(ctx context.Context, j *Job, e *engine.Engine, s *Shape) (*Tally, error) {
	if err := j.Load.Check(); err != nil {
		return nil, err
	}
	j.Protocol = nil
	j.Live.start(j.Label, j.Load.WarmUp+j.Load.Duration)
	return driveCallers(ctx, j, func() (caller, error) { return &engineCaller{engine: e, shape: s, baseCall: e.Default()}, nil })
}

// engineCaller calls an engine directly, reusing its requests.
type engineCaller struct {
	engine   *engine.Engine
	shape    *Shape
	baseCall engine.Call
	text     []byte

	redeem   wire.RedeemRequest
	response wire.RedeemResponse
	validity wire.ValidationResponse
	batch    wire.BatchRequest
	results  wire.BatchResponse
	order    wire.Order
}

func (c *engineCaller) close() {}

func (c *engineCaller) call(ctx context.Context, op *Op, v *Verdict) {
	call := c.baseCall
	call.Minimal = !c.shape.Full
	switch op.Kind {
	case Redeem, Guess:
		call.Key = c.key(op.Key)
		c.classify(op, v, c.callRedeem(ctx, call, op), 0)
	case Batch:
		c.callBatch(ctx, call, op, v)
	case Validate:
		c.fill(&c.redeem, op, 0)
		err := c.engine.Validate(ctx, call, &c.redeem, &c.validity)
		if err == nil && !c.validity.Valid {
			v.Class, v.Name = Refused, []byte(declineKey(&c.validity))
			return
		}
		c.classifyError(op, v, err)
	case Rollback:
		call.Key = c.key(op.Key)
		_, err := c.engine.Rollback(ctx, call, string(op.ID), new(wire.RollbackRequest))
		c.classifyError(op, v, err)
	default:
		v.markUnknown(op.Kind, "lists and offers are measured over HTTP")
	}
}

func (c *engineCaller) callRedeem(ctx context.Context, call engine.Call, op *Op) error {
	if c.shape.orders == nil {
		c.fill(&c.redeem, op, 0)
	} else {
		c.text = c.shape.orders.appendBody(c.text[:0], c.shape, op)
		if err := c.redeem.Decode(c.text); err != nil {
			return err
		}
	}
	return c.engine.Redeem(ctx, call, &c.redeem, &c.response)
}

func declineKey(r *wire.ValidationResponse) string {
	for i := range r.Redeemables {
		if e := r.Redeemables[i].Result.Error; e != nil {
			return e.Key
		}
	}
	return ""
}

func (c *engineCaller) key(n uint64) string {
	c.text = c.shape.AppendKey(c.text[:0], n)
	return string(c.text)
}

func (c *engineCaller) fill(r *wire.RedeemRequest, op *Op, item uint64) {
	if len(r.Redeemables) == 0 {
		c.order.Amount = wire.Some(c.shape.Amount)
		*r = wire.RedeemRequest{Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher}}, Order: &c.order}
		if c.shape.Customers {
			r.Customer = new(wire.Customer)
		}
	}
	c.text = c.shape.Codes.Append(c.text[:0], op.Code+item)
	r.Redeemables[0].ID = string(c.text)
	if c.shape.Credits {
		r.Redeemables[0].Gift.Credits = wire.Some(op.Credits)
	}
	if c.shape.Customers {
		c.text = c.shape.AppendCustomer(c.text[:0], op.Customer)
		r.Customer.SourceID = string(c.text)
	}
}

func (c *engineCaller) classify(op *Op, v *Verdict, err error, item int) {
	if err != nil || len(c.response.Redemptions) != 1 {
		c.classifyError(op, v, err)
		return
	}
	c.recordRedemption(v, &c.response.Redemptions[0], item)
	v.ID = []byte(c.response.Redemptions[0].ID)
}

func (c *engineCaller) recordRedemption(v *Verdict, r *wire.Redemption, item int) {
	v.IDs, v.Items = append(v.IDs, xxhash.Sum64String(r.ID)), append(v.Items, item)
	if r.Gift != nil {
		v.Amount = r.Gift.Amount
	}
}

func (c *engineCaller) classifyError(op *Op, v *Verdict, err error) {
	var e *wire.Error
	switch {
	case err == nil:
	case !errors.As(err, &e):
		v.markUnknown(op.Kind, err.Error())
	case e.Outcome == wire.Unknown:
		v.markUnknown(op.Kind, e.Key)
	default:
		v.Class, v.Name = classOfKey(e.Key), []byte(e.Key)
	}
}

func (c *engineCaller) callBatch(ctx context.Context, call engine.Call, op *Op, v *Verdict) {
	if len(c.batch.Redemptions) != op.Count {
		c.batch.Redemptions = make([]wire.BatchItem, op.Count)
	}
	for i := range c.batch.Redemptions {
		it := &c.batch.Redemptions[i]
		c.fill(&it.RedeemRequest, op, uint64(i))
		it.IdempotencyKey = c.key(op.Key + uint64(i))
	}
	if err := c.engine.Services().Redemption.RedeemBatch(ctx, call, &c.batch, &c.results); err != nil {
		c.classifyError(op, v, err)
		return
	}
	for i := range c.results.Results {
		switch r := &c.results.Results[i]; {
		case r.Status == http.StatusOK && r.Redemption != nil:
			c.recordRedemption(v, r.Redemption, i)
		case r.Error != nil && r.Error.Outcome == wire.NotDone:
			v.Refusals++
			v.Name = []byte(r.Error.Key)
		default:
			v.LostItems = append(v.LostItems, i)
		}
	}
}
