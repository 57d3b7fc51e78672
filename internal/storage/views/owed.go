package views

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard"
)

// A card's historical balance is read from its last earlier ledger record, so it needs no storage
// and the balances sum to the Liability (V7).

// OwedQuery selects the gift cards with a balance at Until, newest first. The views must be
// complete up to that time.
type OwedQuery struct {
	Project  uint32
	Campaign uint32 // 0: the whole project
	Until    int64  // Unix milliseconds, exclusive
	After    OwedPosition
	Limit    int // maximum candidates; at least 1
}

// OwedPosition is a stable cursor (V3). The zero value is the beginning.
type OwedPosition struct {
	Shard int
	Below int64 // codes remaining in the shard; 0 means all
}

// OwedCard is a card with its historical balance.
type OwedCard struct {
	// Look is the card's current state, which may be deleted.
	shard.Look
	Shard int
	Owed  int64
}

// owedScanMax bounds the codes scanned per query to a few milliseconds.
const owedScanMax = 20_000

// CardsBefore returns cards that may have had a balance at q.Until; OwedOn computes it. A short
// page does not imply the end.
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

// owedWalk scans a shard's codes backward, including deleted ones.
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
			return 0, ErrNotReady // the shard is being replaced
		}
		src.Look(&shard.Query{Project: w.q.Project, ByPlace: true, Slot: slot, Ordinal: ordinal}, &card.Look)
		if card.Err != nil {
			return 0, ErrNotReady
		}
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

// campaignOwes reports whether a campaign had any liability. A deleted campaign has none.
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
		owes = owes || m.Owed() != 0 && of.currency() != money.Points.Numeric()
	}
	w.owes[campaign] = owes
	return owes, nil
}

// OwedOn sets each card's balance at until. The views must cover all changes made before
// CardsBefore returned, since an imported card without records is assumed unchanged.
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
	if c.View.Version == 1 { // never modified
		return c.View.Balance, nil
	}
	s := codeScope(c.View.Project, Place{c.View.Slot, c.View.Ordinal})
	if c.View.Deleted {
		if gone, err := sn.deletedBefore(c.Shard, s, until); gone || err != nil {
			return 0, err
		}
	}
	last, next, err := sn.entriesAround(c.Shard, s, until)
	var rec journal.Record
	switch {
	case err != nil:
		return 0, err
	case last != 0:
		err = sn.record(c.Shard, last, &rec)
		return rec.Balance, err
	case next == 0:
		return c.View.Balance, nil
	}
	if err = sn.record(c.Shard, next, &rec); rec.Kind == journal.KindRedeem {
		return rec.Balance + rec.Gift, err
	}
	return rec.Balance - rec.Gift, err
}

// entriesAround returns the sequences of the last ledger entry before until and the first at or
// after it; 0 for none.
func (sn *snapshot) entriesAround(shardAt int, s scope, until int64) (last, next uint64, err error) {
	for _, c := range [...]class{classLedger, classGiftSpend, classGiftRollback} {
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

// deletedBefore reports whether a code was individually deleted before until.
func (sn *snapshot) deletedBefore(shardAt int, s scope, until int64) (bool, error) {
	l, err := sn.list(shardAt, s, classOther)
	if err != nil {
		return false, err
	}
	for pos := l.head.n - 1; pos >= 0; pos-- {
		var r run
		var rec journal.Record
		if err := l.at(pos, &r); err != nil {
			return false, err
		}
		if err := sn.record(shardAt, r.seq, &rec); err != nil || rec.Kind == journal.KindDelete {
			return r.stamp < until, err
		}
	}
	return false, nil
}
