package automation

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Birthdays are encrypted and cannot be indexed. Each day at the project's hour, the leader scans
// all customers, one page per round, for messages due since the last scan. Progress is checkpointed
// for the next leader.

const (
	dailyKey = "daily"
	// customerPageSize takes about 10 ms per round, or seven minutes per million customers.
	customerPageSize = 500
	// lateDaysMax is how late a message may still be sent.
	lateDaysMax = 7
)

// dailyCheckpoint is the scan's checkpoint.
type dailyCheckpoint struct {
	Done int64 `json:"done"` // scheduled time of the last completed scan
	// At is the scheduled time of the running scan, or 0. After is its cursor.
	At    int64          `json:"at,omitempty"`
	After views.Position `json:"after,omitzero"`
}

var dailyKinds = [...]string{wire.AutomationBirthday, wire.AutomationAbsence, wire.AutomationBalanceEnds, wire.AutomationPointsEnd, wire.AutomationCodeEnds}

// dailyScan is one scan of the customers.
type dailyScan struct {
	*project
	dailyCheckpoint
	a    *automations
	zone *time.Location
}

// scanCustomers processes the next page if a scan is due.
func (p *project) scanCustomers(ctx context.Context, a *automations) error {
	d := &dailyScan{project: p, a: a, zone: p.domain.ZoneOf(p.settings(), new(catalog.Campaign))}
	noted, err := p.state(dailyKey, &d.dailyCheckpoint)
	if err != nil {
		return err
	}
	if d.At == 0 {
		if d.At = d.hourOf(p.now(), 0); d.At > p.now() {
			d.At = d.hourOf(p.now(), -1)
		}
		if d.At <= d.Done || !slices.ContainsFunc(dailyKinds[:], func(kind string) bool { return d.wasEnabled(kind, d.At) }) {
			return nil
		}
	}
	if err := errors.Join(p.core.Barrier(ctx, &p.call), p.customers.AwaitViews(ctx)); err != nil {
		return err
	}
	page, err := p.domain.Views.List(views.ListQuery{Kind: views.Customers, Project: p.ordinal, After: d.After, Limit: customerPageSize})
	if err != nil {
		return err
	}
	for _, ref := range page.Refs {
		var creation journal.Record
		if ok, err := domain.Record(p.core.Shards[ref.Shard], ref.Seq, &creation); !ok {
			return errors.Join(node.ErrHistory, err)
		}
		if err := d.checkCustomer(ctx, creation.ID); err != nil {
			return err
		}
	}
	if d.After = page.Next; !page.More {
		d.dailyCheckpoint = dailyCheckpoint{Done: d.At}
	}
	return p.core.PutSystemDocument(ctx, p.ordinal, catalog.DocumentDueState, dailyKey, noted, &d.dailyCheckpoint)
}

// hourOf returns the project's hour on the day of at, shifted by days.
func (d *dailyScan) hourOf(at, days int64) int64 {
	year, month, date := time.UnixMilli(at).In(d.zone).Date()
	return time.Date(year, month, date+int(days), int(d.a.Hour), 0, 0, 0, d.zone).UnixMilli()
}

func (d *dailyScan) wasEnabled(kind string, at int64) bool {
	on, ok := d.a.Kinds[kind]
	return ok && int64(on.Since) <= at
}

// isDue reports whether this scan covers a message due at the given time.
func (d *dailyScan) isDue(kind string, at int64) bool {
	return d.wasEnabled(kind, at) && d.Done < at && at <= d.At && at >= d.hourOf(d.now(), -lateDaysMax)
}

func (d *dailyScan) checkCustomer(ctx context.Context, id coupon.ID) error {
	cust, err := d.customerOf(id)
	if cust == nil || err != nil {
		return err
	}
	for _, check := range [...]func(context.Context, *customer) error{d.birthday, d.absence, d.expirations} {
		if err := check(ctx, cust); err != nil {
			return err
		}
	}
	return nil
}

