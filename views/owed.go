package views

import (
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard"
)

// What a card held at an instant stands in the last record of its ledger before that. So nothing is stored for it, and
// the cards of an instant sum up to its Liability (V7).

// OwedQuery asks for the gift cards that had money at an instant, the newest first. The views have to be complete up to it.
type OwedQuery struct {
	Project  uint32
	Campaign uint32 // 0: the whole project
	Until    int64  // unix milliseconds; nothing of it is in the answer
	After    OwedPosition
	Limit    int // of cards that are looked at closely, from 1
}

// OwedPosition is where an answer ended. Positions of codes never move (V3). The zero value is the beginning.
type OwedPosition struct {
	Shard int
	Below int64 // what is left of the shard's codes; 0 is all of them
}

// OwedCard is a card, and what it held.
type OwedCard struct {
	// Look shows it as it is now, which may be deleted.
	shard.Look
	Shard int
	Owed  int64
}

// owedScanMax bounds the codes that one question passes over: some milliseconds.
const owedScanMax = 20_000

// CardsBefore returns cards that may have had money at the instant: OwedOn says how much. They may be fewer than the limit
// though there are more.
func (v *Views) CardsBefore(q OwedQuery) (cards []*OwedCard, next OwedPosition, more bool, err error) {
	if q.Limit < 1 || q.After.Shard < 0 || q.After.Shard >= len(v.followers) || q.After.Below < 0 {
		return nil, next, false, fmt.Errorf("%w: %d cards after %v", ErrQuery, q.Limit, q.After)
	}
	err = v.read(func(sn *snapshot) error {
		w := owedWalk{sn: sn, q: &q, owes: map[uint32]bool{}}
		left, err := w.walk()
		if cards, next = w.cards, (OwedPosition{q.After.Shard, left}); left == 0 {
			next.Shard++
		}
		return err
	})
	return cards, next, next.Shard < len(v.followers), err
}

// owedWalk goes back through the codes of one shard, also through those that were deleted.
type owedWalk struct {
	sn    *snapshot
	q     *OwedQuery
	owes  map[uint32]bool // by campaign
	cards []*OwedCard
}

// walk returns how many codes are left.
func (w *owedWalk) walk() (left int64, err error) {
	at, s := w.q.After.Shard, projectScope(w.q.Project)
	if w.q.Campaign != 0 {
		s = campaignScope(w.q.Project, w.q.Campaign)
	}
	l, err := w.sn.list(at, s, classCodes)
	if err != nil {
		return 0, err
	}
	if left, err = l.first(func(r *run) bool { return r.stamp >= w.q.Until }); err != nil {
		return 0, err
	}
	if w.q.After.Below != 0 {
		left = min(left, w.q.After.Below)
	}
	src, card := w.sn.v.followers[at].src, new(OwedCard)
	for scanned := 0; left > 0 && scanned < owedScanMax && len(w.cards) < w.q.Limit; scanned++ {
		var r run
		if err := l.at(left-1, &r); err != nil {
			return 0, err
		}
		left--
		slot, ordinal, ok := src.Place(uint32(r.first + uint64(left-r.start)))
		if !ok {
			return 0, ErrNotReady // the shard is being replaced under us
		}
		src.Look(&shard.Query{Project: w.q.Project, ByPlace: true, Slot: slot, Ordinal: ordinal}, &card.Look)
		switch owes, err := w.campaignOwes(card.View.Campaign); {
		case err != nil:
			return 0, err
		case !owes:
			left = r.start // one record issues codes of one campaign
		case card.View.IsGift && !card.View.InPoints():
			card.Shard = at
			w.cards, card = append(w.cards, card), new(OwedCard)
		}
	}
	return left, nil
}

// campaignOwes reports whether there was money on the cards of a campaign. There is none after its end, whatever they hold.
func (w *owedWalk) campaignOwes(campaign uint32) (bool, error) {
	owes, known := w.owes[campaign]
	if known || campaign == 0 {
		return owes || campaign == 0, nil
	}
	s := campaignScope(w.q.Project, campaign)
	all, err := funds(w.sn.s, w.q.After.Shard, s)
	if err != nil {
		return false, err
	}
	for _, of := range all {
		m, err := w.sn.moved(w.q.After.Shard, s, of, w.q.Until)
		if err != nil {
			return false, err
		}
		owes = owes || m.Owed() != 0 && of.currency() != coupon.Points.Numeric()
	}
	w.owes[campaign] = owes
	return owes, nil
}

// OwedOn fills in what cards held at an instant. The views have to have all that had happened to them when CardsBefore
// returned: a card of an import that has no record of its own holds what it came with.
func (v *Views) OwedOn(cards []*OwedCard, until int64) error {
	return v.read(func(sn *snapshot) (err error) {
		for _, c := range cards {
			if c.Owed, err = sn.owedOn(c, until); err != nil {
				return err
			}
		}
		return nil
	})
}

func (sn *snapshot) owedOn(c *OwedCard, until int64) (int64, error) {
	if c.View.Version == 1 { // nothing has ever changed it
		return c.View.Balance, nil
	}
	s := codeScope(c.View.Project, Place{c.View.Slot, c.View.Ordinal})
	if c.View.Deleted {
		if gone, err := sn.deletedBefore(c.Shard, s, until); gone || err != nil {
			return 0, err
		}
	}
	last, next, err := sn.entriesAround(c.Shard, s, until)
	var rec shard.Record
	switch {
	case err != nil:
		return 0, err
	case last != 0:
		err = sn.record(c.Shard, last, &rec)
		return rec.Balance, err
	case next == 0:
		return c.View.Balance, nil
	}
	if err = sn.record(c.Shard, next, &rec); rec.Kind == shard.KindRedeem {
		return rec.Balance + rec.Gift, err
	}
	return rec.Balance - rec.Gift, err
}

// entriesAround returns the sequences of the last entry of a ledger before an instant, and of the first from then on; 0 for none.
func (sn *snapshot) entriesAround(shardAt int, s scope, until int64) (last, next uint64, err error) {
	for _, c := range [...]class{classLedger, classGiftSpend, classGiftBack} {
		l, err := sn.list(shardAt, s, c)
		if err != nil {
			return 0, 0, err
		}
		pos, err := l.first(func(r *run) bool { return r.stamp >= until })
		var before, after run
		if err == nil && pos > 0 {
			err = l.at(pos-1, &before)
		}
		if err == nil && pos < l.head.n {
			err = l.at(pos, &after)
		}
		if err != nil {
			return 0, 0, err
		}
		if last = max(last, before.seq); after.seq != 0 && (next == 0 || after.seq < next) {
			next = after.seq
		}
	}
	return last, next, nil
}

// deletedBefore reports whether a code was deleted by itself before an instant.
func (sn *snapshot) deletedBefore(shardAt int, s scope, until int64) (bool, error) {
	l, err := sn.list(shardAt, s, classOther)
	if err != nil {
		return false, err
	}
	for pos := l.head.n - 1; pos >= 0; pos-- {
		var r run
		var rec shard.Record
		if err := l.at(pos, &r); err != nil {
			return false, err
		}
		if err := sn.record(shardAt, r.seq, &rec); err != nil || rec.Kind == shard.KindDelete {
			return r.stamp < until, err
		}
	}
	return false, nil
}
