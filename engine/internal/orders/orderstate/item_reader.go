package orderstate

import (
	"errors"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/discount/owed"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/wire"
)

// itemReader decodes sales and returns for the results of promotions. It logs a record that it cannot
// decode, since an error would stop all views for good.
type itemReader struct {
	core  *core.Core
	group *core.ShardGroup

	// The children of an order follow each other, and share its lines.
	parent coupon.ID
	stored []byte
	lines  []discount.Volume
}

// NewItemReader implements views.Config.NewItemReader.
func (svc *Service) NewItemReader(shard int) views.ItemReader {
	return &itemReader{core: svc.core, group: svc.core.Shards[shard]}
}

// Sold satisfies views.ItemReader.
func (r *itemReader) Sold(red *journal.Record, parent []byte) discount.Volume {
	if items, isStored := storedCoverage(red); isStored {
		return items
	}

	items, err := r.readSold(red, parent)
	if err != nil {
		r.logUndecodable(red, err)
	}

	return items
}

func (r *itemReader) readSold(red *journal.Record, parent []byte) (items discount.Volume, err error) {
	if red.Flags&journal.RecordChild == 0 {
		sale, err := ReadSingleSteps(red)
		if err != nil {
			return items, err
		}

		return sale.Steps[0].Coverage(sale.Order.Volumes()), nil
	}

	if r.parent != red.Ref {
		r.parent, r.stored = coupon.ID{}, journal.CopyDetail(r.stored, parent, journal.TagItems)
		if r.lines, err = readVolumes(r.lines, r.stored); err != nil {
			return items, err
		}
		r.parent = red.Ref
	}

	step, allocation := journal.DetailOf(red.Details, journal.TagStep), journal.DetailOf(red.Details, journal.TagAllocation)

	return discount.DecodeCoverage(step, allocation, red.Applied, r.lines)
}

// Kept satisfies views.ItemReader.
func (r *itemReader) Kept(rec *journal.Record, visit func(*journal.Record, discount.Volume) error) error {
	sold, kept, err := r.readKept(rec)
	if isUndecodable(err) {
		r.logUndecodable(rec, err)
		return nil
	}

	for i := 0; err == nil && i < len(kept); i++ {
		red := &sold.Children[i]

		// A joined sale omits a gift that a later request added to other lines, so no return affects it.
		if isOmitted := red.Applied > 0 && sold.Steps[i].Taken() == 0; !isOmitted {
			err = visit(red, kept[i])
		}
	}

	return err
}

// readKept returns nothing for a sale without promotions.
func (r *itemReader) readKept(rec *journal.Record) (*render.StoredOrder, []discount.Volume, error) {
	if !journal.HasField(rec.Details, journal.TagReturn) {
		return nil, nil, nil
	}

	isTier := func(red journal.Record) bool { return journal.HasField(red.Details, journal.TagTier) }

	sold, err := SaleOfReturn(r.group, rec)
	if err != nil || sold == nil || !slices.ContainsFunc(sold.Children, isTier) {
		return nil, nil, err
	}

	totals, err := DecodeReturn(rec)
	if err != nil {
		return nil, nil, err
	}

	last := ledger.Return{Sale: SaleForLedger(sold), Refunded: totals.Sum}

	kept, fits := last.Priced().Coverage()
	if !fits {
		return nil, nil, render.ErrSteps
	}

	return sold, kept, r.addOmittedGifts(sold, kept)
}

// Refunded satisfies views.ItemReader.
func (r *itemReader) Refunded(rec *journal.Record) (views.Refunded, error) {
	refunded, err := r.readRefunded(rec)
	if isUndecodable(err) {
		r.logUndecodable(rec, err)

		return views.Refunded{}, nil
	}

	return refunded, err
}

func (r *itemReader) readRefunded(rec *journal.Record) (out views.Refunded, err error) {
	if rec.Kind != journal.KindReturn {
		unpaid, err := overLimitOf(rec)

		return views.Refunded{Value: rec.Summed(unpaid.Of(ledger.Goodwill).Total())}, err
	}

	if !journal.HasField(rec.Details, journal.TagReturn) {
		return out, nil
	}

	sold, err := SaleOfReturn(r.group, rec)
	if err != nil || sold == nil || !sold.HasOrder {
		return out, err
	}

	totals, err := DecodeReturn(rec)
	if err != nil {
		return out, err
	}

	last, payout := ledger.Return{Sale: SaleForLedger(sold), Refunded: totals.Sum}, totals.Payout

	return views.Refunded{
		Value:    sold.Parent.Summed(min(last.Value()+payout.KeptGoodwill, last.Amount())),
		Goodwill: owed.Sum(payout.Goodwill), Fee: payout.Fee, StoreCredit: payout.StoreCredit,
	}, nil
}

// addOmittedGifts applies ledger.WithOmittedGifts to the kept items of each step.
func (r *itemReader) addOmittedGifts(joined *render.StoredOrder, kept []discount.Volume) error {
	for i := range kept {
		red, step := &joined.Children[i], &joined.Steps[i]
		if !joined.IsJoined || step.Taken() >= red.Applied {
			continue
		}

		request, err := SaleOf(r.group, red.ID, red.Project)
		if err != nil {
			return err
		}

		if request == nil || request.IndexOf(red.ID) < 0 {
			return render.ErrSteps
		}

		kept[i] = ledger.WithOmittedGifts(kept[i], &request.Steps[request.IndexOf(red.ID)], step)
	}

	return nil
}

// isUndecodable distinguishes the content of a record from a failure to read it, which a retry can fix.
func isUndecodable(err error) bool {
	var invalidLine *wire.FieldError

	return errors.Is(err, render.ErrSteps) || errors.Is(err, discount.ErrCorrupt) || errors.Is(err, discount.ErrVersion) ||
		errors.As(err, &invalidLine)
}

func (r *itemReader) logUndecodable(rec *journal.Record, err error) {
	r.core.WarnThrottled("promotion_results", "failed to decode a record; omitting its items from promotion results",
		"record", rec.Seq, "error", err)
}
