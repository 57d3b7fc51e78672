package loyalty

import (
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/events/follower"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
)

// keySet collects the lane keys of a record.
type keySet struct {
	ly      *Loyalty
	project uint32
	keys    []follower.Key

	lastCustomer coupon.ID // most records of an order have the same
	lookupErr    error     // the first; the keys are then incomplete
}

// earningKeys returns the orders, customers and cards that settleRecord may read or change.
func (ly *Loyalty) earningKeys(rec *journal.Record) ([]follower.Key, error) {
	set := keySet{ly: ly, project: rec.Project}
	set.addCustomer(rec.Customer)

	var err error

	switch rec.Kind {
	case journal.KindCustomer, journal.KindBalance:
		set.addCustomer(ly.creditedHolder(rec))
	case journal.KindHappening:
		if card, isNamed := rec.Card(); isNamed {
			set.addCard(card.Slot, card.Ordinal)
		}
	default:
		if movesPoints(rec) {
			set.addCard(rec.ID.Slot, rec.Ordinal)
		} else if rec.Kind == journal.KindRollback {
			set.addHolder(rec.ID.Slot, rec.Ordinal) // the code may be a revoked reward
		}

		err = set.addOrder(rec)
	}

	return set.keys, cmp.Or(err, set.lookupErr)
}

// referralKeys returns the friend, the referrer and the order of a referral or its rollback.
func (ly *Loyalty) referralKeys(rec *journal.Record) ([]follower.Key, error) {
	set := keySet{ly: ly, project: rec.Project}
	set.addCustomer(rec.Customer)

	if by, isEvent := rec.Referred(); isEvent {
		set.addHolder(by.Code.Slot, by.Code.Ordinal)
		return set.keys, set.lookupErr
	}

	set.addHolder(rec.ID.Slot, rec.Ordinal)
	err := set.addOrder(rec)

	return set.keys, cmp.Or(err, set.lookupErr)
}

func (s *keySet) addCustomer(id coupon.ID) {
	if id != s.lastCustomer {
		s.keys, s.lastCustomer = append(s.keys, follower.CustomerKeys(s.ly.core, id)...), id
	}
}

func (s *keySet) addHolder(slot uint16, ordinal uint32) {
	code, err := s.ly.codeAt(s.project, slot, ordinal)
	s.lookupErr = cmp.Or(s.lookupErr, err)
	s.addCustomer(code.Holder)
}

func (s *keySet) addCard(slot uint16, ordinal uint32) {
	s.keys = append(s.keys, follower.CardKey(slot, ordinal))
	s.addHolder(slot, ordinal)
}

// addOrder adds rec's order with its customers and credited cards. Settling uses the order's current
// state, whose customer can differ from the record's.
func (s *keySet) addOrder(rec *journal.Record) error {
	head, err := follower.OrderHead(s.ly.core, rec)
	if err != nil {
		return err
	}

	s.keys = append(s.keys, follower.OrderKey(head))
	s.addCustomer(head.Customer)

	found, err := s.ly.domain.Views.Order(s.project, head.OrderName())
	if err != nil {
		return err
	}

	refs := slices.Concat(found.Redemptions, found.Earned)
	if found.Sale != (views.Ref{}) {
		refs = append(refs, found.Sale)
	}

	var scanner domain.RecordScanner

	for _, ref := range refs {
		related, err := follower.Scan(&scanner, s.ly.core, ref)
		if err != nil {
			return err
		}

		s.addCustomer(related.Customer)

		if journal.HasField(related.Details, journal.TagEarned) {
			s.addCard(related.ID.Slot, related.Ordinal)
		} else if related.Kind == journal.KindRedeem && mayToggleRewards(rec) {
			s.addHolder(related.ID.Slot, related.Ordinal)
		}
	}

	return nil
}

// mayToggleRewards reports whether rec can revoke or restore a referrer's reward. Other records omit the
// referrer, so that a popular code does not put the points of all its orders in one lane.
func mayToggleRewards(rec *journal.Record) bool {
	return follower.IsReversal(rec) || rec.Kind == journal.KindSale && (rec.Uses == 0 || rec.Before().Settled)
}

// lockOrder keeps a cancellation from being settled between the check that a referral's order is valid
// and its rewards, which would then never be revoked.
func (ly *Loyalty) lockOrder(rec *journal.Record) (unlock func(), err error) {
	head, err := follower.OrderHead(ly.core, rec)
	if err != nil {
		return nil, err
	}

	return ly.locks.Lock(follower.OrderKey(head)), nil
}

// lockReferrer serializes revoking, withholding and repaying among the rewards of a reward's holder.
// reward is nil if none was issued. Do not lock an order while holding this lock.
func (ly *Loyalty) lockReferrer(reward *tables.CodeView) (unlock func()) {
	if reward == nil {
		return func() {}
	}

	return ly.locks.Lock(follower.CustomerKeys(ly.core, reward.Holder)...)
}
