package jobs

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/messages"
	"github.com/scrip-engine/scrip/wire"
)

// tally accumulates an import report.
type tally struct {
	q      *Asked
	check  RowCheck
	sums   RowCheck
	header func(column string) string
	report wire.ImportReport
	once   int64 // codes that default to single use
	ended  int64 // expired codes

	fixedPrices  int64
	fixedExample string
	limitedCards int64    // see cardDoubt
	drops        []string // dropped by the request, not by answers

	firstOnce []string // sample of single-use codes
	there     []int64  // see ImportParams
	unlisted  int64    // review rows beyond reviewMax
	corrected []uint32 // see ImportParams
	firstCode string

	digest func() uint32 // hashes the current row; nil for JSON

	commandBytes, customers int64 // see Studied

	money   map[moneyKind]*sum
	rejects rejectKinds

	campaigns campaignsFound
}

type moneyKind struct{ of, currency string }

type sum struct{ count, smallest, largest, total, inactive, live, spendable int64 }

const firstRows = 5

func newTally(q *Asked) *tally {
	t := &tally{q: q, drops: slices.Clone(q.Reading.Drop)}
	t.begin()
	return t
}

// NewReport returns an empty report.
func NewReport() *wire.ImportReport {
	return &wire.ImportReport{Object: "import_report", Notes: []string{}, Columns: []wire.ImportColumn{}, MetadataColumns: []string{},
		Money: []wire.ImportMoney{}, First: []wire.VoucherImport{}, Rejects: []wire.ImportReject{}, Refused: []string{}}
}

func (t *tally) begin() {
	t.report = *NewReport()
	t.campaigns = campaignsFound{}
	t.money, t.rejects, t.once, t.ended = make(map[moneyKind]*sum), make(rejectKinds), 0, 0
	t.commandBytes, t.customers = 0, 0
	t.firstOnce, t.corrected, t.firstCode = nil, nil, ""
	t.there, t.unlisted, t.limitedCards, t.fixedPrices = nil, 0, 0, 0
	if t.q.Check != nil {
		t.check = t.q.Check()
	}
	if t.q.Sums != nil {
		t.sums = t.q.Sums()
	}
}

func (t *tally) add(rec record) error {
	t.report.Rows++
	if rec.item != nil && !t.q.Named {
		rec.item.Campaign, rec.item.CampaignID = "", ""
	}
	if rec.bad != nil {
		t.refuse(&rec, rec.code, rec.bad.Key, rec.bad.Error())
		t.addLosses(&rec, rec.bad.Error())
		return nil
	}
	if t.check != nil {
		if bad := t.ask(t.check, rec.item); bad != nil {
			no := inColumns(bad, t.header)
			t.refuse(&rec, rec.item.Code, bad.Key, no)
			if awaitsUsers(&rec, bad) {
				no = ""
			}
			t.addLosses(&rec, no)
			return nil
		}
	}
	t.report.Codes++
	t.keepForLater(&rec)
	t.weigh(&rec)
	t.campaigns.add(rec.item)
	if len(t.report.First) < firstRows {
		t.report.First = append(t.report.First, *shownAs(rec.item))
	}
	t.review(&rec, "")
	says := rec.item.Gift != nil || rec.item.Discount != nil
	// no value from any source
	lacks := !says && !rec.bare && rec.item.LoyaltyCard == nil && t.q.Reading.Type+rec.item.Campaign == ""
	if t.sums != nil && (says || lacks || len(rec.loses) > 0 || !rec.bare && t.q.Exists != nil && t.q.Exists(rec.item.Code)) {
		if bad := t.ask(t.sums, rec.item); bad != nil {
			t.isThere(rec.row, rec.item.Code, bad.Key)
			return nil
		}
	}
	t.addLosses(&rec, "")
	t.sumUp(rec.item)
	return nil
}

func (t *tally) refuse(rec *record, code, key, details string) {
	if t.isThere(rec.row, code, key) {
		key, details = wire.KeyDuplicateFound, messages.CodeExists
	}
	if t.reject(rec, code, key, details); key != wire.KeyDuplicateFound {
		t.review(rec, details)
	}
}

// isThere records an invalid row whose code exists, up to wire.FixesMax rows.
func (t *tally) isThere(row int64, code, key string) bool {
	if key == wire.KeyDuplicateFound || key == wire.ReasonLeftOut || code == "" || t.q.Exists == nil || len(t.there) == wire.FixesMax || !t.q.Exists(code) {
		return false
	}
	t.there = append(t.there, row)
	return true
}

