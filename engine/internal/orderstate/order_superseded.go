package orderstate

import (
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// A shop's order sync often lags behind a change that was made elsewhere, such as in the console. Storing its
// lines would undo the change's goods but not its money, and the next change would settle that money again.

// SupersededNotice explains a write whose items and amount were ignored.
const SupersededNotice = "The items and amount were ignored, because they repeat a version of the order that a change has replaced. " +
	"To restore that version, use POST /v1/orders/{id}/changes."

// RepeatsSuperseded reports whether a write has the goods or amount of a version that a change has replaced,
// and not the current ones.
func (svc *Service) RepeatsSuperseded(c *core.Call, p *catalog.Project, o *ShopOrder, req *wire.OrderPut) (bool, error) {
	if isCancelled := o.Sale != nil && o.Sale.IsCancelled(); isCancelled || len(req.Items) == 0 && !req.Amount.Set {
		return false, nil
	}

	if mayBeChanged := o.Sale != nil || o.WasChanged(); !mayBeChanged {
		return false, nil
	}

	if isChanged, err := o.HasMember(ledger.Redemption.IsReplaced); !isChanged || err != nil {
		return false, domain.WireError(c, err)
	}

	l, err := o.Ledger()
	if err != nil {
		return false, domain.HistoryError(c, err)
	}

	if !l.IsActive() && !endsWithoutCodes(l) {
		pending, err := svc.pendingSale(c, p, o)
		if isUndone := pending == nil; isUndone {
			return false, err
		}
	}

	superseded, err := svc.supersededVersions(c, p, o, l)
	if err != nil {
		return false, err
	}

	return repeats(ledger.AsOrdered(&req.Order), l, superseded), nil
}

// repeats reports whether an order is one of the superseded versions. Its goods decide that, and else its amount.
func repeats(order *wire.Order, l *ledger.Ledger, superseded []ledger.Version) bool {
	current := l.Versions()

	hasGoods := func(v ledger.Version) bool { return len(order.Items) == 0 || v.HasGoods(order.Items) }
	if !slices.ContainsFunc(current, hasGoods) {
		return slices.ContainsFunc(superseded, hasGoods)
	}

	hasAmount := func(v ledger.Version) bool { return v.HasAmount(order.Amount.Value) }
	if !order.Amount.Set || slices.ContainsFunc(current, hasAmount) {
		return false
	}

	// So that a card is not refunded yet, a shop reports a change with a higher amount, and then writes the actual one.
	mayCorrect := l.Totals().Paid > 0 && order.Amount.Value < l.Amount
	isCorrection := func(v ledger.Version) bool { return mayCorrect && hasAmount(v) && v.HasGoods(l.Items) }

	return slices.ContainsFunc(superseded, hasAmount) && !slices.ContainsFunc(superseded, isCorrection)
}

// supersededVersions returns the order as it was before each change since it was last placed.
func (svc *Service) supersededVersions(c *core.Call, p *catalog.Project, o *ShopOrder, l *ledger.Ledger) (versions []ledger.Version, err error) {
	for i := l.PlacedBy(); i < len(l.Requests); i++ {
		request := &l.Requests[i]
		if request.Redemptions.AreReplaced() {
			versions = append(versions, ledger.Version{Items: request.Items, Amounts: []int64{request.Amount()}})

			switch cart, err := o.quotedCart(l, i); {
			case err != nil:
				return nil, domain.HistoryError(c, err)
			case cart != nil:
				versions = append(versions, cart.Version)
			}
		}

		change, err := o.changeAt(l, i)
		if err != nil {
			return nil, domain.HistoryError(c, err)
		}

		if change == nil {
			continue
		}

		before, err := svc.BeforeChange(c, p, o, l, change)
		if err != nil {
			return nil, err
		}

		earlier, err := before.Ledger()
		if err != nil {
			return nil, domain.HistoryError(c, err)
		}

		versions = append(versions, earlier.Versions()...)
	}

	return versions, nil
}

// changeAt returns the change without codes that has replaced a request, the request if it is a change, or nil.
func (o *ShopOrder) changeAt(l *ledger.Ledger, request int) (*shard.Record, error) {
	on := &o.Redemptions[request]

	if l.Requests[request].Successor != nil {
		successor, err := o.changeWithoutCodes(on.Group, l.Requests[request].Redemptions)
		if err != nil {
			return nil, err
		}

		return successor.Parent, nil
	}

	if l.Requests[request].IsChange {
		return &on.Rec, nil
	}

	return nil, nil
}
