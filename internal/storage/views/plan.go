package views

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
)

// listPlan holds the classes and candidate scopes for a query.
type listPlan struct {
	q       *ListQuery
	classes []class
	sel     selection
	scopes  []scope // each contains every match
	family  family
}

// classesOf maps each list kind to its classes.
var classesOf = [...][]class{
	Redemptions:             {classSpend, classGiftSpend},
	Rollbacks:               {classRollback, classGiftRollback},
	RedemptionsAndRollbacks: {classSpend, classGiftSpend, classRollback, classGiftRollback},
	Transactions:            {classGiftSpend, classGiftRollback, classLedger},
	Timeline:                {classSpend, classGiftSpend, classRollback, classGiftRollback, classLedger, classOther, classPublications},
	Customers:               {classCustomers},
	Publications:            {classPublications},
	Orders:                  {classSpend, classGiftSpend, classEmpty, classSales},
	Referred:                {classReferred},
	Referrals:               {classSpend, classGiftSpend, classRollback, classGiftRollback, classReferred},
}

// requestClasses returns the classes that list every redemption request on an order.
func requestClasses() []class {
	return classesOf[Orders][:len(classesOf[Orders])-1] // without classSales
}

func planList(q *ListQuery) (*listPlan, error) {
	if int(q.Kind) >= len(classesOf) || q.Status > RolledBack {
		return nil, fmt.Errorf("%w: kind %d, status %d", ErrQuery, q.Kind, q.Status)
	}
	p := &listPlan{q: q, classes: classesOf[q.Kind]}
	switch {
	case q.Kind == Customers:
		p.sel = selectUnmarked
	case q.Status == AnyStatus:
	case q.Kind != Redemptions:
		return nil, fmt.Errorf("%w: only redemptions have a status", ErrQuery)
	case q.Status == Succeeded:
		p.sel = selectUnmarked
	default:
		p.sel = selectMarked
	}
	p.addScopes()
	if err := p.check(); err != nil {
		return nil, err
	}
	return p, nil
}

func (p *listPlan) addScopes() {
	q := p.q
	if q.Code != nil {
		p.scopes = append(p.scopes, codeScope(q.Project, *q.Code))
	}
	if q.Order != "" {
		p.scopes = append(p.scopes, orderScope(q.Project, []byte(q.Order)))
	}
	if q.Former != (coupon.ID{}) {
		p.scopes = append(p.scopes, formerScope(q.Project, q.Former))
	}
	if q.Name != "" {
		p.scopes = append(p.scopes, publicationScope(q.Project, []byte(q.Name)))
	}
	if q.Customer != (coupon.ID{}) {
		p.scopes = append(p.scopes, customerScope(q.Project, q.Customer))
	}
	if q.Campaign != 0 {
		p.scopes = append(p.scopes, campaignScope(q.Project, q.Campaign))
	}
	if len(p.scopes) == 0 {
		p.scopes = append(p.scopes, projectScope(q.Project))
	}
}

// check rejects filters that the kind does not support.
func (p *listPlan) check() error {
	q := p.q
	if q.Name != "" && q.Kind != Publications || q.Order != "" && q.Kind == Publications {
		return fmt.Errorf("%w: orders and publications have names of their own", ErrQuery)
	}
	if q.Former != (coupon.ID{}) && len(p.scopes) != 1 {
		return fmt.Errorf("%w: a former ID cannot be combined with other filters", ErrQuery)
	}
	switch q.Kind {
	case Customers:
		if q.Code != nil || q.Order != "" || q.Customer != (coupon.ID{}) || q.Campaign != 0 {
			return fmt.Errorf("%w: customers can only be filtered by time", ErrQuery)
		}
	case Orders:
		if q.Code != nil || q.Campaign != 0 || q.Order != "" {
			return fmt.Errorf("%w: orders are filtered by customer, status and time", ErrQuery)
		}
	case Timeline:
		if q.Code == nil && q.Customer == (coupon.ID{}) || q.Order != "" || len(p.scopes) != 1 {
			return fmt.Errorf("%w: a timeline requires one code or one customer", ErrQuery)
		}
	case Transactions:
		if q.Order != "" || q.Customer != (coupon.ID{}) {
			return fmt.Errorf("%w: transactions require a code, a campaign or a project", ErrQuery)
		}
	}
	return nil
}

