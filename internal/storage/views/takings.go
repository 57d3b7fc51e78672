package views

import (
	"encoding/binary"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
)

// Takings are summed per quarter hour, which aligns with midnight in every time zone. They use the
// location in the record, so later changes to stores and registers do not alter past days.

const quarterMillis = 15 * minuteMillis

// Takings holds the sums for one location and currency, in minor units, counted as in Bucket.
type Takings struct {
	Redemptions, Discount, Gift         int64
	Rollbacks, DiscountBack, GiftBack   int64 // rolled back here, wherever and whenever redeemed
	CardsSold, Sold, CardsEnded, Unsold int64 // count and value of cards sold and canceled
	Goodwill, Fees, StoreCredit         int64 // see Refunded
	Refunds                             int64 // cash, of returns, changes and cancellations
}

func (t *Takings) list() [14]*int64 {
	return [...]*int64{&t.Redemptions, &t.Discount, &t.Gift, &t.Rollbacks, &t.DiscountBack, &t.GiftBack, &t.CardsSold, &t.Sold, &t.CardsEnded, &t.Unsold,
		&t.Goodwill, &t.Fees, &t.StoreCredit, &t.Refunds}
}

func (t *Takings) appendTo(dst []byte) []byte {
	if *t == (Takings{}) {
		return dst
	}
	for _, v := range t.list() {
		dst = binary.AppendVarint(dst, *v)
	}
	return dst
}

func (t *Takings) decode(b []byte) error {
	in := binread.New(b)
	for _, v := range t.list() {
		*v = in.Varint()
	}
	return finishDecode(&in)
}

// TakingsOf identifies a Takings. Currency is 0 for discounts in the project's currency.
type TakingsOf struct {
	journal.Spot
	Currency uint16
	// Member is the acting team member if no register was used, otherwise 0.
	Member uint32
}

// takingsAt returns a record's takings for modification.
func (p *projector) takingsAt(rec *journal.Record, currency uint16) (*Takings, error) {
	be, at := binary.BigEndian, rec.Spot()
	p.key = appendQuarter(p.key[:0], p.shard, rec.Project, rec.Stamp/quarterMillis)
	p.key = be.AppendUint16(be.AppendUint32(be.AppendUint32(p.key, at.Branch), at.Till), currency)
	member := uint32(0)
	if at.Till == 0 && rec.Actor&catalog.ActorStaff != 0 {
		member = rec.Actor
	}
	p.key = be.AppendUint32(p.key, member)
	return p.takings.edit(p.db, p.key)
}

// takingsCurrency returns the currency that a redemption is summed in. Points discounts on foreign
// orders are not summed, since the record lacks that currency.
func takingsCurrency(red *journal.Record) uint16 {
	if red.Currency == money.Points.Numeric() || red.Flags&(journal.RecordIsGift|journal.RecordForeign) == 0 {
		return 0
	}
	return red.Currency
}

// inTakings returns a discount's contribution to the takings.
func inTakings(red *journal.Record, amount int64) int64 {
	if takingsCurrency(red) == 0 {
		return red.Summed(amount)
	}
	return amount
}

// addRedemptionTakings counts a non-historical redemption.
func (p *projector) addRedemptionTakings(rec *journal.Record, again int64) error {
	t, err := p.takingsAt(rec, takingsCurrency(rec))
	if err == nil {
		t.Redemptions += 1 - again
		t.Discount += inTakings(rec, rec.Applied)
		t.Gift += rec.Money()
	}
	return err
}

// addRollbackTakings counts a rollback. If the code carries over to an updated order, it adjusts the amounts
// instead.
func (p *projector) addRollbackTakings(back, red *journal.Record) error {
	t, err := p.takingsAt(back, takingsCurrency(red))
	if err != nil {
		return err
	}
	off := inTakings(red, back.Discount)
	if by, ok := back.Replaced(); ok && by.Next != (coupon.ID{}) {
		t.Discount, t.Gift = t.Discount-off, t.Gift-back.Money()
		return nil
	}
	t.Rollbacks, t.DiscountBack, t.GiftBack = t.Rollbacks+1, t.DiscountBack+off, t.GiftBack+back.Money()
	return nil
}

