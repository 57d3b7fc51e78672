package codefile

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
	"github.com/scrip-engine/scrip/internal/text/spelling"
	"github.com/scrip-engine/scrip/wire"
)

// A gap is an ambiguous empty cell. People and programs mean different things by it, so the import
// raises a question. ImportReading holds the answers.

type gap uint8

const (
	noGap             gap = iota
	gapOfLimit            // a discount's usage limit
	gapOfMoney            // a card's balance
	gapOfKind             // the balance of a row that may be a discount
	gapOfValue            // card value or amount off
	gapOfUnit             // card value, amount off or percentage
	gapOfLimited          // like gapOfValue, with a usage limit
	gapOfUnknownLimit     // like gapOfLimit, but the cell is n/a
)

const (
	// gapSamplesMax is how many rows with a gap are shown.
	gapSamplesMax = 12
	// generatedCodesMin is the number of equal-length codes from which they are assumed to be generated and
	// single-use.
	generatedCodesMin = 20
)

// gapStats counts and samples the rows with one kind of gap.
type gapStats struct {
	rows        int64
	first       []wire.ImportValue
	unsure      bool   // one may be a discount, a percentage, or unlimited
	placeholder string // the first, such as n/a
	lengths     bool   // the codes differ in length
}

func (v *VoucherCSV) recordGap(g gap) {
	if g == noGap {
		return
	}
	s := &v.analyzer.noBalance
	switch g {
	case gapOfLimit, gapOfUnknownLimit:
		s = &v.analyzer.noLimit
	case gapOfValue, gapOfUnit:
		s = &v.analyzer.noKind
	case gapOfLimited:
		s = &v.analyzer.limited
	}
	s.add(v)
	s.unsure = s.unsure || g == gapOfKind || g == gapOfUnit || g == gapOfUnknownLimit
}

func (s *gapStats) add(v *VoucherCSV) {
	code := strings.TrimSpace(v.codeText)
	if s.rows++; len(s.first) < gapSamplesMax {
		s.first = append(s.first, wire.ImportValue{Rows: 1, Line: v.rows.Line(), Code: strings.Clone(spelling.Truncate(code))})
	}
	s.lengths = s.lengths || len(spelling.Truncate(code)) != len(s.first[0].Code)
}

func (v *VoucherCSV) gapQuestions() (all []Doubt) {
	if s := &v.analyzer.noKind; s.rows > 0 {
		choices := []wire.ImportChoice{{Means: wire.MeansCard}, {Means: wire.MeansDiscount}}
		if s.unsure {
			choices = append(choices, wire.ImportChoice{Means: wire.MeansPercent})
		}
		all = append(all, Doubt{Kind: wire.QuestionGives, Column: v.Header("value"), Rows: s.rows, Values: s.first, Ways: choices})
	}
	if s := &v.analyzer.limited; s.rows > 0 {
		all = append(all, Doubt{Kind: wire.QuestionLimited, Column: v.Header("value"), Rows: s.rows, Values: s.first, Ways: []wire.ImportChoice{{Means: wire.MeansCard}, {Means: wire.MeansDiscount}}})
	}
	if s := &v.analyzer.noBalance; s.rows > 0 {
		choices := []wire.ImportChoice{{Means: wire.MeansFull}, {Means: wire.MeansSpent}, {Means: wire.MeansSkip}}
		if s.unsure {
			choices = append(choices, wire.ImportChoice{Means: wire.MeansAmount})
		}
		all = append(all, Doubt{Kind: wire.QuestionBalance, Column: v.Header("gift_balance"), Rows: s.rows, Values: s.first, Ways: choices})
	}
	if s := &v.analyzer.minus; s.rows > 0 {
		all = append(all, Doubt{Kind: wire.QuestionMinus, Column: v.Header("gift_balance"), Rows: s.rows, Values: s.first,
			Ways: []wire.ImportChoice{{Means: wire.MeansOwed}, {Means: wire.MeansSpent}}})
	}
	if s := &v.analyzer.zeroLimit; s.rows > 0 {
		all = append(all, Doubt{Kind: wire.QuestionZero, Column: v.Header("redemption_quantity"), Rows: s.rows, Values: s.first,
			Ways: []wire.ImportChoice{{Means: wire.MeansUsedUp}, {Means: wire.MeansUnlimited}}})
	}
	s, column := &v.analyzer.noLimit, v.Header("redemption_quantity")
	ofProgram := slices.ContainsFunc(v.columns, func(c csvColumn) bool { return c.header == "discount_type" || c.header == "discount" })
	if s.unsure || s.rows > 0 && !v.paths && (column != "" || !ofProgram && (v.has(" redeemed_quantity ") || s.rows < generatedCodesMin || s.lengths)) {
		if s.placeholder != "" {
			column = cmp.Or(column, v.Header("uses_left"), v.Header("redeemed_quantity"))
		}
		all = append(all, Doubt{Kind: wire.QuestionLimit, Column: column, Cell: s.placeholder, Costly: s.unsure, Rows: s.rows, Values: s.first,
			Ways: []wire.ImportChoice{{Means: wire.MeansOnce}, {Means: wire.MeansUnlimited}, {Means: wire.MeansOnceEach}}})
	}
	return all
}

