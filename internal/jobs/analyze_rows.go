package jobs

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/internal/importer/codefile"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// reviewMax limits the rows that a dry run lists for review.
	reviewMax = 100
	// comparedMax bounds the initial rows retained for duplicate detection.
	comparedMax = 100_000
	// outdatedMax limits the skipped lines that a job stores.
	outdatedMax        = 500
	duplicatesShownMax = 12
	warningsShownMax   = 5
)

// review lists a dry run row that has a remark, warning, correction, loss or rejection.
func (t *tally) review(rec *record, rejection string) {
	if rejection == "" && rec.warning != "" && len(t.warnings) < warningsShownMax && !slices.Contains(t.warnings, rec.warning) {
		t.warnings = append(t.warnings, rec.warning)
	}
	if t.check == nil || rec.line == 0 || rejection == "" && rec.remark+rec.warning == "" && !rec.corrected && len(rec.losses) == 0 {
		return
	}
	if len(t.report.Review) == reviewMax {
		if t.unlisted++; rejection == "" || !t.evictReviewRow() {
			return
		}
	}
	row := t.rowOf(rec, rejection)
	row.Remark, row.Loses = rec.remark, rec.losses
	if !slices.ContainsFunc(rec.losses, func(l wire.ImportLost) bool { return l.Reason == rec.warning }) {
		row.Doubt = rec.warning
	}
	t.report.Review = append(t.report.Review, row)
}

func (t *tally) rowOf(rec *record, rejection string) wire.ImportRow {
	row := wire.ImportRow{Line: rec.line, Code: rec.code, Rejected: rejection}
	if rec.item != nil {
		row.Code = rec.item.Code
	}
	if row.Code = strings.Clone(truncate(row.Code, wire.CodeBytesMax)); rejection == "" {
		row.As = redactPIN(rec.item)
		writeTerms(&row, t.q.Reading.Currency)
		writeDays(&row, t.q.Reading.Zone)
	}
	return row
}

// cardLimitWarning warns of a card with a usage limit, since mixed files often set 1 for every row.
func cardLimitWarning(v *wire.VoucherImport) string {
	limit, limited := v.Redemption.Quantity.Get()
	holds := v.Gift != nil && giftBalance(v) > 0 || v.LoyaltyCard != nil && v.LoyaltyCard.Balance.Or(v.LoyaltyCard.Points.Or(0)) > 0
	switch left := limit - v.Redemption.RedeemedQuantity.Or(0); {
	case !limited || !holds:
		return ""
	case left <= 0:
		return "the card has a usage limit and no uses left, so its balance cannot be spent"
	case left == 1:
		return "the card has a usage limit: any balance left after one purchase cannot be spent"
	default:
		return fmt.Sprintf("the card has a usage limit: any balance left after %d purchases cannot be spent", left)
	}
}

// evictReviewRow evicts the last accepted row from the review list.
func (t *tally) evictReviewRow() bool {
	for i, row := range slices.Backward(t.report.Review) {
		if row.Rejected == "" {
			t.report.Review = slices.Delete(t.report.Review, i, i+1)
			return true
		}
	}
	return false
}

// writeTerms sets a row's amounts and conditions. currency is the default.
func writeTerms(row *wire.ImportRow, currency string) {
	written := func(amount wire.Opt[int64], clone string) string {
		if money, has := amount.Get(); has {
			return wire.Money(money, cmp.Or(clone, currency))
		}
		return ""
	}
	switch v := row.As; {
	case v.Gift != nil:
		row.Money = written(wire.Some(giftBalance(v)), v.Gift.Currency)
	case v.Discount != nil:
		row.Money, row.Most = written(v.Discount.AmountOff, v.Discount.Currency), written(cmp.Or(v.Discount.AggregatedAmountLimit, v.Discount.AmountLimit), v.Discount.Currency)
	}
	if c := row.As.Conditions; c != nil {
		row.Segments, row.With, row.Without = c.Segments, c.WithProducts, slices.Concat(c.WithoutProducts, c.WithoutCollections)
		row.Only, row.Except = slices.Concat(c.OnlyProducts, c.OnlyCollections), slices.Concat(c.ExceptProducts, c.ExceptCollections)
		if row.FirstOrder = c.FirstOrder; c.MinimumAmount.Or(0) > 0 {
			row.Least = written(c.MinimumAmount, "")
		}
	}
}

