package orderstate

import (
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// Ledger reads the order's rollbacks and returns, and folds its records. The ledger's requests have
// the indexes of o.Redemptions.
func (o *ShopOrder) Ledger() (*ledger.Ledger, error) {
	records, err := o.decodeRequests()
	if err != nil {
		return nil, err
	}

	if o.Sale != nil {
		if records.Write, err = o.decodeWrite(); err != nil {
			return nil, err
		}
	}

	return ledger.Fold(records), nil
}

func (o *ShopOrder) decodeWrite() (*ledger.Write, error) {
	items, err := o.linesOfSale()
	if err != nil {
		return nil, err
	}

	write := &ledger.Write{
		At: ledger.MomentOf(o.Sale), Items: items, Amount: o.Sale.Order, Discount: o.Sale.Discount, IsDraft: o.Sale == o.draft,
	}
	write.Restates = restatedBy(o.Sale)
	write.OverLimit, err = overLimitOf(o.Sale)

	return write, err
}

// decodeRequests returns the order's records without the shop's write.
func (o *ShopOrder) decodeRequests() (records ledger.Records, err error) {
	records.Requests = make([]ledger.Request, len(o.Redemptions))

	var successors []coupon.ID

	for i := range o.Redemptions {
		on, request := &o.Redemptions[i], &records.Requests[i]

		sold, err := on.sale()
		if err != nil {
			return records, err
		}

		*request = ledger.Request{Sale: on.request.forLedger(), At: ledger.MomentOf(&on.Rec), IsChange: IsChange(&on.Rec)}
		request.ContinuesSale = continuedBy(&on.Rec) != coupon.ID{}

		if request.Redemptions, err = o.until.readRedemptions(on.Group, sold.Members()); err != nil {
			return records, err
		}

		if request.OverLimit, err = overLimitOf(sold.Parent); err != nil {
			return records, err
		}

		if request.Unlisted, err = unlistedGiftsOf(sold.Parent); err != nil {
			return records, err
		}

		if request.Redemptions.AreReplaced() {
			if sold, err = o.changeWithoutCodes(on.Group, request.Redemptions); err != nil {
				return records, err
			}
			if sold == nil || slices.Contains(successors, sold.Parent.ID) {
				continue
			}

			successor := SaleForLedger(sold)
			if successor.OverLimit, err = overLimitOf(sold.Parent); err != nil {
				return records, err
			}

			request.Successor = &successor
			successors = append(successors, sold.Parent.ID)
		}

		if request.Return, err = o.until.readReturn(on.Group, sold); err != nil {
			return records, err
		}
	}

	return records, nil
}

// changeWithoutCodes returns the change that replaced some redemptions, if it removed all codes and is
// therefore missing from o.Redemptions. Otherwise it returns nil.
func (o *ShopOrder) changeWithoutCodes(g *core.ShardGroup, replaced ledger.Redemptions) (*render.StoredOrder, error) {
	id := replaced[slices.IndexFunc(replaced, ledger.Redemption.IsReplaced)].ReplacedBy
	if slices.ContainsFunc(o.Redemptions, func(on RedeemedOn) bool { return on.Rec.ID == id }) {
		return nil, nil
	}

	change := new(journal.Record)
	if ok, err := domain.Event(g, id, change); !ok {
		return nil, errors.Join(node.ErrHistory, err)
	}

	if change.Kind != journal.KindOrder || len(change.Members()) > 0 {
		return nil, nil
	}

	return render.ReadStoredOrder(nil, g, change)
}

// OrderAsOf returns an order whose ledger is that of a past moment. write was then the latest, or nil.
func (svc *Service) OrderAsOf(o *ShopOrder, write *journal.Record, at ledger.Moment) *ShopOrder {
	isLater := func(on RedeemedOn) bool { return at.IsBefore(&on.Rec) }
	earlier := slices.DeleteFunc(slices.Clone(o.Redemptions), isLater)

	return &ShopOrder{Name: o.Name, ID: o.ID, Sale: write, Redemptions: earlier, until: cutoff{at, svc.domain}}
}

// cutoff is the moment up to which rollbacks and returns are read. The zero value is the present.
type cutoff struct {
	at      ledger.Moment
	history *domain.Service
}

func (c cutoff) readRedemptions(g *core.ShardGroup, members []journal.Record) (all ledger.Redemptions, err error) {
	all = make(ledger.Redemptions, len(members))

	for i := range members {
		if all[i], err = c.readRedemption(g, &members[i]); err != nil {
			return nil, err
		}
	}

	return all, nil
}

// readRedemption returns the status of a redemption or an empty selection.
func (c cutoff) readRedemption(g *core.ShardGroup, red *journal.Record) (ledger.Redemption, error) {
	status := ledger.Redemption{
		ID: red.ID, IsDiscount: red.IsDiscount(), IsPayment: red.Flags&journal.RecordIsGift != 0, Deduction: render.DeductionOf(red),
	}

	var rollback journal.Record

	found, err := domain.StoredReversal(g, journal.KindRollback, red, &rollback)
	if found && c.at.IsBefore(&rollback) {
		rollback, found, err = c.earlierRollback(red)
	}
	if !found {
		return status, err
	}

	status.LastRollback, status.Refunded = rollback.ID, rollback.Applied

	if rollback.Flags&journal.RecordEnd != 0 {
		change, _ := rollback.Replaced()
		status.EndedAt, status.ReplacedBy, status.IsRetained = ledger.MomentOf(&rollback), change.By, change.Next != coupon.ID{}
	}

	return status, err
}

// earlierRollback returns the last partial rollback before the cutoff.
func (c cutoff) earlierRollback(red *journal.Record) (rollback journal.Record, found bool, err error) {
	if !red.IsEmptySelection() {
		found, err = c.history.RollbackAsOf(red, c.at, &rollback)
	}

	return rollback, found, err
}

// readReturn returns a sale's last return, or nil.
func (c cutoff) readReturn(g *core.ShardGroup, sold *render.StoredOrder) (*ledger.Return, error) {
	var last *StoredReturn

	err := EachReturnOf(g, sold.Parent, func(r *StoredReturn) bool {
		if !c.at.IsBefore(&r.Record) {
			last = r
		}

		return last == nil
	})
	if last == nil {
		return nil, err
	}

	if sold, err = joinAsReturned(g, sold, &last.Record); err != nil {
		return nil, err
	}

	decoded := &ledger.Return{Sale: SaleForLedger(sold), At: ledger.MomentOf(&last.Record), Refunded: last.Totals.Sum, Withheld: last.Totals.Withheld.Total}
	decoded.Goodwill = last.Totals.Payout.AllGoodwill
	for i := range sold.Children {
		decoded.Redemptions = append(decoded.Redemptions, sold.Children[i].ID)
	}

	return decoded, nil
}
