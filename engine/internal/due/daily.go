package due

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// Birthdays are encrypted and cannot be indexed. Each day at the project's hour, the leader scans
// all customers, one page per round, for messages due since the last scan. Progress is checkpointed
// for the next leader.

const (
	dailyKey = "daily"
	// customersAtOnce takes about 10 ms per round, or seven minutes per million customers.
	customersAtOnce = 500
	// lateDaysMax is how late a message may still be sent.
	lateDaysMax = 7
)

// daily is the scan's checkpoint.
type daily struct {
	Done int64 `json:"done"` // scheduled time of the last completed scan
	// At is the scheduled time of the running scan, or 0. After is its cursor.
	At    int64          `json:"at,omitempty"`
	After views.Position `json:"after,omitzero"`
}

var dailyKinds = [...]string{wire.AutomationBirthday, wire.AutomationAbsence, wire.AutomationBalanceEnds, wire.AutomationPointsEnd, wire.AutomationCodeEnds}

// day is one scan of the customers.
type day struct {
	*project
	daily
	a    *automations
	zone *time.Location
}

// goThroughCustomers processes the next page if a scan is due.
func (p *project) goThroughCustomers(ctx context.Context, a *automations) error {
	d := &day{project: p, a: a, zone: p.offers.ZoneOf(p.settings(), new(catalog.Campaign))}
	noted, err := p.state(dailyKey, &d.daily)
	if err != nil {
		return err
	}
	if d.At == 0 {
		if d.At = d.hourOf(p.now(), 0); d.At > p.now() {
			d.At = d.hourOf(p.now(), -1)
		}
		if d.At <= d.Done || !slices.ContainsFunc(dailyKinds[:], func(kind string) bool { return d.wasOn(kind, d.At) }) {
			return nil
		}
	}
	if err := errors.Join(p.offers.KnowsMessages(ctx, &p.call), p.offers.AwaitViews(ctx)); err != nil {
		return err
	}
	page, err := p.offers.Views.List(views.ListQuery{Kind: views.Customers, Project: p.ordinal, After: d.After, Limit: customersAtOnce})
	if err != nil {
		return err
	}
	for _, ref := range page.Refs {
		var made shard.Record
		if ok, err := offers.Record(p.core.Shards[ref.Shard], ref.Seq, &made); !ok {
			return errors.Join(node.ErrHistory, err)
		}
		if err := d.lookAt(ctx, made.ID); err != nil {
			return err
		}
	}
	if d.After = page.Next; !page.More {
		d.daily = daily{Done: d.At}
	}
	return p.core.PutOwn(ctx, p.ordinal, catalog.DocumentDueState, dailyKey, noted, &d.daily)
}

// hourOf returns the project's hour on the day of at, shifted by days.
func (d *day) hourOf(at, days int64) int64 {
	year, month, date := time.UnixMilli(at).In(d.zone).Date()
	return time.Date(year, month, date+int(days), int(d.a.Hour), 0, 0, 0, d.zone).UnixMilli()
}

func (d *day) wasOn(kind string, at int64) bool {
	on, ok := d.a.Kinds[kind]
	return ok && int64(on.Since) <= at
}

// isDue reports whether this scan covers a message due at the given time.
func (d *day) isDue(kind string, at int64) bool {
	return d.wasOn(kind, at) && d.Done < at && at <= d.At && at >= d.hourOf(d.now(), -lateDaysMax)
}

func (d *day) lookAt(ctx context.Context, id coupon.ID) error {
	who, err := d.customerOf(id)
	if who == nil || err != nil {
		return err
	}
	for _, look := range [...]func(context.Context, *customer) error{d.birthday, d.absence, d.endings} {
		if err := look(ctx, who); err != nil {
			return err
		}
	}
	return nil
}

// birthday sends one message per year, even if the birthdate changes. February 29 falls on March 1
// in common years.
func (d *day) birthday(ctx context.Context, who *customer) error {
	born, err := time.Parse(time.DateOnly, who.Born())
	if err != nil {
		at, err := time.Parse(time.RFC3339, who.Born())
		if err != nil {
			return nil
		}
		born = at.In(d.zone)
	}
	this := time.UnixMilli(d.At).In(d.zone).Year()
	for _, year := range [...]int{this - 1, this} {
		if d.isDue(wire.AutomationBirthday, time.Date(year, born.Month(), born.Day(), int(d.a.Hour), 0, 0, 0, d.zone).UnixMilli()) {
			return d.tell(ctx, d.a, wire.AutomationBirthday, who, strconv.Itoa(year), shard.Deed{})
		}
	}
	return nil
}

