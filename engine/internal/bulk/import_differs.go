package bulk

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Imports never modify existing codes. They report where a row differs instead.

// standing holds the comparable terms of a row or code. Fields that a row omits are zero.
type standing struct {
	balance, from, until int64
	limit, perCustomer   int64 // redemption limits, or shard.Unlimited
	used                 wire.Opt[int64]
	discount, schedule   string // encoded
	campaign             string
	holder               holder
	currency             uint16
	card, off            bool
	holderOnly           bool
}

// holder identifies a customer by ID or, if not yet created, by identifier hash.
type holder struct {
	id   coupon.ID
	name coupon.Hash
}

// standingsMax bounds the number of initial rows retained for comparison.
const standingsMax = 100_000

// standingOfRow also accepts invalid rows, whose spec may be partially compiled.
func standingOfRow(c *core.Call, row *wire.VoucherImport, spec *shard.Spec) standing {
	r := &row.Redemption
	s := standing{from: spec.From, until: spec.Until, limit: r.Quantity.Or(0), perCustomer: r.PerCustomer.Or(0), used: r.RedeemedQuantity,
		discount: string(spec.Discount), campaign: row.Campaign, off: !row.Active.Or(true), holderOnly: row.HolderOnly.Or(false)}
	if r.Quantity.Null {
		s.limit = shard.Unlimited
	}
	// checkRowRule reports the error
	if schedule, err := offers.CompileSchedule(c, &row.Schedule); err == nil {
		s.schedule = string(schedule)
	}
	if (row.Gift != nil || row.LoyaltyCard != nil) && spec.Mask&shard.SpecGift != 0 {
		if s.card, s.balance, s.currency = true, spec.Gift, spec.Currency; spec.Opening != nil {
			s.balance = spec.Opening.Balance
		}
	}
	return s
}

// standingOfCode returns a code's effective terms.
func (e *Bulk) standingOfCode(p *catalog.Project, code *shard.CodeView) standing {
	v := e.core.Catalog.View()
	own := func(field shard.SpecMask, value int64) int64 {
		if code.Mask&field == 0 {
			return 0
		}
		return value
	}
	return standing{from: own(shard.SpecFrom, code.From), until: own(shard.SpecUntil, code.Until), limit: own(shard.SpecLimit, code.Limit),
		perCustomer: own(shard.SpecPerCustomer, code.PerCustomer), used: wire.Some(code.Used), discount: string(code.Discount),
		schedule: string(e.offers.ScheduleOfCode(v, p, code)), holder: holder{id: code.Holder}, holderOnly: code.Mask&shard.SpecHolderOnly != 0,
		off: code.Disabled, card: code.IsGift, balance: code.Balance, currency: code.Currency}.in(v.Campaign(code.Campaign))
}

// in fills unset terms from the campaign, which may be nil.
func (s standing) in(m *catalog.Campaign) standing {
	if m == nil {
		m = &catalog.Campaign{Voucher: catalog.VoucherSpec{Quantity: 1}}
		if s.card {
			m.Voucher.Quantity = shard.Unlimited
		}
	}
	s.from, s.until = cmp.Or(s.from, m.Start, shard.AlwaysFrom), cmp.Or(s.until, m.End, shard.AlwaysUntil)
	s.limit, s.perCustomer = cmp.Or(s.limit, m.Voucher.Quantity), cmp.Or(s.perCustomer, m.Voucher.PerCustomer, shard.Unlimited)
	s.discount, s.schedule = cmp.Or(s.discount, string(m.Voucher.Discount)), cmp.Or(s.schedule, string(m.Schedule))
	s.campaign, s.holderOnly = m.Name, s.holderOnly || m.Voucher.HolderOnly
	return s
}

