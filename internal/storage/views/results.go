package views

import (
	"bytes"
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
)

// Results are the sums of a promotion in one currency, net of returns, rollbacks and order changes.
type Results struct {
	Uses, Cost int64
	Items      discount.Volume // see discount.Step.Coverage
}

// Add adds other sums.
func (r *Results) Add(other Results) {
	r.Uses += other.Uses
	r.Cost += other.Cost
	r.Items.Units += other.Items.Units
	r.Items.Amount += other.Items.Amount
}

func (r *Results) appendTo(dst []byte) []byte {
	if *r == (Results{}) {
		return dst
	}

	for _, n := range [...]int64{r.Uses, r.Cost, r.Items.Units, r.Items.Amount} {
		dst = binary.AppendVarint(dst, n)
	}

	return dst
}

func (r *Results) decode(b []byte) error {
	in := binread.New(b)
	*r = Results{Uses: in.Varint(), Cost: in.Varint(), Items: discount.Volume{Units: in.Varint(), Amount: in.Varint()}}

	return finishDecode(&in)
}

// ItemReader decodes which items a redemption covers. Its results must depend on the records alone (V1).
// One goroutine uses it.
type ItemReader interface {
	// Sold returns the items at the time of the sale. parent has the details of a child's parent.
	Sold(redemption *journal.Record, parent []byte) discount.Volume
	// Kept visits the redemptions of a return's sale, with their items after it.
	Kept(itemReturn *journal.Record, visit func(redemption *journal.Record, kept discount.Volume) error) error
	// Refunded returns the amounts of a return or an order change.
	Refunded(*journal.Record) (Refunded, error)
}

func (p *projector) hasResults(red *journal.Record) bool {
	return p.items != nil && journal.HasField(red.Details, journal.TagTier) && !red.IsPast()
}

// addResults adds to the sums of a redemption's campaign and currency.
func (p *projector) addResults(red *journal.Record, change Results) error {
	p.key = binary.BigEndian.AppendUint16(appendResults(p.key[:0], p.shard, red.Campaign), red.Currency)

	sums, err := p.results.edit(p.db, p.key)
	if err == nil {
		sums.Add(change)
	}

	return err
}

// useAsSold returns a redemption's use and items at the sale. A promotion that stays on a changed order
// without an effect has neither.
func (p *projector) useAsSold(red *journal.Record) (Results, error) {
	var parent []byte

	if red.Flags&journal.RecordChild != 0 {
		if !p.family.load(p.src, red.Ref) {
			return Results{}, unreadable("the parent redemption")
		}

		parent = p.family.details
	}

	items := p.items.Sold(red, parent)
	if red.Applied == 0 && items.Units == 0 && red.GoesOnFrom() != (coupon.ID{}) {
		return Results{}, nil
	}

	return Results{Uses: 1, Items: items}, nil
}

// currentUse returns the use and items that a redemption has in the results, unless it has ended.
// byReturns is their stored difference from the sale.
func (p *projector) currentUse(red *journal.Record) (current Results, byReturns *Results, err error) {
	if current, err = p.useAsSold(red); err != nil {
		return current, nil, err
	}

	p.key = appendReturnedItems(p.key[:0], p.shard, red.ID)
	if byReturns, err = p.results.edit(p.db, p.key); err != nil {
		return current, nil, err
	}
	current.Add(*byReturns)

	return current, byReturns, nil
}

func (p *projector) addRedemptionResults(red *journal.Record) error {
	if !p.hasResults(red) {
		return nil
	}

	sold, err := p.useAsSold(red)
	if err != nil {
		return err
	}
	sold.Cost = red.Applied

	return p.addResults(red, sold)
}

// addRollbackResults books the cost of any rollback, including those of returns and order changes. Once no
// discount remains, it also removes the use and its items.
func (p *projector) addRollbackResults(back, red *journal.Record) error {
	if !p.hasResults(red) {
		return nil
	}

	ends := back.Flags&journal.RecordEnd != 0
	refundsRest := back.Discount > 0 && back.Applied >= red.Applied

	if !ends && !refundsRest {
		return p.addResults(red, Results{Cost: -back.Discount})
	}

	current, byReturns, err := p.currentUse(red)
	if err != nil {
		return err
	}

	change := Results{Uses: -current.Uses, Items: difference(discount.Volume{}, current.Items)}
	if ends {
		*byReturns = Results{}
	} else {
		byReturns.Add(change)
	}
	change.Cost = -back.Discount

	return p.addResults(red, change)
}

func (p *projector) addReturnResults(rec *journal.Record) error {
	if p.items == nil {
		return nil
	}

	var projectionErr error

	err := p.items.Kept(rec, func(red *journal.Record, kept discount.Volume) error {
		projectionErr = p.setKeptItems(red, kept)
		return projectionErr
	})
	if err != nil && projectionErr == nil {
		return fmt.Errorf("%w: the returned sale: %w", errJournalRead, err)
	}

	return err
}

func (p *projector) setKeptItems(red *journal.Record, kept discount.Volume) error {
	if !p.hasResults(red) {
		return nil
	}

	current, byReturns, err := p.currentUse(red)
	if err != nil || current.Uses == 0 || current.Items == kept {
		return err
	}

	hasEnded, err := p.isMarked(projectScope(red.Project), spendClass(red), red.Seq)
	if err != nil || hasEnded {
		return err
	}

	change := Results{Items: difference(kept, current.Items)}
	byReturns.Add(change)

	return p.addResults(red, change)
}

func difference(a, b discount.Volume) discount.Volume {
	return discount.Volume{Units: a.Units - b.Units, Amount: a.Amount - b.Amount}
}

// EachResult visits the results of promotions in one snapshot, with their index in campaigns. Each shard
// has its own sums. Redemptions without an order can have no currency.
func (v *Views) EachResult(campaigns []uint32, visit func(index int, currency money.Currency, sums Results)) error {
	return v.readReports(func(sn *snapshot) error {
		for i := range v.followers {
			if err := sn.results(i, campaigns, visit); err != nil {
				return err
			}
		}

		return nil
	})
}

func (sn *snapshot) results(shard int, campaigns []uint32, visit func(int, money.Currency, Results)) error {
	it, err := sn.iter(appendResults(nil, shard, 0), appendResults(nil, shard, afterCampaigns))
	if err != nil {
		return err
	}

	var prefix []byte

	for index, campaign := range campaigns {
		prefix = appendResults(prefix[:0], shard, campaign)

		for ok := it.SeekGE(prefix); ok && bytes.HasPrefix(it.Key(), prefix); ok = it.Next() {
			var sums Results
			if err := sums.decode(it.Value()); err != nil {
				return err
			}

			visit(index, money.Currency(binary.BigEndian.Uint16(it.Key()[len(prefix):])), sums)
		}

		if err := it.Error(); err != nil {
			return err
		}
	}

	return nil
}