// absence sends one message per last order.
func (d *day) absence(ctx context.Context, who *customer) error {
	on, ok := d.a.Kinds[wire.AutomationAbsence]
	if !ok || !who.takes(d.a, wire.AutomationAbsence, on.Channel) {
		return nil
	}
	sums, _, err := d.offers.Views.CustomerCounts(d.ordinal, who.persons...)
	if err != nil || sums.LastOrderDate == 0 || !d.isDue(wire.AutomationAbsence, d.hourOf(sums.LastOrderDate, on.Days)) {
		return err
	}
	if here, err := d.hasOrderedHere(who); !here {
		return err
	}
	return d.tell(ctx, d.a, wire.AutomationAbsence, who, strconv.FormatInt(sums.LastOrderDate, 10), shard.Deed{})
}

// hasOrderedHere reports whether the customer has a non-historical order. Imported orders trigger
// nothing.
func (d *day) hasOrderedHere(who *customer) (bool, error) {
	for _, person := range who.persons {
		for q, more := (views.ListQuery{Kind: views.Orders, Project: d.ordinal, Customer: person, Descending: true}), true; more; {
			page, err := d.offers.Views.List(q)
			if err != nil {
				return false, err
			}
			for _, ref := range page.Refs {
				var rec shard.Record
				if ok, err := offers.Record(d.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
					return false, errors.Join(node.ErrHistory, err)
				}
				if !rec.IsPast() {
					return true, nil
				}
			}
			q.After, more = page.Next, page.More
		}
	}
	return false, nil
}

// endings sends expiry reminders for the customer's codes.
func (d *day) endings(ctx context.Context, who *customer) error {
	if !d.wasOn(wire.AutomationBalanceEnds, d.At) && !d.wasOn(wire.AutomationPointsEnd, d.At) && !d.wasOn(wire.AutomationCodeEnds, d.At) {
		return nil
	}
	for _, person := range who.persons {
		for q, more := (views.CodeQuery{Project: d.ordinal, Holder: person, Limit: customersAtOnce}), true; more; {
			page, err := d.offers.Views.Codes(q)
			if err != nil {
				return err
			}
			for _, ref := range page.Codes {
				var l shard.Look
				if d.offers.LookAt(d.settings(), ref, &l); !slices.Contains(who.persons, l.View.Holder) || !d.canBeUsed(&l.View) {
					continue
				}
				if err := d.remind(ctx, who, &l.View); err != nil {
					return err
				}
			}
			q.After, more = page.Next, page.More
		}
	}
	return nil
}

// canBeUsed reports whether the holder can still use a code. Referral codes are for others.
func (d *day) canBeUsed(code *shard.CodeView) bool {
	m := d.core.Catalog.View().Campaign(code.Campaign)
	return code.Found && !d.offers.Gone(code) && !code.Disabled && !code.Referral && (m == nil || m.Active) &&
		(code.Limit == shard.Unlimited || code.Used < code.Limit) && (!code.IsGift || code.Balance > 0)
}

// remind sends one reminder per upcoming expiry of a code or its points.
func (d *day) remind(ctx context.Context, who *customer, code *shard.CodeView) error {
	last := d.endOf(code)
	kind, ends := wire.AutomationCodeEnds, map[int64]int64{last: 0}
	switch {
	case code.InPoints():
		kind, ends[last] = wire.AutomationPointsEnd, code.Balance
		code.EachEnd(func(until, points int64) {
			if until < last {
				ends[until], ends[last] = ends[until]+points, ends[last]-points
			}
		})
	case code.IsGift:
		kind, ends[last] = wire.AutomationBalanceEnds, code.Balance
	}
	for _, end := range slices.Sorted(maps.Keys(ends)) {
		if end == shard.AlwaysUntil || end <= d.now() || code.IsGift && ends[end] <= 0 || !d.isDue(kind, d.hourOf(end-1, -d.a.Kinds[kind].Days)) {
			continue
		}
		deed := shard.Deed{Campaign: code.Campaign, Code: []shard.CodePlace{{Slot: code.Slot, Ordinal: code.Ordinal}}, Amount: ends[end], At: end}
		if err := d.tell(ctx, d.a, kind, who, fmt.Sprint(code.Slot, code.Ordinal, end), deed); err != nil {
			return err
		}
	}
	return nil
}
