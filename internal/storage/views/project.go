package views

import (
	"errors"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
)

// apply projects one record. whole is false when the record needs another batch:
// the caller commits and applies it again (V2).
func (p *projector) apply(rec *journal.Record) (whole bool, err error) {
	p.indexReversal(rec)

	switch rec.Kind {
	case journal.KindRedeem:
		return true, errors.Join(p.redeem(rec), p.addRedemptionResults(rec))
	case journal.KindRollback:
		return true, errors.Join(p.rollback(rec), p.returnedCards(rec))
	case journal.KindOrder:
		p.family.start(rec)
		return true, errors.Join(p.emptySelection(rec), p.excess(rec), p.refunded(rec))
	case journal.KindOrderRollback:
		return true, errors.Join(p.endOfEmptySelection(rec), p.returnedCards(rec), p.excess(rec))
	case journal.KindCreate:
		return true, p.create(rec)
	case journal.KindImport:
		return true, p.imported(rec)
	case journal.KindEnable, journal.KindUpdate, journal.KindDelete, journal.KindBalance, journal.KindExpire, journal.KindPending:
		return true, errors.Join(p.change(rec), p.addTopUpTakings(rec))
	case journal.KindCustomer:
		return true, p.customer(rec)
	case journal.KindPublish:
		return true, p.publish(rec)
	case journal.KindForget:
		return true, p.erase(rec)
	case journal.KindCampaign:
		return p.campaign(rec)
	case journal.KindSale:
		return true, errors.Join(p.sale(rec), p.excess(rec), p.addCancellationTakings(rec))
	case journal.KindReturn:
		return true, errors.Join(p.returnedCards(rec), p.addReturnResults(rec), p.excess(rec), p.refunded(rec))
	case journal.KindHappening:
		return true, p.customEvent(rec)
	case journal.KindMessage:
		return true, p.cardSold(rec)
	}
	return true, nil // not indexed
}

// Place is a code's location in its shard.
type Place struct {
	Slot    uint16
	Ordinal uint32
}

func placeOf(rec *journal.Record) Place { return Place{rec.ID.Slot, rec.Ordinal} }

func entryOf(rec *journal.Record) run { return run{count: 1, seq: rec.Seq, stamp: rec.Stamp} }

// scopesOf appends the scopes that list a redemption.
func (p *projector) scopesOf(scopes []scope, rec *journal.Record) []scope {
	scopes = append(scopes, projectScope(rec.Project), codeScope(rec.Project, placeOf(rec)))
	if rec.Campaign != 0 {
		scopes = append(scopes, campaignScope(rec.Project, rec.Campaign))
	}
	if rec.Customer != (coupon.ID{}) {
		scopes = append(scopes, customerScope(rec.Project, rec.Customer))
	}
	for _, tag := range [...]journal.Tag{journal.TagOrderSource, journal.TagOrderName} { // an order has one of them, or none
		if name := journal.DetailOf(rec.Details, tag); len(name) > 0 {
			scopes = append(scopes, p.orders.scope(rec.Project, name))
			break
		}
	}
	return formerScopes(scopes, rec)
}

// formerScopes appends the scopes of a record's pre-restore IDs.
func formerScopes(scopes []scope, rec *journal.Record) []scope {
	ids, n := rec.Former()
	for _, id := range ids[:n] {
		scopes = append(scopes, formerScope(rec.Project, id))
	}
	return scopes
}

// countScopes appends the scopes that count a redemption: project, campaign (0 if standalone) and
// customer.
func countScopes(scopes []scope, rec *journal.Record) []scope {
	scopes = append(scopes, projectScope(rec.Project), campaignScope(rec.Project, rec.Campaign))
	if rec.Customer != (coupon.ID{}) {
		scopes = append(scopes, customerScope(rec.Project, rec.Customer))
	}
	return scopes
}

func spendClass(rec *journal.Record) class {
	if rec.Kind == journal.KindOrder {
		return classEmpty
	}
	if rec.Flags&journal.RecordIsGift != 0 && !rec.IsPast() { // a card was debited
		return classGiftSpend
	}
	return classSpend
}

