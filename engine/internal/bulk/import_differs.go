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
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// An import changes no code that is there. Who brings a later export has to hear where it says something else.

// standing is what a code is worth, as far as two rows or a row and a code are compared.
type standing struct {
	balance, until, used int64
	limit                int64  // of uses; 0 for none of its own
	discount             string // as it is stored; "" for none of its own
	currency             uint16
	card, off            bool
}

// standingsMax bounds memory: a row is compared with the first ones of its file.
const standingsMax = 100_000

func standingOfRow(row *wire.VoucherImport, spec *shard.Spec) standing {
	s := standing{used: row.Redemption.RedeemedQuantity.Or(0), discount: string(spec.Discount), off: spec.Mask&shard.SpecDisabled != 0}
	if spec.Mask&shard.SpecUntil != 0 {
		s.until = spec.Until
	}
	if row.Redemption.Quantity.Set && spec.Mask&shard.SpecLimit != 0 {
		s.limit = spec.Limit
	}
	if row.Gift != nil && spec.Mask&shard.SpecGift != 0 {
		if s.card, s.balance, s.currency = true, spec.Gift, spec.Currency; spec.Opening != nil {
			s.balance = spec.Opening.Balance
		}
	}
	return s
}

func standingOfCode(v *shard.CodeView) standing {
	s := standing{used: v.Used, discount: string(v.Discount), off: v.Disabled, card: v.IsGift, balance: v.Balance, currency: v.Currency}
	if v.Mask&shard.SpecUntil != 0 {
		s.until = v.Until
	}
	if v.Mask&shard.SpecLimit != 0 {
		s.limit = v.Limit
	}
	return s
}

// differences says in what a row is not as the code that stays. What the row leaves open is not compared, and of the products
// that a discount is for only their number: lists do not call them as a code does.
func (row standing) differences(stays standing, w words, id string) (all []wire.ImportDifference) {
	compare := func(what string, said, kept any) {
		if said != kept {
			all = append(all, wire.ImportDifference{What: what, Row: fmt.Sprint(said), Stays: fmt.Sprint(kept), VoucherID: id})
		}
	}
	if row.card && stays.card {
		compare(wire.DiffersBalance, row.money(), stays.money())
	} else if row.card || row.discount != "" && (stays.card || stays.discount != "" && row.discount != stays.discount) {
		said, kept := w.gives(row), w.gives(stays)
		if !strings.Contains(said, ", ") { // the row says nothing of a cap or of products
			kept, _, _ = strings.Cut(kept, ", ")
		}
		compare(wire.DiffersGives, said, kept)
	}
	compare(wire.DiffersActive, !row.off, !stays.off)
	if row.until != 0 && stays.until != 0 && row.until != stays.until {
		compare(wire.DiffersLastDay, w.lastDay(row.until), w.lastDay(stays.until))
	}
	if row.limit != 0 && stays.limit != 0 {
		compare(wire.DiffersLimit, row.uses(), stays.uses())
	}
	if row.used != 0 {
		compare(wire.DiffersUsed, row.used, stays.used)
	}
	return all
}

// otherConditions says so where a row asks something of an order that no rule of its code does.
func (e *Bulk) otherConditions(ctx context.Context, c *core.Call, p *catalog.Project, said *wire.Conditions, code *shard.CodeView, id string) []wire.ImportDifference {
	if said.Empty() {
		return nil
	}
	var definition []byte
	rule, err := ruleOf(said, p)
	if err == nil {
		definition, err = e.offers.DefineRule(ctx, c, rule)
	}
	var names []string
	for _, has := range e.offers.RulesOfCode(e.core.Catalog.View(), p, code) {
		// What cannot be defined before its import, as a collection that it makes, is told by its name.
		if err == nil && bytes.Equal(has.Definition, definition) || err != nil && has.Name == rule.Name {
			return nil
		}
		names = append(names, has.Name)
	}
	return []wire.ImportDifference{{What: wire.DiffersConditions, Row: rule.Name, Stays: cmp.Or(strings.Join(names, "; "), "∞"), VoucherID: id}}
}

func (s standing) uses() any {
	if s.limit == shard.Unlimited {
		return "∞"
	}
	return s.limit
}

func (s standing) money() string { return wire.Money(s.balance, coupon.Currency(s.currency).String()) }

// words writes days and discounts as the people of a project read them.
type words struct {
	zone     *time.Location
	currency string
}

func (e *Bulk) wordsOf(p *catalog.Project, campaign *catalog.Campaign) words {
	return words{e.offers.ZoneOf(p, cmp.Or(campaign, &catalog.Campaign{})), p.Currency}
}

// lastDay has the time, too, of an end within a day. Many systems end a day with its last second.
func (w words) lastDay(until int64) string {
	if until == shard.AlwaysUntil {
		return "∞"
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

// reach is what bounds a discount.
func reach(d *promo.Discount, currency string) (text string) {
	if most := cmp.Or(d.AggregatedAmountLimit, d.AmountLimit); most > 0 {
		text = ", at most " + wire.Money(most, currency)
	}
	if n := len(d.ApplicableTo); n > 0 {
		text += fmt.Sprintf(", on %d of the products", n)
	}
	return text
}

// importsComparedMax is how many imports of each kind are asked for their corrections.
const importsComparedMax = 1000

// correctedBefore is jobs.Asked.Corrected. It reads the jobs when the first row differs.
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