// resolveNegativeBalance applies the answer about negative balances. Ledgers use them for liabilities, and
// POS systems for overdrawn cards.
func (v *VoucherCSV) resolveNegativeBalance(cells []string) []string {
	at := v.balance
	if at < 0 || at >= len(cells) || !isBelowZero(cells[at]) {
		return cells
	}
	if v.analyzer.Minus == "" {
		v.analyzer.minus.add(v)
		return cells
	}
	cells = slices.Clone(cells)
	for i, cell := range cells[:min(len(cells), len(v.columns))] {
		if vocabulary.Has(" gift_balance gift_amount value ", v.columns[i].name) && isBelowZero(cell) {
			cells[i] = unsigned(cell)
		}
	}
	if v.analyzer.Minus == wire.MeansSpent {
		cells[at] = "0"
	}
	return cells
}

// isBelowZero matches -12.50, 12.50- and (12.50).
func isBelowZero(cell string) bool {
	if !strings.ContainsAny(cell, "-−(") {
		return false
	}
	_, problem := parseNumeral(cell)
	_, without := parseNumeral(unsigned(cell))
	return problem == msgNegative && without == ""
}

var negativeSigns = strings.NewReplacer("-", "", "−", "", "(", "", ")", "")

func unsigned(cell string) string { return negativeSigns.Replace(FromSheet(cell)) }

// hasNothingLeft reports whether a balance cell is a word for 0. "none" may be 0 or Python's null,
// so it is not a gap and no answer can refill the card.
func (row *csvRow) hasNothingLeft(cell string) bool {
	word := spelling.Fold(cell)
	row.invalidBalance = row.invalidBalance || word == "none"
	return vocabulary.Has(vocabulary.NothingLeftCells, word)
}

// balanceGap detects a card with an initial value but no balance. It runs before amounts are
// resolved.
func (v *VoucherCSV) balanceGap(row *csvRow) gap {
	has := func(names string) bool {
		return slices.ContainsFunc(row.money, func(m csvMoney) bool { return vocabulary.Has(names, m.column.name) })
	}
	if row.analyzer == nil || row.invalidBalance || row.gift.Balance.Set || has(" gift_balance ") || row.value == "" && !has(" gift_amount ") || !v.has(" gift_balance ") {
		return noGap
	}
	switch kind := cmp.Or(row.out.Type, row.analyzer.Type); {
	case kind == wire.VoucherGift:
		return gapOfMoney
	case kind != "", row.discountType != "", row.discount != nil:
		return noGap
	case row.value == "":
		return gapOfMoney
	}
	if f, problem := parseNumeral(row.value); problem != "" || f.percent || row.valueColumn.unit == "%" || row.negative != "" || isInWords(row.value, &f, "") {
		return noGap
	}
	if _, called := row.cardLabel(v.columns); called || row.analyzer.cardFile {
		return gapOfMoney
	}
	if row.looksLikeDiscount() || has(" minimum_order_amount maximum_order_amount discount_amount_limit ") {
		return noGap
	}
	return gapOfKind
}

