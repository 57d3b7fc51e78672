package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

func hashText(id string) uint64 { return xxhash.Sum64String(id) }

// settle retries each write with an unknown outcome, using its original idempotency key.
func (a *auditor) settle(ctx context.Context, pending []Pending) error {
	ctx, cancel := context.WithTimeout(ctx, settleTimeout)
	defer cancel()
	for i := range pending {
		p := &pending[i]
		if err := a.settleOne(ctx, p); err != nil {
			return fmt.Errorf("audit: retry key %s: %w", a.shape.Key(p.Op.Key), err)
		}
	}
	return nil
}

func (a *auditor) settleOne(ctx context.Context, p *Pending) error {
	key := a.shape.Key(p.Op.Key)
	if p.Op.Kind == Rollback {
		err := a.admin.Rollback(ctx, key, p.ID)
		if err == nil {
			a.rolledBack = append(a.rolledBack, use{id: hashText(p.ID), code: p.Op.Code, amount: p.Op.Credits})
		}
		return a.unlessRejected(err)
	}
	req, err := a.shape.retry(&p.Op)
	if err != nil {
		return err
	}
	r, err := a.admin.Redeem(ctx, key, req)
	if err != nil {
		return a.unlessRejected(err)
	}
	a.Settled++
	u := use{id: hashText(r.ID), code: p.Op.Code}
	if r.Gift != nil {
		u.amount = r.Gift.Amount
	}
	a.acked = append(a.acked, u)
	return nil
}

func (a *auditor) unlessRejected(err error) error {
	var response *wire.Error
	if client.IsRefusal(err) || client.IsNotFound(err) || errors.As(err, &response) && response.Outcome == wire.NotDone {
		a.Refused++
		return nil
	}
	return err
}

// retry returns the request that was sent for op.
func (s *Shape) retry(op *Op) (*wire.RedeemRequest, error) {
	r := new(wire.RedeemRequest)

	switch {
	case s.shop != nil:
		var visit shopload.Visit
		s.fillVisit(&visit, op)
		return r, r.Decode(s.shop.AppendBody(nil, s.callOf(Redeem), &visit))
	case s.orders != nil:
		return r, r.Decode(s.orders.appendBody(nil, s, op))
	}

	return s.request(op), nil
}

// request must match the original request exactly for the idempotency key to replay.
func (s *Shape) request(op *Op) *wire.RedeemRequest {
	r := &wire.RedeemRequest{
		Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: s.Codes.Code(op.Code)}},
		Order:       &wire.Order{Amount: wire.Some(s.Amount)},
	}
	if s.Credits {
		r.Redeemables[0].Gift.Credits = wire.Some(op.Credits)
	}
	if s.Customers {
		r.Customer = &wire.Customer{SourceID: string(s.AppendCustomer(nil, op.Customer))}
	}
	return r
}

// codeUsage is net of rollbacks.
type codeUsage struct {
	code   uint64
	uses   int64
	amount int64
}

func (a *auditor) usageByCode() []codeUsage {
	slices.SortFunc(a.found, func(x, y storedRedemption) int { return order(x.code, y.code) })
	var out []codeUsage
	for _, f := range a.found {
		if len(out) == 0 || out[len(out)-1].code != f.code {
			out = append(out, codeUsage{code: f.code})
		}
		if last := &out[len(out)-1]; !f.undone {
			last.uses++
			last.amount += f.amount
		}
	}
	return out
}

func (a *auditor) checkLimits() {
	for _, s := range a.usageByCode() {
		set := a.setOf(s.code)
		if set.Limit > 0 && s.uses > set.Limit {
			a.addViolation("P2: %s has %d uses, and a limit of %d", a.shape.Codes.Code(s.code), s.uses, set.Limit)
		}
		if set.Balance > 0 && s.amount > set.Balance {
			a.addViolation("P2: %s gave %d, of a balance of %d", a.shape.Codes.Code(s.code), s.amount, set.Balance)
		}
	}
	for _, set := range a.sets {
		if set.units.total > 0 {
			a.checkUnits(set)
		}
	}
	if int64(len(a.rolledBack)) != a.RolledBack {
		a.addViolation("%d rollbacks were acknowledged or settled, and %d redemptions are listed as rolled back", len(a.rolledBack), a.RolledBack)
	}
}

func (a *auditor) setOf(code uint64) *Set {
	for _, s := range a.sets {
		if code >= s.First && code < s.First+s.Count {
			return s
		}
	}
	panic(fmt.Sprintf("B4: code %d was accepted but belongs to no set", code))
}

// checkCounters checks voucher counters against the listed redemptions, for the most used codes and a
// sample of the rest.
func (a *auditor) checkCounters(ctx context.Context) error {
	all := a.usageByCode()
	slices.SortStableFunc(all, func(x, y codeUsage) int { return int(y.uses - x.uses) })
	step := max(1, len(all)/sampleMax)
	for i := 0; i < len(all); i++ {
		if i >= sampleMax/2 && i%step != 0 {
			continue
		}
		if err := a.checkCounter(ctx, all[i]); err != nil {
			return err
		}
	}
	return nil
}

func (a *auditor) checkCounter(ctx context.Context, s codeUsage) error {
	code := a.shape.Codes.Code(s.code)
	v, err := a.admin.Voucher(ctx, code)
	if err != nil {
		return fmt.Errorf("audit: read %s: %w", code, err)
	}
	a.Checked++
	if v.Redemption == nil || v.Redemption.RedeemedQuantity != s.uses {
		a.addViolation("P2: %s counts %+v, and %d uses are listed", code, v.Redemption, s.uses)
		return nil
	}
	set := a.setOf(s.code)
	if set.Balance > 0 && (v.Gift == nil || v.Gift.Balance.Value != set.Balance-s.amount || v.Gift.Balance.Value < 0) {
		a.addViolation("P2: %s has %+v, and %d of %d were taken", code, v.Gift, s.amount, set.Balance)
	}
	return nil
}