// differences compares the terms that a row specifies with those of the existing code.
func (row standing) differences(stays standing, w words, id string) (all []wire.ImportDifference) {
	compare := func(what string, stated bool, said, kept any) {
		if stated && said != kept {
			all = append(all, wire.ImportDifference{What: what, Row: fmt.Sprint(said), Stays: fmt.Sprint(kept), VoucherID: id})
		}
	}
	if row.card && stays.card {
		compare(wire.DiffersBalance, true, row.money(), stays.money())
	} else if row.card || row.discount != "" && (stays.card || stays.discount != "" && row.discount != stays.discount) {
		said, kept := w.gives(row), w.gives(stays)
		if !strings.Contains(said, ", ") { // the row has no cap or products
			kept, _, _ = strings.Cut(kept, ", ")
		}
		if said == kept && onOtherTerms(row.discount, stays.discount) {
			said += ", on other terms"
		}
		compare(wire.DiffersGives, true, said, kept)
	}
	compare(wire.DiffersActive, true, !row.off, !stays.off)
	if row.from != 0 && row.from != stays.from {
		compare(wire.DiffersFirstDay, true, w.firstDay(row.from), w.firstDay(stays.from))
	}
	if row.until != 0 && row.until != stays.until {
		compare(wire.DiffersLastDay, true, w.lastDay(row.until), w.lastDay(stays.until))
	}
	compare(wire.DiffersLimit, row.limit != 0, uses(row.limit), uses(stays.limit))
	compare(wire.DiffersPerCustomer, row.perCustomer != 0, uses(row.perCustomer), uses(stays.perCustomer))
	compare(wire.DiffersUsed, row.used.Set, row.used.Or(0), stays.used.Or(0))
	compare(wire.DiffersCampaign, row.campaign != "", row.campaign, cmp.Or(stays.campaign, none))
	compare(wire.DiffersHolderOnly, row.holderOnly, true, stays.holderOnly)
	compare(wire.DiffersHolder, row.holder != holder{} && row.holder != stays.holder, "one", another(stays.holder != holder{}))
	compare(wire.DiffersSchedule, row.schedule != "" && row.schedule != stays.schedule, "one", another(stays.schedule != ""))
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
func onOtherTerms(row, stays string) bool {
	said, _, err := promo.DecodeDiscount([]byte(row))
	kept, _, keptErr := promo.DecodeDiscount([]byte(stays))
	if err != nil || keptErr != nil {
		return true // the encodings differ
	}
	// otherwise the effect derives from products the row omits
	alike := len(said.ApplicableTo) == len(kept.ApplicableTo)
	return alike && said.Effect != kept.Effect || said.UnitOff != kept.UnitOff || said.UnitType != kept.UnitType ||
		said.Buy.Quantity != 0 && said.Buy.Quantity != kept.Buy.Quantity ||
		said.AggregatedQuantityLimit != 0 && said.AggregatedQuantityLimit != kept.AggregatedQuantityLimit ||
		slices.ContainsFunc(said.ApplicableTo, func(one promo.Target) bool { return !mayHave(kept.ApplicableTo, one) })
}

// mayHave reports whether the list may contain the target. An ID may match any source ID.
func mayHave(all []promo.Target, one promo.Target) bool {
	return slices.ContainsFunc(all, func(t promo.Target) bool {
		if t.SourceID != "" && one.SourceID != "" {
			return t.SourceID == one.SourceID
		}
		return t.ID == "" || one.ID == "" || t.ID == one.ID
	})
}

// otherConditions returns a difference if no rule of the code matches the row's conditions.
func (e *Bulk) otherConditions(ctx context.Context, c *core.Call, p *catalog.Project, row *wire.VoucherImport, code *shard.CodeView, id string) []wire.ImportDifference {
	if row.Conditions.Empty() && len(row.ValidationRules) == 0 {
		return nil
	}
	name, definition := e.ruleOfRow(ctx, c, p, row)
	var names []string
	for _, has := range e.offers.RulesOfCode(e.core.Catalog.View(), p, code) {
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
func (e *Bulk) ruleOfRow(ctx context.Context, c *core.Call, p *catalog.Project, row *wire.VoucherImport) (name string, definition []byte) {
	if row.Conditions.Empty() {
		if rule, ok := e.core.Catalog.View().ValidationRuleByID(p.Ordinal, row.ValidationRules[0]); ok {
			return rule.Name, rule.Definition
		}
		return row.ValidationRules[0], nil
	}
	rule, err := ruleOf(row.Conditions, p)
	if err == nil {
		if definition, err = e.offers.DefineRule(ctx, c, rule); err == nil {
			return rule.Name, definition
		}
	}
	return rule.Name, nil
}

func uses(limit int64) any {
	if limit == shard.Unlimited {
		return none
	}
	return limit
}

func (s standing) money() string {
	if s.currency == coupon.Points.Numeric() {
		return fmt.Sprintf("%d points", s.balance)
	}
	return wire.Money(s.balance, coupon.Currency(s.currency).String())
}

// words formats dates and discounts for a project.
type words struct {
	zone     *time.Location
	currency string
}

func (e *Bulk) wordsOf(p *catalog.Project, campaign *catalog.Campaign) words {
	return words{e.offers.ZoneOf(p, cmp.Or(campaign, &catalog.Campaign{})), p.Currency}
}

// firstDay omits the time at midnight.
func (w words) firstDay(from int64) string {
	if from == shard.AlwaysFrom {
		return none
	}
	return strings.TrimSuffix(time.UnixMilli(from).In(w.zone).Format("2006-01-02 15:04"), " 00:00")
}

// lastDay omits the time for expiry in a day's last minute, since many systems use 23:59:59.
func (w words) lastDay(until int64) string {
	if until == shard.AlwaysUntil {
		return none
	}
	last := time.UnixMilli(until - 1).In(w.zone)
	if last.Hour() == 23 && last.Minute() == 59 {
		return last.Format(time.DateOnly)
	}
	return time.UnixMilli(until).In(w.zone).Format("2006-01-02 15:04")
}

func (w words) gives(s standing) string {
	d, _, err := promo.DecodeDiscount([]byte(s.discount))
	currency := w.currency
	if d.Currency != 0 {
		currency = d.Currency.String()
	}
	switch {
	case s.card:
		return s.money() + " on a card"
	case err != nil:
		return "something else"
	case d.Kind == promo.Amount:
		return wire.Money(d.AmountOff, currency) + " off" + reach(&d, currency)
	case d.Kind == promo.Percent:
		return strconv.FormatFloat(float64(d.PercentOff)/100, 'f', -1, 64) + "% off" + reach(&d, currency)
	case d.Kind == promo.Fixed:
		return wire.Money(d.FixedAmount, currency) + " as the price"
	case strings.HasSuffix(d.UnitType, promo.ShippingSource):
		return "free shipping"
	}
	return "a free product"
}

func reach(d *promo.Discount, currency string) (text string) {
	if most := cmp.Or(d.AggregatedAmountLimit, d.AmountLimit); most > 0 {
		text = ", at most " + wire.Money(most, currency)
	}
	if n := len(d.ApplicableTo); n > 0 {
		text += fmt.Sprintf(", on %d of the products", n)
	}
	return text
}

// importsComparedMax limits the finished jobs scanned per kind.
const importsComparedMax = 1000

// correctedBefore implements jobs.Asked.Corrected, loading earlier jobs lazily.
func (e *Bulk) correctedBefore(p *catalog.Project) func(row uint32) bool {
	rows := sync.OnceValue(func() map[uint32]bool {
		v, all := e.core.Catalog.View(), map[uint32]bool{}
		for _, job := range slices.Concat(v.FinishedJobs(wire.AsyncVoucherImport, importsComparedMax), v.FinishedJobs(wire.AsyncCampaignImport, importsComparedMax)) {
			if job.Project != p.Ordinal || job.Created == 0 {
				continue
			}
			if _, corrected := jobs.KeptOf(job); len(corrected) > 0 && e.undoneAt(job) == 0 {
				for _, row := range corrected {
					all[row] = true
				}
			}
		}
		return all
	})
	return func(row uint32) bool { return rows()[row] }
}