func writeDays(row *wire.ImportRow, zone string) {
	in, err := time.LoadLocation(zone)
	if err != nil {
		return // no rows are read in this case
	}
	if from := int64(row.As.StartDate); from != 0 {
		row.FirstDay = time.UnixMilli(from).In(in).Format(time.DateOnly)
	}
	if end := int64(row.As.ExpirationDate); end != 0 {
		row.LastDay = time.UnixMilli(end - 1).In(in).Format(time.DateOnly)
	}
}

// redactPIN returns a copy without the PIN.
func redactPIN(item *wire.VoucherImport) *wire.VoucherImport {
	as := cloneItem(item)
	as.PIN, as.HasPIN = "", as.PIN != ""
	return as
}

// duplicateFinder finds codes with conflicting rows.
type duplicateFinder struct {
	seed  maphash.Seed
	rows  map[uint64]rowSeen // last row per code
	same  map[uint64][]int   // lines per repeated code
	open  []uint64           // conflicting codes, in file order
	shown []wire.ImportValue
}

type rowSeen struct {
	line      int
	cells     uint64
	faceValue int64 // gift balance or amount off; otherwise -1

	percent wire.Percent
}

func newDuplicateFinder() *duplicateFinder {
	return &duplicateFinder{seed: maphash.MakeSeed(), rows: map[uint64]rowSeen{}, same: map[uint64][]int{}}
}

// add records a valid row. code must be normalized.
func (t *duplicateFinder) add(code string, rec *record, cells []string, currency string) {
	key, row := maphash.String(t.seed, code), rowSeen{line: rec.line, faceValue: -1}
	before, met := t.rows[key]
	if !met && len(t.rows) == comparedMax || len(t.same) > outdatedMax {
		return
	}
	for _, cell := range cells {
		if strings.TrimSpace(cell) == rec.item.Code {
			cell = code // two spellings of one code are duplicates, not a conflict
		}
		row.cells = 31*row.cells + maphash.String(t.seed, cell)
	}
	if rec.item.Gift != nil {
		row.faceValue, currency = giftBalance(rec.item), cmp.Or(rec.item.Gift.Currency, currency)
	} else if d := rec.item.Discount; d != nil {
		row.faceValue, row.percent, currency = d.AmountOff.Or(-1), d.PercentOff.Or(0), cmp.Or(d.Currency, currency)
	}
	if t.rows[key] = row; !met || len(t.same[key]) > outdatedMax {
		return
	}
	if t.same[key] == nil {
		t.same[key] = []int{before.line}
	}
	if t.same[key] = append(t.same[key], row.line); before.cells == row.cells || slices.Contains(t.open, key) {
		return
	}
	t.open = append(t.open, key)
	for _, entry := range [...]rowSeen{before, row} {
		v := wire.ImportValue{Rows: 1, Line: entry.line, Code: strings.Clone(rec.item.Code)}
		if entry.faceValue >= 0 {
			v.Value = wire.Money(entry.faceValue, currency)
		} else if entry.percent > 0 {
			v.Value = strconv.FormatFloat(float64(entry.percent)/100, 'f', -1, 64) + "%"
		}
		if len(t.shown) < duplicatesShownMax {
			t.shown = append(t.shown, v)
		}
	}
}

// ambiguities asks which duplicate wins. Beyond outdatedMax, the first wins without a question.
func (t *duplicateFinder) ambiguities() []codefile.Doubt {
	d := codefile.Doubt{Kind: wire.QuestionTwice, Rows: int64(len(t.open)), Values: t.shown,
		Ways: []wire.ImportChoice{{Means: wire.MeansFirst}, {Means: wire.MeansLast}, {Means: wire.MeansSkip}}, Lines: map[string][]int{}}
	for _, key := range t.open {
		lines := t.same[key]
		d.Lines[wire.MeansLast] = append(d.Lines[wire.MeansLast], lines[:len(lines)-1]...)
		d.Lines[wire.MeansSkip] = append(d.Lines[wire.MeansSkip], lines...)
	}
	if len(t.open) == 0 || len(t.same) > outdatedMax || len(d.Lines[wire.MeansSkip]) > outdatedMax {
		return nil
	}
	return []codefile.Doubt{d}
}
