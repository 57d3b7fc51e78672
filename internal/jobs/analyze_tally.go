package jobs

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/wire"
)

// tally accumulates an import report.
type tally struct {
	q         *Asked
	check     RowCheck
	sums      RowCheck
	header    func(column string) string
	report    wire.ImportReport
	singleUse int64 // codes that default to single use
	expired   int64 // expired codes

	fixedPrices  int64
	fixedExample string
	limitedCards int64    // see cardLimitWarning
	warnings     []string // the first row warnings, for an import that has no review
	drops        []string // dropped by the request, not by answers

	firstSingleUse []string // sample of single-use codes
	existing       []int64  // see ImportParams
	unlisted       int64    // review rows beyond reviewMax
	corrected      []uint32 // see ImportParams
	firstCode      string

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
	t.money, t.rejects, t.singleUse, t.expired = make(map[moneyKind]*sum), make(rejectKinds), 0, 0
	t.commandBytes, t.customers = 0, 0
	t.firstSingleUse, t.corrected, t.firstCode = nil, nil, ""
	t.existing, t.unlisted, t.limitedCards, t.fixedPrices = nil, 0, 0, 0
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
		t.rejectRow(&rec, rec.code, rec.bad.Key, rec.bad.Error())
		t.addLosses(&rec, rec.bad.Error())
		return nil
	}
	if t.check != nil {
		if bad := t.checkRow(t.check, rec.item); bad != nil {
			rejection := errorWithColumns(bad, t.header)
			t.rejectRow(&rec, rec.item.Code, bad.Key, rejection)
			if awaitsUsers(&rec, bad) {
				rejection = ""
			}
			t.addLosses(&rec, rejection)
			return nil
		}
	}
	t.report.Codes++
	t.recordForJob(&rec)
	t.addSize(&rec)
	t.campaigns.add(rec.item)
	if len(t.report.First) < firstRows {
		t.report.First = append(t.report.First, *redactPIN(rec.item))
	}
	t.review(&rec, "")
	hasValue := rec.item.Gift != nil || rec.item.Discount != nil
	// no value from any source
	missing := !hasValue && !rec.bare && rec.item.LoyaltyCard == nil && t.q.Reading.Type+rec.item.Campaign == ""
	if t.sums != nil && (hasValue || missing || len(rec.losses) > 0 || !rec.bare && t.q.Exists != nil && t.q.Exists(rec.item.Code)) {
		if bad := t.checkRow(t.sums, rec.item); bad != nil {
			t.markExisting(rec.row, rec.item.Code, bad.Key)
			return nil
		}
	}
	t.addLosses(&rec, "")
	t.sumUp(rec.item)
	return nil
}

func (t *tally) rejectRow(rec *record, code, key, details string) {
	if t.markExisting(rec.row, code, key) {
		key, details = wire.KeyDuplicateFound, messages.CodeExists
	}
	if t.reject(rec, code, key, details); key != wire.KeyDuplicateFound {
		t.review(rec, details)
	}
}

// markExisting records an invalid row whose code exists, up to wire.FixesMax rows.
func (t *tally) markExisting(row int64, code, key string) bool {
	if key == wire.KeyDuplicateFound || key == wire.ReasonLeftOut || code == "" || t.q.Exists == nil || len(t.existing) == wire.FixesMax || !t.q.Exists(code) {
		return false
	}
	t.existing = append(t.existing, row)
	return true
}

func (t *tally) addSize(rec *record) {
	p := routedRow{issued: rec.item.Code, item: rec.item}
	if rec.bare {
		p.item = nil
	}
	t.commandBytes += int64(maxRowBytes(&p) + rec.unseen)
	add := func(customer wire.Person) {
		t.customers++
		t.commandBytes += int64(len(customer.ID) + len(customer.SourceID) + len(customer.Email) + len(customer.Phone))
	}
	if rec.item.HasHolder() {
		customer := wire.Person{ID: rec.item.HolderID}
		if rec.item.Holder != nil {
			customer = *rec.item.Holder
		}
		add(customer)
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
	reading := &t.q.Reading
	ended := v.ExpirationDate != 0 && v.ExpirationDate <= t.q.Now
	if ended {
		t.expired++
	}
	if !v.Active.Or(true) {
		t.report.Inactive++
	}
	if cardLimitWarning(v) != "" {
		t.limitedCards++
	}
	kind := cmp.Or(v.Type, reading.Type)
	switch {
	case v.Gift != nil:
		if s := t.addMoney("gift_cards", cmp.Or(v.Gift.Currency, reading.Currency), giftBalance(v)); !v.Active.Or(true) {
			s.inactive += giftBalance(v)
		} else if !ended {
			s.live, s.spendable = s.live+1, s.spendable+giftBalance(v)
		}
		kind = wire.VoucherGift
	case v.LoyaltyCard != nil:
		t.report.Points += v.LoyaltyCard.Balance.Or(v.LoyaltyCard.Points.Or(0))
		kind = wire.VoucherLoyalty
	case v.Discount != nil && v.Discount.AmountOff.Set:
		t.addMoney("discounts", cmp.Or(v.Discount.Currency, reading.Currency), v.Discount.AmountOff.Value)
	case v.Discount != nil && v.Discount.FixedAmount.Set:
		if t.fixedPrices == 0 {
			t.fixedExample = wire.Money(v.Discount.FixedAmount.Value, cmp.Or(v.Discount.Currency, reading.Currency))
		}
		t.fixedPrices++
	}
	limit := v.Redemption.Quantity
	if !limit.Set {
		limit = reading.Quantity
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
		if t.singleUse++; t.singleUse <= firstRows {
			t.firstSingleUse = append(t.firstSingleUse, strings.Clone(v.Code))
		}
	}
	t.report.UsesLeft += max(0, left-v.Redemption.RedeemedQuantity.Or(0))
}

func giftBalance(v *wire.VoucherImport) int64 {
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
	if r.Format, r.From = p.Format, p.Reading.From; r.From == originNone {
		r.From = ""
	}
	for key, s := range t.money {
		entry := wire.ImportMoney{Of: key.of, Count: s.count, Smallest: wire.Money(s.smallest, key.currency), Largest: wire.Money(s.largest, key.currency)}
		if key.of == "gift_cards" {
			entry.Sum = wire.Money(s.total, key.currency)
		}
		if key.of == "gift_cards" && s.spendable < s.total {
			entry.Spendable = wire.Money(s.spendable, key.currency)
		}
		if s.inactive > 0 {
			entry.Inactive = wire.Money(s.inactive, key.currency)
		}
		r.Money = append(r.Money, entry)
	}
	slices.SortFunc(r.Money, func(a, b wire.ImportMoney) int {
		return cmp.Or(cmp.Compare(a.Of, b.Of), cmp.Compare(a.Largest, b.Largest))
	})
	r.Rejects = t.rejects.list()
	t.addNotes()
	return r
}
