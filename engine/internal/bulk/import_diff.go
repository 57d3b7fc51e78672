package bulk

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Imports never modify existing codes. They report where a row differs instead.

// codeTerms holds the comparable terms of a row or code. Fields that a row omits are zero.
type codeTerms struct {
	balance, from, until int64
	limit, perCustomer   int64 // redemption limits, or tables.Unlimited
	used                 wire.Opt[int64]
	discount, schedule   string // encoded
	campaign             string
	holder               holder
	currency             uint16
	card, disabled       bool
	holderOnly           bool
}

// holder identifies a customer by ID or, if not yet created, by identifier hash.
type holder struct {
	id   coupon.ID
	name coupon.Hash
}

// comparedRowsMax bounds the number of initial rows retained for comparison.
const comparedRowsMax = 100_000

// termsOfRow also accepts invalid rows, whose spec may be partially compiled.
func termsOfRow(c *core.Call, row *wire.VoucherImport, spec *tables.Spec) codeTerms {
	r := &row.Redemption
	s := codeTerms{from: spec.From, until: spec.Until, limit: r.Quantity.Or(0), perCustomer: r.PerCustomer.Or(0), used: r.RedeemedQuantity,
		discount: string(spec.Discount), campaign: row.Campaign, disabled: !row.Active.Or(true), holderOnly: row.HolderOnly.Or(false)}
	if r.Quantity.Null {
		s.limit = tables.Unlimited
	}
	// checkRowRule reports the error
	if schedule, err := domain.CompileSchedule(c, &row.Schedule); err == nil {
		s.schedule = string(schedule)
	}
	if (row.Gift != nil || row.LoyaltyCard != nil) && spec.Mask&tables.SpecGift != 0 {
		if s.card, s.balance, s.currency = true, spec.Gift, spec.Currency; spec.Opening != nil {
			s.balance = spec.Opening.Balance
		}
	}
	return s
}

// termsOfCode returns a code's effective terms.
func (b *Bulk) termsOfCode(p *catalog.Project, code *tables.CodeView) codeTerms {
	v := b.core.Catalog.View()
	own := func(field tables.SpecMask, value int64) int64 {
		if code.Mask&field == 0 {
			return 0
		}
		return value
	}
	return codeTerms{from: own(tables.SpecFrom, code.From), until: own(tables.SpecUntil, code.Until), limit: own(tables.SpecLimit, code.Limit),
		perCustomer: own(tables.SpecPerCustomer, code.PerCustomer), used: wire.Some(code.Used), discount: string(code.Discount),
		schedule: string(b.vouchers.ScheduleOfCode(v, p, code)), holder: holder{id: code.Holder}, holderOnly: code.Mask&tables.SpecHolderOnly != 0,
		disabled: code.Disabled, card: code.IsGift, balance: code.Balance, currency: code.Currency}.inherit(v.Campaign(code.Campaign))
}

// inherit fills unset terms from the campaign, which may be nil.
func (s codeTerms) inherit(m *catalog.Campaign) codeTerms {
	if m == nil {
		m = &catalog.Campaign{Voucher: catalog.VoucherSpec{Quantity: 1}}
		if s.card {
			m.Voucher.Quantity = tables.Unlimited
		}
	}
	s.from, s.until = cmp.Or(s.from, m.Start, tables.AlwaysFrom), cmp.Or(s.until, m.End, tables.AlwaysUntil)
	s.limit, s.perCustomer = cmp.Or(s.limit, m.Voucher.Quantity), cmp.Or(s.perCustomer, m.Voucher.PerCustomer, tables.Unlimited)
	s.discount, s.schedule = cmp.Or(s.discount, string(m.Voucher.Discount)), cmp.Or(s.schedule, string(m.Schedule))
	s.campaign, s.holderOnly = m.Name, s.holderOnly || m.Voucher.HolderOnly
	return s
}