// addPayoutTakings counts the cash, goodwill, fee and store credit of a return or change of a request.
func (p *projector) addPayoutTakings(rec, request *journal.Record, refunded Refunded) error {
	cash, _ := rec.Refund()
	if cash+refunded.Goodwill+refunded.Fee+refunded.StoreCredit == 0 {
		return nil
	}

	t, err := p.takingsAt(rec, takingsCurrency(request))
	if err == nil {
		t.Goodwill, t.Fees, t.StoreCredit = t.Goodwill+refunded.Goodwill, t.Fees+refunded.Fee, t.StoreCredit+refunded.StoreCredit
		t.Refunds += cash
	}

	return err
}

// addCancellationTakings counts the cash that a write refunds.
func (p *projector) addCancellationTakings(write *journal.Record) error {
	cash, _ := write.Refund()
	if cash == 0 {
		return nil
	}

	t, err := p.takingsAt(write, write.Currency)
	if err == nil {
		t.Refunds += cash
	}

	return err
}

// addTopUpTakings counts credit that was sold without an order.
func (p *projector) addTopUpTakings(rec *journal.Record) error {
	if cause, order := rec.Cause(); cause != journal.CauseSale || order != (coupon.ID{}) {
		return nil
	}

	t, err := p.takingsAt(rec, rec.Currency)
	if err == nil {
		t.CardsSold, t.Sold = t.CardsSold+1, t.Sold+rec.Gift
	}

	return err
}

// soldCards counts the gift cards sold or canceled since the order's previous sale record. known is
// the number of earlier records.
func (p *projector) soldCards(rec *journal.Record, order scope, known int64) error {
	now, err := rec.Cards()
	if err != nil || len(now) == 0 {
		return err
	}
	var last journal.Record
	if areEnded := journal.HasField(rec.Details, journal.TagUndone); known > 0 && !areEnded {
		if err := p.newestSale(order, &last); err != nil {
			return err
		}
	}
	was, err := last.Cards()
	if err != nil {
		return err
	}
	t, err := p.takingsAt(rec, rec.Currency)
	cameBack := journal.DetailOf(rec.Details, journal.TagCameBack)
	for n := 0; err == nil && n < len(now); n++ {
		switch wasActive := n < len(was) && !was[n].Ended; {
		case slices.Contains(cameBack, byte(n)): // returnedCards has counted it
		case !wasActive && !now[n].Ended:
			t.CardsSold, t.Sold = t.CardsSold+1, t.Sold+now[n].Amount
		case wasActive && now[n].Ended:
			t.CardsEnded, t.Unsold = t.CardsEnded+1, t.Unsold+now[n].Amount
		}
	}
	return err
}

// returnedCards counts sold gift cards canceled by a return or rollback.
func (p *projector) returnedCards(rec *journal.Record) error {
	back, err := rec.CardsBack()
	if err != nil || back.Count == 0 {
		return err
	}
	t, err := p.takingsAt(rec, uint16(back.Currency))
	if err == nil {
		t.CardsEnded, t.Unsold = t.CardsEnded+back.Count, t.Unsold+back.Amount
	}
	return err
}

// Takings sums up the quarters of an hour that begin in [from, until), which are unix milliseconds.
func (v *Views) Takings(project uint32, from, until int64) (map[TakingsOf]*Takings, error) {
	if from < 0 || until <= from {
		return nil, fmt.Errorf("%w: takings from %d until %d", ErrQuery, from, until)
	}
	be, sums := binary.BigEndian, map[TakingsOf]*Takings{}
	first, last := (from+quarterMillis-1)/quarterMillis, (until+quarterMillis-1)/quarterMillis
	return sums, v.readReports(func(sn *snapshot) error {
		for i := range v.followers {
			prefix := appendQuarter(nil, i, project, first)
			it, err := sn.iter(prefix, appendQuarter(nil, i, project, last))
			if err != nil {
				return err
			}
			for ok := it.First(); ok; ok = it.Next() {
				var delta Takings
				if err := delta.decode(it.Value()); err != nil {
					return err
				}
				key := it.Key()[len(prefix):]
				of := TakingsOf{journal.Spot{Branch: be.Uint32(key), Till: be.Uint32(key[4:])}, be.Uint16(key[8:]), be.Uint32(key[10:])}
				if sums[of] == nil {
					sums[of] = new(Takings)
				}
				for k, sum := range sums[of].list() {
					*sum += *delta.list()[k]
				}
			}
			if err := it.Error(); err != nil {
				return err
			}
		}
		return nil
	})
}