func rollbackClass(back, red *journal.Record) class {
	if red.Flags&journal.RecordIsGift != 0 && (!red.IsPast() || back.Gift != 0) { // a card was credited
		return classGiftRollback
	}
	return classRollback
}

// withoutMoney returns a copy of a historical redemption or rollback with its discount and gift
// amounts zeroed.
func withoutMoney(rec *journal.Record) *journal.Record {
	own := *rec
	own.Gift, own.Applied, own.Discount = 0, 0, 0
	return &own
}

func (p *projector) redeem(rec *journal.Record) error {
	p.scopes = p.scopesOf(p.scopes[:0], rec)
	p.exists.prefetch(p.scopes[len(p.scopes)-1]) // usually the order, which is new
	all, campaign, err := p.orderCounted(rec)
	if err == nil && !all {
		err = p.beginRequest(rec)
	}
	if err != nil {
		return err
	}
	for _, s := range p.scopes {
		if _, err := p.append(s, spendClass(rec), entryOf(rec)); err != nil {
			return err
		}
	}
	taken, by, err := p.isSettled(rec)
	if err != nil {
		return err
	}
	if taken && by != rec.Customer {
		if _, err := p.append(customerScope(rec.Project, rec.Customer), classElsewhere, entryOf(rec)); err != nil {
			return err
		}
	}
	p.scopes = countScopes(p.scopes[:0], rec)
	forCustomer, forAll, err := p.countedBefore(rec)
	if err != nil {
		return err
	}
	past := rec.IsPast()
	for i, s := range p.scopes {
		of, again := rec, forAll
		if i == 2 {
			again = forCustomer
		}
		if past && i < 2 {
			continue // counts only for the customer
		} else if past {
			of = withoutMoney(rec)
		}
		if i == 1 && campaign || i != 1 && all || i == 2 && taken {
			of = withoutOrder(of)
		}
		if i == 2 && isPerCurrencyPayment(rec) {
			own := *of
			own.Gift, of = 0, &own
		}
		if err := p.count(s, func(c *Counts) { c.addRedemption(of); c.Redemptions -= again }); err != nil {
			return err
		}
		if i < 2 {
			if err := p.minute(s, rec.Stamp, func(m *Bucket) { m.addRedemption(of); m.Redemptions -= again }); err != nil {
				return err
			}
		}
	}
	if !past {
		if err := p.addRedemptionTakings(rec, forAll); err != nil {
			return err
		}
	}
	if err := p.countCurrencyPayment(rec, rec.Gift); err != nil {
		return err
	}
	return p.cardMoved(rec)
}

// countedBefore returns 1 for the scopes that already counted the redemption that rec replaces.
// Historical ones count only for the customer.
func (p *projector) countedBefore(rec *journal.Record) (forCustomer, forAll int64, err error) {
	from := rec.GoesOnFrom()
	if from == (coupon.ID{}) {
		return 0, 0, nil
	}
	var before journal.Record
	switch {
	case !p.src.Event(from, &before):
		return 0, 0, unreadable("the replaced redemption")
	case before.IsPast():
		return 1, 0, nil
	}
	return 1, 1, nil
}