// differences compares the terms that a row specifies with those of the existing code.
func (row codeTerms) differences(existing codeTerms, w termsFormatter, id string) (all []wire.ImportDifference) {
	compare := func(field string, stated bool, input, stored any) {
		if stated && input != stored {
			all = append(all, wire.ImportDifference{What: field, Row: fmt.Sprint(input), Stays: fmt.Sprint(stored), VoucherID: id})
		}
	}
	if row.card && existing.card {
		compare(wire.DiffersBalance, true, row.money(), existing.money())
	} else if row.card || row.discount != "" && (existing.card || existing.discount != "" && row.discount != existing.discount) {
		input, stored := w.benefit(row), w.benefit(existing)
		if !strings.Contains(input, ", ") { // the row has no cap or products
			stored, _, _ = strings.Cut(stored, ", ")
		}
		if input == stored && onOtherTerms(row.discount, existing.discount) {
			input += ", on other terms"
		}
		compare(wire.DiffersGives, true, input, stored)
	}
	compare(wire.DiffersActive, true, !row.disabled, !existing.disabled)
	if row.from != 0 && row.from != existing.from {
		compare(wire.DiffersFirstDay, true, w.firstDay(row.from), w.firstDay(existing.from))
	}
	if row.until != 0 && row.until != existing.until {
		compare(wire.DiffersLastDay, true, w.lastDay(row.until), w.lastDay(existing.until))
	}
	compare(wire.DiffersLimit, row.limit != 0, uses(row.limit), uses(existing.limit))
	compare(wire.DiffersPerCustomer, row.perCustomer != 0, uses(row.perCustomer), uses(existing.perCustomer))
	compare(wire.DiffersUsed, row.used.Set, row.used.Or(0), existing.used.Or(0))
	compare(wire.DiffersCampaign, row.campaign != "", row.campaign, cmp.Or(existing.campaign, none))
	compare(wire.DiffersHolderOnly, row.holderOnly, true, existing.holderOnly)
	compare(wire.DiffersHolder, row.holder != holder{} && row.holder != existing.holder, "one", another(existing.holder != holder{}))
	compare(wire.DiffersSchedule, row.schedule != "" && row.schedule != existing.schedule, "one", another(existing.schedule != ""))
	return all
}

// none is displayed for an absent term.
const none = "∞"

// another returns a placeholder, because jobs must not store personal data.
func another(has bool) string {
	if has {
		return "another"
	}
	return none
}

// onOtherTerms reports whether row differs from the existing discount in terms that words.gives
// omits.
func onOtherTerms(row, existing string) bool {
	input, _, err := discount.DecodeDiscount([]byte(row))
	stored, _, storedErr := discount.DecodeDiscount([]byte(existing))
	if err != nil || storedErr != nil {
		return true // the encodings differ
	}
	// otherwise the effect derives from products the row omits
	alike := len(input.ApplicableTo) == len(stored.ApplicableTo)
	return alike && input.Effect != stored.Effect || input.UnitOff != stored.UnitOff || input.UnitType != stored.UnitType ||
		!reflect.DeepEqual(input.Wire().Bundle, stored.Wire().Bundle) ||
		input.Same != stored.Same || input.ExcludeSaleItems != stored.ExcludeSaleItems ||
		input.Buy.Quantity != 0 && input.Buy.Quantity != stored.Buy.Quantity ||
		input.Buy.Amount != stored.Buy.Amount || input.Buy.Get != stored.Buy.Get ||
		input.AggregatedQuantityLimit != 0 && input.AggregatedQuantityLimit != stored.AggregatedQuantityLimit ||
		slices.ContainsFunc(input.ApplicableTo, func(item discount.Target) bool { return !mayHave(stored.ApplicableTo, item) })
}

// mayHave reports whether the list may contain the target. An ID may match any source ID.
func mayHave(all []discount.Target, item discount.Target) bool {
	return slices.ContainsFunc(all, func(t discount.Target) bool {
		if t.SourceID != "" && item.SourceID != "" {
			return t.SourceID == item.SourceID
		}
		return t.ID == "" || item.ID == "" || t.ID == item.ID
	})
}