// fillKind detects a value of unknown type and applies the answer, if any.
func (v *VoucherCSV) fillKind(row *csvRow) gap {
	if row.analyzer == nil || v.paths || row.value == "" || row.out.Type+row.analyzer.Type+row.discountType != "" || row.discount != nil || row.gift.Balance.Set ||
		row.card.Balance.Set || row.card.Points.Set || slices.ContainsFunc(row.money, func(m csvMoney) bool { return vocabulary.Has(" gift_balance gift_amount ", m.column.name) }) {
		return noGap
	}
	f, problem := parseNumeral(row.value)
	if problem != "" || f.percent || row.valueColumn.unit == "%" || vocabulary.Has(vocabulary.AmountOffNames, spelling.Fold(row.valueColumn.plain)) {
		return noGap
	}
	if isInWords(row.value, &f, "") || f.currency != "" && currenciesOf(f.currency) == "" { // 2nd half price
		return noGap
	}
	_, card := row.cardLabel(v.columns)
	off, money := row.looksLikeDiscount(), f.currency+row.valueColumn.unit+row.unit != ""
	answer, limited := row.analyzer.NoKind, money && !card && !row.analyzer.cardFile && !v.has(" gift_balance ") && row.isOnlyLimited()
	switch {
	case limited:
		answer, row.dependsOn = row.analyzer.Limited, wire.QuestionLimited
	case money && (off || card || row.analyzer.cardFile):
		return noGap
	default:
		row.dependsOn = wire.QuestionGives
	}
	switch {
	case answer == "" && limited:
		return gapOfLimited
	case answer == "" && money:
		return gapOfValue
	case answer == "":
		return gapOfUnit
	case answer == wire.MeansCard && row.negative == "":
		row.out.Type, row.inWords = wire.VoucherGift, true
	case answer == wire.MeansPercent && !money:
		row.out.Type, row.discountType = wire.VoucherDiscount, wire.DiscountPercent
	default:
		row.out.Type, row.discountType, row.inWords = wire.VoucherDiscount, wire.DiscountAmount, true
	}
	return noGap
}

// isOnlyLimited reports whether only a usage limit above one suggests a discount. POS systems also
// limit cards, and as a discount the full value would apply on every use.
func (row *csvRow) isOnlyLimited() bool {
	uses := &row.out.Redemption.Quantity
	multiUse := uses.Set && (uses.Null || uses.Value > 1) || row.maxUses.Set && row.maxUses != wire.Some[int64](1) || row.usesLeft.Or(0) > 1 || row.single.Set && !row.single.Value
	return multiUse && !row.hasDiscountHint()
}

// resolveWithGap is csvRow.resolveAmounts for a row that may lack its balance.
func (row *csvRow) resolveWithGap(g gap) *wire.FieldError {
	if g != gapOfMoney && g != gapOfKind {
		return row.resolveAmounts()
	}
	answer := row.analyzer.NoBalance
	if answer == wire.MeansAmount && g == gapOfKind {
		row.out.Type, row.discountType = wire.VoucherDiscount, wire.DiscountAmount
	}
	if answer != wire.MeansFull && answer != wire.MeansSpent {
		return row.resolveAmounts()
	}
	row.out.Type = wire.VoucherGift
	if answer == wire.MeansFull && row.spent != "" && row.usedUp == "" {
		if bad := row.takeSpent(); bad != nil {
			return cmp.Or(row.resolveAmounts(), bad)
		}
	}
	if bad := row.resolveAmounts(); bad != nil {
		return bad
	}
	first, spent := row.gift.Amount.Or(row.parsedValue), &row.out.Redemption.RedeemedAmount
	switch {
	case answer == wire.MeansSpent, row.usedUp != "" && spent.Or(0) == 0:
		row.gift.Balance, *spent = wire.Some[int64](0), wire.Opt[int64]{}
	// otherwise the amount spent is unknown
	case spent.Or(0) > 0 || row.usedPart+row.usedAt == "" && row.out.Redemption.RedeemedQuantity.Or(0) == 0:
		row.gift.Balance = wire.Some(max(0, first-spent.Or(0)))
	}
	return nil
}