func (t *tally) weigh(rec *record) {
	p := placed{issued: rec.item.Code, item: rec.item}
	if rec.bare {
		p.item = nil
	}
	t.commandBytes += int64(placedBytes(&p) + rec.unseen)
	add := func(who wire.Person) {
		t.customers++
		t.commandBytes += int64(len(who.ID) + len(who.SourceID) + len(who.Email) + len(who.Phone))
	}
	if rec.item.HasHolder() {
		who := wire.Person{ID: rec.item.HolderID}
		if rec.item.Holder != nil {
			who = *rec.item.Holder
		}
		add(who)
	}
	if by := rec.item.Redemption.RedeemedBy; by != nil {
		for i := range *by {
			add((*by)[i].Person())
		}
	}
}

func (t *tally) reject(rec *record, code, key, details string) {
	t.report.Rejected++
	t.rejects.add(rec.row, rec.line, code, key, details)
}

func (t *tally) sumUp(v *wire.VoucherImport) {
	how := &t.q.Reading
	ended := v.ExpirationDate != 0 && v.ExpirationDate <= t.q.Now
	if ended {
		t.ended++
	}
	if !v.Active.Or(true) {
		t.report.Inactive++
	}
	if cardDoubt(v) != "" {
		t.limitedCards++
	}
	kind := cmp.Or(v.Type, how.Type)
	switch {
	case v.Gift != nil:
		if s := t.addMoney("gift_cards", cmp.Or(v.Gift.Currency, how.Currency), moneyLeft(v)); !v.Active.Or(true) {
			s.inactive += moneyLeft(v)
		} else if !ended {
			s.live, s.spendable = s.live+1, s.spendable+moneyLeft(v)
		}
		kind = wire.VoucherGift
	case v.LoyaltyCard != nil:
		t.report.Points += v.LoyaltyCard.Balance.Or(v.LoyaltyCard.Points.Or(0))
		kind = wire.VoucherLoyalty
	case v.Discount != nil && v.Discount.AmountOff.Set:
		t.addMoney("discounts", cmp.Or(v.Discount.Currency, how.Currency), v.Discount.AmountOff.Value)
	case v.Discount != nil && v.Discount.FixedAmount.Set:
		if t.fixedPrices == 0 {
			t.fixedExample = wire.Money(v.Discount.FixedAmount.Value, cmp.Or(v.Discount.Currency, how.Currency))
		}
		t.fixedPrices++
	}
	limit := v.Redemption.Quantity
	if !limit.Set {
		limit = how.Quantity
	}
	left, limited := limit.Get()
	if !limit.Set && kind != wire.VoucherGift && kind != wire.VoucherLoyalty {
		left, limited = 1, true
	}
	if !limited {
		t.report.Unlimited++
		return
	}
	if left == 1 && !v.Redemption.Quantity.Set {
		if t.once++; t.once <= firstRows {
			t.firstOnce = append(t.firstOnce, strings.Clone(v.Code))
		}
	}
	t.report.UsesLeft += max(0, left-v.Redemption.RedeemedQuantity.Or(0))
}

func moneyLeft(v *wire.VoucherImport) int64 {
	return v.Gift.Balance.Or(max(0, v.Gift.Amount.Or(0)-v.Redemption.RedeemedAmount.Or(0)))
}

func (t *tally) addMoney(of, currency string, amount int64) *sum {
	key := moneyKind{of, currency}
	s := t.money[key]
	if s == nil {
		s = &sum{smallest: amount, largest: amount}
		t.money[key] = s
	}
	s.count++
	s.total += amount
	s.smallest, s.largest = min(s.smallest, amount), max(s.largest, amount)
	return s
}

func (t *tally) done(p *ImportParams) *wire.ImportReport {
	r := &t.report
	if r.Format, r.From = p.Format, p.Reading.From; r.From == nobodys {
		r.From = ""
	}
	for key, s := range t.money {
		one := wire.ImportMoney{Of: key.of, Count: s.count, Smallest: wire.Money(s.smallest, key.currency), Largest: wire.Money(s.largest, key.currency)}
		if key.of == "gift_cards" {
			one.Sum = wire.Money(s.total, key.currency)
		}
		if key.of == "gift_cards" && s.spendable < s.total {
			one.Spendable = wire.Money(s.spendable, key.currency)
		}
		if s.inactive > 0 {
			one.Inactive = wire.Money(s.inactive, key.currency)
		}
		r.Money = append(r.Money, one)
	}
	slices.SortFunc(r.Money, func(a, b wire.ImportMoney) int {
		return cmp.Or(cmp.Compare(a.Of, b.Of), cmp.Compare(a.Largest, b.Largest))
	})
	r.Rejects = t.rejects.list()
	t.note()
	return r
}