// diffConditions returns a difference if no rule of the code matches the row's conditions.
func (b *Bulk) diffConditions(ctx context.Context, c *core.Call, p *catalog.Project, row *wire.VoucherImport, code *tables.CodeView, id string) []wire.ImportDifference {
	if row.Conditions.Empty() && len(row.ValidationRules) == 0 {
		return nil
	}
	name, definition := b.ruleOfRow(ctx, c, p, row)
	var names []string
	for _, has := range b.vouchers.RulesOfCode(b.core.Catalog.View(), p, code) {
		// Compare by name if the rule depends on objects that the import has yet to create.
		if definition != nil && bytes.Equal(has.Definition, definition) || definition == nil && has.Name == name {
			return nil
		}
		names = append(names, has.Name)
	}
	return []wire.ImportDifference{{What: wire.DiffersConditions, Row: name, Stays: cmp.Or(strings.Join(names, "; "), none), VoucherID: id}}
}

// ruleOfRow returns the row's referenced or implied rule. definition is nil if it cannot be
// compiled.
func (b *Bulk) ruleOfRow(ctx context.Context, c *core.Call, p *catalog.Project, row *wire.VoucherImport) (name string, definition []byte) {
	if row.Conditions.Empty() {
		if rule, ok := b.core.Catalog.View().ValidationRuleByID(p.Ordinal, row.ValidationRules[0]); ok {
			return rule.Name, rule.Definition
		}
		return row.ValidationRules[0], nil
	}
	rule, err := ruleOf(row.Conditions, p)
	if err == nil {
		if definition, err = b.campaigns.DefineRule(c, rule); err == nil {
			return rule.Name, definition
		}
	}
	return rule.Name, nil
}

func uses(limit int64) any {
	if limit == tables.Unlimited {
		return none
	}
	return limit
}

func (s codeTerms) money() string {
	if s.currency == money.Points.Numeric() {
		return fmt.Sprintf("%d points", s.balance)
	}
	return wire.Money(s.balance, money.Currency(s.currency).String())
}

// termsFormatter formats dates and discounts for a project.
type termsFormatter struct {
	zone     *time.Location
	currency string
}

func (b *Bulk) formatterFor(p *catalog.Project, campaign *catalog.Campaign) termsFormatter {
	return termsFormatter{b.domain.ZoneOf(p, cmp.Or(campaign, &catalog.Campaign{})), p.Currency}
}

// firstDay omits the time at midnight.
func (w termsFormatter) firstDay(from int64) string {
	if from == tables.AlwaysFrom {
		return none
	}
	return strings.TrimSuffix(time.UnixMilli(from).In(w.zone).Format("2006-01-02 15:04"), " 00:00")
}

// lastDay omits the time for expiry in a day's last minute, since many systems use 23:59:59.
func (w termsFormatter) lastDay(until int64) string {
	if until == tables.AlwaysUntil {
		return none
	}
	last := time.UnixMilli(until - 1).In(w.zone)
	if last.Hour() == 23 && last.Minute() == 59 {
		return last.Format(time.DateOnly)
	}
	return time.UnixMilli(until).In(w.zone).Format("2006-01-02 15:04")
}

func (w termsFormatter) benefit(s codeTerms) string {
	d, _, err := discount.DecodeDiscount([]byte(s.discount))
	currency := w.currency
	if d.Currency != 0 {
		currency = d.Currency.String()
	}
	switch {
	case s.card:
		return s.money() + " on a card"
	case err != nil:
		return "something else"
	}
	return d.Describe(currency)
}

// importsComparedMax limits the finished jobs scanned per kind.
const importsComparedMax = 1000

// correctedBefore implements jobs.Asked.Corrected, loading earlier jobs lazily.
func (b *Bulk) correctedBefore(p *catalog.Project) func(row uint32) bool {
	rows := sync.OnceValue(func() map[uint32]bool {
		v, all := b.core.Catalog.View(), map[uint32]bool{}
		for _, job := range slices.Concat(v.FinishedJobs(wire.AsyncVoucherImport, importsComparedMax), v.FinishedJobs(wire.AsyncCampaignImport, importsComparedMax)) {
			if job.Project != p.Ordinal || job.Created == 0 {
				continue
			}
			if _, corrected := jobs.KeptOf(job); len(corrected) > 0 && b.undoneAt(job) == 0 {
				for _, row := range corrected {
					all[row] = true
				}
			}
		}
		return all
	})
	return func(row uint32) bool { return rows()[row] }
}