// streams opens the lists of the smallest scope. keep applies the remaining filters and is nil if
// there are none.
func (p *listPlan) streams(sn *snapshot) (streams []*stream, keep func(*item) (bool, error), err error) {
	fewest := int64(-1)
	for _, s := range p.scopes {
		of, n, err := p.openScope(sn, s)
		if err != nil {
			return nil, nil, err
		}
		if fewest < 0 || n < fewest {
			fewest, streams = n, of
		}
	}
	if (p.q.Kind == Timeline || p.q.Kind == Transactions) && p.q.Code != nil {
		issue, err := p.importOf(sn)
		if err != nil {
			return nil, nil, err
		}
		streams = append(streams, issue...)
	}
	switch {
	case p.q.Kind == Orders:
		keep = p.orderFilter(sn)
	case len(p.scopes) > 1:
		keep = p.keep(sn)
	}
	return streams, keep, nil
}

func (p *listPlan) openScope(sn *snapshot, s scope) (streams []*stream, n int64, err error) {
	for i := range sn.v.followers {
		for _, c := range p.classes {
			if sn.lacksList(i, s, c) {
				continue
			}
			l, err := sn.list(i, s, c)
			if err != nil {
				return nil, 0, err
			}
			if l.head.n > 0 {
				source := newStream(i, l, p.sel, false)
				streams, n = append(streams, source), n+source.length()
			}
		}
	}
	return streams, n, nil
}

// importOf returns the bulk record that issued the code. It is absent from the code's lists but
// supplies a gift card's opening balance.
func (p *listPlan) importOf(sn *snapshot) (streams []*stream, err error) {
	for i, f := range sn.v.followers {
		var look shard.Look
		var rec journal.Record
		f.src.Look(&shard.Query{Project: p.q.Project, ByPlace: true, Slot: p.q.Code.Slot, Ordinal: p.q.Code.Ordinal}, &look)
		if look.Err != nil {
			return nil, ErrNotReady
		}
		if !look.View.Found || look.View.IssueSeq > sn.marks[i].seq || p.q.Kind == Transactions && !look.View.IsGift {
			continue
		}
		if err := sn.record(i, look.View.IssueSeq, &rec); err != nil {
			return nil, err
		}
		if rec.Kind == journal.KindImport && rec.Project == p.q.Project {
			streams = append(streams, loneStream(item{stamp: rec.Stamp, shard: i, tie: rec.Seq, seq: rec.Seq}))
		}
	}
	return streams, nil
}

// keep returns a filter that tests the record or, for a rollback, its redemption.
func (p *listPlan) keep(sn *snapshot) func(*item) (bool, error) {
	q := p.q
	var rec, red journal.Record
	return func(it *item) (bool, error) {
		if err := sn.record(it.shard, it.seq, &rec); err != nil {
			return false, err
		}
		of := &rec
		if rec.Kind == journal.KindRollback {
			if !sn.v.followers[it.shard].src.Event(rec.Ref, &red) {
				return false, ErrNotReady
			}
			of = &red
		}
		order := journal.DetailOf(of.Details, journal.TagOrderSource)
		return (q.Campaign == 0 || of.Campaign == q.Campaign) &&
			(q.Code == nil || of.Kind == journal.KindImport || isAbout(of, *q.Code)) &&
			(q.Name == "" || string(journal.DetailOf(of.Details, journal.TagTracking)) == q.Name) &&
			(q.Customer == (coupon.ID{}) || of.Customer == q.Customer) &&
			(q.Order == "" || string(order) == q.Order), nil
	}
}