// birthday sends one message per year, even if the birthdate changes. February 29 falls on March 1
// in common years.
func (d *dailyScan) birthday(ctx context.Context, cust *customer) error {
	born, err := time.Parse(time.DateOnly, cust.Born())
	if err != nil {
		at, err := time.Parse(time.RFC3339, cust.Born())
		if err != nil {
			return nil
		}
		born = at.In(d.zone)
	}
	this := time.UnixMilli(d.At).In(d.zone).Year()
	for _, year := range [...]int{this - 1, this} {
		if d.isDue(wire.AutomationBirthday, time.Date(year, born.Month(), born.Day(), int(d.a.Hour), 0, 0, 0, d.zone).UnixMilli()) {
			return d.notify(ctx, d.a, wire.AutomationBirthday, cust, strconv.Itoa(year), journal.Deed{})
		}
	}
	return nil
}

// absence sends one message per last order.
func (d *dailyScan) absence(ctx context.Context, cust *customer) error {
	on, ok := d.a.Kinds[wire.AutomationAbsence]
	if !ok || !cust.accepts(d.a, wire.AutomationAbsence, on.Channel) {
		return nil
	}
	sums, _, err := d.domain.Views.CustomerCounts(d.ordinal, cust.persons...)
	if err != nil || sums.LastOrderDate == 0 || !d.isDue(wire.AutomationAbsence, d.hourOf(sums.LastOrderDate, on.Days)) {
		return err
	}
	if here, err := d.hasLiveOrder(cust); !here {
		return err
	}
	return d.notify(ctx, d.a, wire.AutomationAbsence, cust, strconv.FormatInt(sums.LastOrderDate, 10), journal.Deed{})
}

// hasLiveOrder reports whether the customer has a non-historical order. Imported orders trigger
// nothing.
func (d *dailyScan) hasLiveOrder(cust *customer) (bool, error) {
	for _, person := range cust.persons {
		for q, more := (views.ListQuery{Kind: views.Orders, Project: d.ordinal, Customer: person, Descending: true}), true; more; {
			page, err := d.domain.Views.List(q)
			if err != nil {
				return false, err
			}
			for _, ref := range page.Refs {
				var rec journal.Record
				if ok, err := domain.Record(d.core.Shards[ref.Shard], ref.Seq, &rec); !ok {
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

// expirations sends expiry reminders for the customer's codes.
func (d *dailyScan) expirations(ctx context.Context, cust *customer) error {
	if !d.wasEnabled(wire.AutomationBalanceEnds, d.At) && !d.wasEnabled(wire.AutomationPointsEnd, d.At) && !d.wasEnabled(wire.AutomationCodeEnds, d.At) {
		return nil
	}
	for _, person := range cust.persons {
		for q, more := (views.CodeQuery{Project: d.ordinal, Holder: person, Limit: customerPageSize}), true; more; {
			page, err := d.domain.Views.Codes(q)
			if err != nil {
				return err
			}
			for _, ref := range page.Codes {
				var l shard.Look
				if err := d.domain.LookupRef(d.settings(), ref, &l); err != nil {
					return err
				}
				if !slices.Contains(cust.persons, l.View.Holder) || !d.canBeUsed(&l.View) {
					continue
				}
				if err := d.remind(ctx, cust, &l.View); err != nil {
					return err
				}
			}
			q.After, more = page.Next, page.More
		}
	}
	return nil
}

// canBeUsed reports whether the holder can still use a code. Referral codes are for others.
func (d *dailyScan) canBeUsed(code *tables.CodeView) bool {
	m := d.core.Catalog.View().Campaign(code.Campaign)
	return code.Found && !d.domain.IsDeleted(code) && !code.Disabled && !code.Referral && (m == nil || m.Active) &&
		(code.Limit == tables.Unlimited || code.Used < code.Limit) && (!code.IsGift || code.Balance > 0)
}

// remind sends one reminder per upcoming expiry of a code or its points.
func (d *dailyScan) remind(ctx context.Context, cust *customer, code *tables.CodeView) error {
	last := d.expiryOf(code)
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
		if end == tables.AlwaysUntil || end <= d.now() || code.IsGift && ends[end] <= 0 || !d.isDue(kind, d.hourOf(end-1, -d.a.Kinds[kind].Days)) {
			continue
		}
		action := journal.Deed{Campaign: code.Campaign, Code: []journal.CodePlace{{Slot: code.Slot, Ordinal: code.Ordinal}}, Amount: ends[end], At: end}
		if err := d.notify(ctx, d.a, kind, cust, fmt.Sprint(code.Slot, code.Ordinal, end), action); err != nil {
			return err
		}
	}
	return nil
}
