package views

import (
	"encoding/binary"

	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// A card's balance is a liability until the card or its campaign is deleted. Disabling and expiry
// are reversible and do not affect it.

// fund packs a card's currency and origin for use in keys. With no origin it equals the currency.
type fund uint16

// originShift is above every currency.
const originShift = 12

func fundOf(currency uint16, origin journal.Origin) fund {
	return fund(currency) | fund(origin)<<originShift
}

func (a fund) currency() uint16       { return uint16(a) & (1<<originShift - 1) }
func (a fund) origin() journal.Origin { return journal.Origin(a >> originShift) }

// fundOf returns the fund of the record's card, which never changes.
func (p *projector) fundOf(rec *journal.Record) (fund, error) {
	place := placeOf(rec)
	p.src.Look(&shard.Query{ByPlace: true, Slot: place.Slot, Ordinal: place.Ordinal}, &p.card)
	if p.card.Err != nil {
		return 0, unreadable("the retired card")
	}
	return fundOf(rec.Currency, p.card.View.Mask.Origin()), nil
}

// move records a movement for the record's project and campaign.
func (p *projector) move(rec *journal.Record, of fund, m Moved) error {
	if m == (Moved{}) {
		return nil
	}
	f, err := p.flow(projectScope(rec.Project), of)
	if err != nil {
		return err
	}
	f.move(rec.Stamp, &m)
	if rec.Campaign == 0 {
		return nil
	}
	if f, err = p.flow(campaignScope(rec.Project, rec.Campaign), of); err == nil {
		f.move(rec.Stamp, &m)
	}
	return err
}

func (p *projector) flow(s scope, of fund) (*flow, error) {
	p.key = append(appendFlow(p.key[:0], p.shard, s, of), partHead)
	return p.flows.edit(p.db, p.key)
}

// cardMoved projects a balance change of one card, other than deletion.
func (p *projector) cardMoved(rec *journal.Record) error {
	if rec.Flags&journal.RecordIsGift == 0 || rec.Gift == 0 || rec.Kind == journal.KindRedeem && rec.IsPast() {
		return nil
	}
	var m Moved
	of, err := p.fundOf(rec)
	if err != nil {
		return err
	}
	switch rec.Kind {
	case journal.KindCreate:
		m.Issued = rec.Gift
	case journal.KindRedeem:
		gone, err := p.isCardDeleted(rec, of)
		if err != nil {
			return err
		}
		if m.Redeemed = rec.Gift; gone {
			m.Deleted = -rec.Gift // an order change charges part of its refund again
		}
	case journal.KindBalance, journal.KindExpire:
		m = balanceChanged(rec)
	case journal.KindRollback:
		gone, err := p.isCardDeleted(rec, of)
		if err != nil {
			return err
		}
		if m.Refunded = rec.Gift; gone {
			m.Deleted = rec.Gift // unspendable
		}
	}
	return p.move(rec, of, m)
}

// balanceChanged classifies a balance adjustment by cause.
func balanceChanged(rec *journal.Record) Moved {
	m := Moved{Added: max(rec.Gift, 0), Removed: max(-rec.Gift, 0)}
	switch cause, _ := rec.Cause(); cause {
	case journal.CauseSale:
		m.AddedSold = m.Added
	case journal.CauseSaleEnded:
		m.RemovedCanceled = m.Removed
	case journal.CauseGoodwill:
		m.AddedGoodwill = m.Added
	case journal.CauseReplacement:
		m.AddedReplaced, m.RemovedReplaced = m.Added, m.Removed
	case journal.CauseUnsaid:
	}
	return m
}

// cardSold attributes a new card to a sale. The card's own record has the same timestamp but no
// cause.
func (p *projector) cardSold(rec *journal.Record) error {
	if deed, ok := rec.Deed(); !ok || deed.Event != journal.DeedCardSold || len(deed.Code) > 0 || rec.Ref == (coupon.ID{}) {
		return nil
	}
	var creation journal.Record
	if !p.src.Event(rec.Ref, &creation) {
		return unreadable("the sold card")
	}
	of, err := p.fundOf(&creation)
	if err != nil {
		return err
	}
	return p.move(&creation, of, Moved{IssuedSold: creation.Gift})
}

// cardsIssued projects an imported chunk of cards. Old records lack the issued amounts, so the
// campaign's default is assumed.
func (p *projector) cardsIssued(rec *journal.Record) error {
	recorded := false
	err := journal.EachIssued(rec, func(s journal.Issued) error {
		recorded = true
		return p.move(rec, fundOf(s.Currency, s.Origin), Moved{Issued: s.Amount})
	})
	if recorded || err != nil {
		return err
	}
	if c, ok := p.src.Campaign(rec.Campaign); ok && c.IsGift {
		return p.move(rec, fund(c.Currency), Moved{Issued: c.Gift * rec.Uses})
	}
	return nil
}

// cardDeleted writes off a card's balance and marks it deleted.
func (p *projector) cardDeleted(rec *journal.Record) error {
	if rec.Flags&journal.RecordIsGift == 0 {
		return nil
	}
	of, err := p.fundOf(rec)
	if err != nil {
		return err
	}
	st, err := p.state(rec.Campaign, placeOf(rec))
	if err != nil {
		return err
	}
	st.deleted = true
	return p.move(rec, of, Moved{Deleted: rec.Balance})
}

// writeOffCampaign writes off a deleted campaign's balances. All funds are in the store; see startsBatch.
func (p *projector) writeOffCampaign(rec *journal.Record) error {
	own := campaignScope(rec.Project, rec.Campaign)
	list, err := funds(committedStore{p.db, p}, p.shard, own)
	if err != nil {
		return err
	}
	for _, of := range list {
		f, err := p.flow(own, of)
		if err != nil {
			return err
		}
		f.ended = true
		sum := f.until(rec.Stamp + 1)
		if err := p.move(rec, of, Moved{Deleted: sum.Owed()}); err != nil {
			return err
		}
	}
	return nil
}

func (p *projector) isCardDeleted(rec *journal.Record, of fund) (bool, error) {
	if rec.Campaign != 0 {
		f, err := p.flow(campaignScope(rec.Project, rec.Campaign), of)
		if err != nil || f.ended {
			return true, err
		}
	}
	st, err := p.state(rec.Campaign, placeOf(rec))
	return err == nil && st.deleted, err
}

// funds lists the funds with any movement in a scope.
func funds(r pebble.Reader, shard int, s scope) (list []fund, err error) {
	prefix := append(appendShard(nil, keyFlow, shard), s.bytes()...)
	it, err := r.NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: prefixEnd(prefix)})
	if err != nil {
		return nil, err
	}
	for ok := it.First(); ok; ok = it.SeekGE(prefixEnd(it.Key()[:len(prefix)+2])) {
		list = append(list, fund(binary.BigEndian.Uint16(it.Key()[len(prefix):])))
	}
	return list, it.Close()
}