// rollback adds rec to its redemption's scopes, and marks the redemption once fully rolled back.
func (p *projector) rollback(rec *journal.Record) error {
	var red journal.Record
	if !p.src.Event(rec.Ref, &red) {
		return unreadable("the rolled back redemption")
	}
	end := rec.Flags&journal.RecordEnd != 0
	p.scopes = p.scopesOf(p.scopes[:0], &red)
	for _, s := range p.scopes {
		if _, err := p.append(s, rollbackClass(rec, &red), entryOf(rec)); err != nil {
			return err
		}
		if end {
			if _, err := p.markSeq(s, spendClass(&red), red.Seq, 0); err != nil {
				return err
			}
		}
	}
	all, campaign := false, false
	if end {
		var err error
		if all, campaign, err = p.markRolledBack(&red); err != nil {
			return err
		}
	}
	taken, _, err := p.isSettled(&red)
	if err == nil && all && !taken {
		err = errors.Join(p.endRequest(&red), p.setSpendBack(&red, spendBack{}))
	}
	if err != nil {
		return err
	}
	p.scopes = countScopes(p.scopes[:0], &red)
	past := red.IsPast()
	for i, s := range p.scopes {
		rolledBack, of := i == 1 && campaign || i != 1 && all && (i != 2 || !taken), rec
		if past && i < 2 {
			continue
		} else if past {
			of = withoutMoney(rec)
		}
		if i == 2 && isPerCurrencyPayment(&red) {
			own := *rec
			own.Gift, of = 0, &own
		}
		if err := p.count(s, func(c *Counts) { c.addRollback(of, &red, rolledBack); c.excludeReplaced(of, &red, rolledBack) }); err != nil {
			return err
		}
		if i < 2 {
			if err := p.minute(s, rec.Stamp, func(m *Bucket) { m.addRollback(rec, &red, rolledBack) }); err != nil {
				return err
			}
		}
	}
	if !past {
		if err := errors.Join(p.addRollbackTakings(rec, &red), p.addRollbackResults(rec, &red)); err != nil {
			return err
		}
	}
	if err := p.countCurrencyPayment(&red, -rec.Gift); err != nil {
		return err
	}
	return p.cardMoved(rec)
}

func (p *projector) count(s scope, f func(*Counts)) error {
	p.key = appendCounts(p.key[:0], p.shard, s)
	return p.counts.update(p.db, p.key, f)
}

func (p *projector) minute(s scope, stamp int64, f func(*Bucket)) error {
	p.key = appendMinute(p.key[:0], p.shard, s, minuteOf(stamp))
	m, err := p.minutes.edit(p.db, p.key)
	if err == nil {
		f(m)
	}
	return err
}

func (p *projector) minuteOfCodes(rec *journal.Record, f func(*Bucket)) error {
	if err := p.minute(projectScope(rec.Project), rec.Stamp, f); err != nil {
		return err
	}
	return p.minute(campaignScope(rec.Project, rec.Campaign), rec.Stamp, f)
}

// customer adds new customers to the project's list and every change to the customer's timeline.
func (p *projector) customer(rec *journal.Record) error {
	if rec.Flags&journal.RecordCreated == 0 {
		for _, id := range journal.MergedInto(nil, rec) {
			if err := p.unlist(rec, id); err != nil {
				return err
			}
		}
		_, err := p.append(customerScope(rec.Project, rec.Customer), classOther, entryOf(rec))
		return err
	}
	p.exists.prefetch(customerScope(rec.Project, rec.ID))
	if _, err := p.append(projectScope(rec.Project), classCustomers, entryOf(rec)); err != nil {
		return err
	}
	_, err := p.append(customerScope(rec.Project, rec.ID), classOther, entryOf(rec))
	return err
}

// erase removes an erased customer from the project's list.
func (p *projector) erase(rec *journal.Record) error { return p.unlist(rec, rec.Customer) }

// unlist records an erasure or merge in the customer's timeline and removes them from the project's
// list.
func (p *projector) unlist(rec *journal.Record, id coupon.ID) error {
	creation, ok := seqOf(p.src, id)
	if !ok {
		return unreadable("the deleted customer")
	}
	if _, err := p.append(customerScope(rec.Project, id), classOther, entryOf(rec)); err != nil {
		return err
	}
	_, err := p.markSeq(projectScope(rec.Project), classCustomers, creation, 0)
	return err
}

// customEvent adds a custom event to the customer's timeline and, if referred, to the referral lists.
func (p *projector) customEvent(rec *journal.Record) error {
	customer := customerScope(rec.Project, rec.Customer)
	if _, err := p.append(customer, classOther, entryOf(rec)); err != nil {
		return err
	}
	by, ok := rec.Referred()
	if !ok {
		return nil
	}
	for _, s := range [...]scope{customer, campaignScope(rec.Project, by.Campaign), codeScope(rec.Project, Place(by.Code))} {
		if _, err := p.append(s, classReferred, entryOf(rec)); err != nil {
			return err
		}
	}
	return nil
}