// takeSpent parses the amount spent from a card without a balance. With a balance, that cell is
// metadata.
func (row *csvRow) takeSpent() *wire.FieldError {
	if f, problem := parseNumeral(row.spent); problem != "" || f.percent || currenciesOf(f.currency) == "" && (f.currency != "" || !f.hasSeparator) {
		return wire.PrefixField(row.spentColumn.header, cellError(row.spent, "does not give the amount spent, so the remaining balance is unknown: add it as a correction"))
	}
	row.column = row.spentColumn
	return csvMoneyIn(func(r *csvRow) *wire.Opt[int64] { return &r.out.Redemption.RedeemedAmount })(row, row.spent)
}

// fillLimit detects a discount without a usage limit and applies the answer, if any.
func (row *csvRow) fillLimit() gap {
	r := &row.out.Redemption
	if row.analyzer == nil {
		return noGap
	}
	kind := cmp.Or(row.out.Type, row.analyzer.Type)
	isDiscount := (kind == "" || kind == wire.VoucherDiscount) && (row.discountType != "" || row.discount != nil)
	answerLimits := row.analyzer.NoLimit == wire.MeansOnce || row.analyzer.NoLimit == wire.MeansOnceEach
	if row.unknownLimit != "" && r.Quantity.Null && isDiscount && answerLimits {
		r.Quantity = wire.Opt[int64]{}
	}
	if r.Quantity.Set || row.analyzer.Quantity.Set || row.maxUses.Set || row.usesLeft.Set || row.single.Set || row.out.Campaign != "" || !isDiscount {
		return noGap
	}
	switch answer := row.analyzer.NoLimit; {
	case row.usedUp != "":
		if answer != "" {
			r.Quantity = wire.Some(max(1, r.RedeemedQuantity.Or(0)))
		}
		return noGap
	case row.forEach:
		r.Quantity = wire.Cleared[int64]()
		return noGap
	case answer == wire.MeansOnce:
		r.Quantity = wire.Some(max(1, r.RedeemedQuantity.Or(0)))
	case answer == wire.MeansUnlimited:
		r.Quantity = wire.Cleared[int64]()
	case answer == wire.MeansOnceEach:
		if r.Quantity = wire.Cleared[int64](); !r.PerCustomer.Set && !row.once.Set {
			r.PerCustomer = wire.Some[int64](1)
		}
		row.anonymousUses = true
	}
	if r.Quantity.Null && row.dependsOn == "" {
		row.dependsOn = wire.QuestionLimit
	}
	return gapOfLimit
}

// fillZero applies the answer about a limit of 0 and reports whether the question concerns this
// row. POS systems also write 0 for cards, which are limited by balance.
func (row *csvRow) fillZero() (asks bool, bad *wire.FieldError) {
	if row.zero == nil {
		return false, nil
	}
	r, kind := &row.out.Redemption, row.kindSoFar()
	card := kind != wire.VoucherDiscount && (kind != "" || row.discountType == "" && row.discount == nil && (row.gift.Amount.Set || row.gift.Balance.Set || row.card.Balance.Set))
	switch answer := row.analyzer.ZeroLimit; {
	case card && (answer != "" || row.zero.mapped):
		return !row.zero.mapped, nil
	case answer == "":
		return true, wire.PrefixField(row.zero.header, fieldErr(wire.KeyInvalidPayload, "", "is 0, which may mean unlimited or no uses left: write unlimited, or the usage limit"))
	case answer == wire.MeansUsedUp, row.usedUp != "":
		r.Quantity = wire.Some(max(1, r.RedeemedQuantity.Or(0)))
		r.RedeemedQuantity = r.Quantity
	case !row.single.Value:
		r.Quantity = wire.Cleared[int64]()
	}
	return true, nil
}
