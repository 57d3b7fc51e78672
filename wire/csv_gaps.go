package wire

import (
	"cmp"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/vocabulary"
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
	gapOfUnknownLimit     // like gapOfLimit, but unlimited without an answer
)

const (
	// gapSamplesMax is how many rows with a gap are shown.
	gapSamplesMax = 12
	// drawnMin is the number of equal-length codes from which they are assumed to be generated and
	// single-use.
	drawnMin = 20
)

// gapSeen counts and samples the rows with one kind of gap.
type gapSeen struct {
	rows    int64
	first   []ImportValue
	unsure  bool // one may be a discount, a percentage, or unlimited
	lengths bool // the codes differ in length
}

func (v *VoucherCSV) noteGap(g gap) {
	if g == noGap {
		return
	}
	s := &v.how.noBalance
	switch g {
	case gapOfLimit, gapOfUnknownLimit:
		s = &v.how.noLimit
	case gapOfValue, gapOfUnit:
		s = &v.how.noKind
	case gapOfLimited:
		s = &v.how.limited
	}
	s.add(v)
	s.unsure = s.unsure || g == gapOfKind || g == gapOfUnit || g == gapOfUnknownLimit
}

func (s *gapSeen) add(v *VoucherCSV) {
	code := strings.TrimSpace(v.codeText)
	if s.rows++; len(s.first) < gapSamplesMax {
		s.first = append(s.first, ImportValue{Rows: 1, Line: v.rows.Line(), Code: strings.Clone(shown(code))})
	}
	s.lengths = s.lengths || len(shown(code)) != len(s.first[0].Code)
}

func (v *VoucherCSV) gapDoubts() (all []Doubt) {
	if s := &v.how.noKind; s.rows > 0 {
		ways := []ImportChoice{{Means: MeansCard}, {Means: MeansDiscount}}
		if s.unsure {
			ways = append(ways, ImportChoice{Means: MeansPercent})
		}
		all = append(all, Doubt{Kind: QuestionGives, Column: v.Header("value"), Rows: s.rows, Values: s.first, Ways: ways})
	}
	if s := &v.how.limited; s.rows > 0 {
		all = append(all, Doubt{Kind: QuestionLimited, Column: v.Header("value"), Rows: s.rows, Values: s.first, Ways: []ImportChoice{{Means: MeansCard}, {Means: MeansDiscount}}})
	}
	if s := &v.how.noBalance; s.rows > 0 {
		ways := []ImportChoice{{Means: MeansFull}, {Means: MeansSpent}, {Means: MeansSkip}}
		if s.unsure {
			ways = append(ways, ImportChoice{Means: MeansAmount})
		}
		all = append(all, Doubt{Kind: QuestionBalance, Column: v.Header("gift_balance"), Rows: s.rows, Values: s.first, Ways: ways})
	}
	if s := &v.how.minus; s.rows > 0 {
		all = append(all, Doubt{Kind: QuestionMinus, Column: v.Header("gift_balance"), Rows: s.rows, Values: s.first,
			Ways: []ImportChoice{{Means: MeansOwed}, {Means: MeansSpent}}})
	}
	if s := &v.how.zeroLimit; s.rows > 0 {
		all = append(all, Doubt{Kind: QuestionZero, Column: v.Header("redemption_quantity"), Rows: s.rows, Values: s.first,
			Ways: []ImportChoice{{Means: MeansUsedUp}, {Means: MeansUnlimited}}})
	}
	s, column := &v.how.noLimit, v.Header("redemption_quantity")
	ofProgram := slices.ContainsFunc(v.columns, func(c csvColumn) bool { return c.header == "discount_type" || c.header == "discount" })
	if s.rows > 0 && !v.paths && (column != "" || s.unsure || !ofProgram && (v.has(" redeemed_quantity ") || s.rows < drawnMin || s.lengths)) {
		all = append(all, Doubt{Kind: QuestionLimit, Column: column, Costly: s.unsure, Rows: s.rows, Values: s.first,
			Ways: []ImportChoice{{Means: MeansOnce}, {Means: MeansUnlimited}, {Means: MeansOnceEach}}})
	}
	return all
}

// withoutDebts applies the answer about negative balances. Ledgers use them for liabilities, and
// POS systems for overdrawn cards.
func (v *VoucherCSV) withoutDebts(cells []string) []string {
	at := v.balance
	if at < 0 || at >= len(cells) || !isBelowZero(cells[at]) {
		return cells
	}
	if v.how.Minus == "" {
		v.how.minus.add(v)
		return cells
	}
	cells = slices.Clone(cells)
	for i, cell := range cells[:min(len(cells), len(v.columns))] {
		if hasWord(" gift_balance gift_amount value ", v.columns[i].name) && isBelowZero(cell) {
			cells[i] = unsigned(cell)
		}
	}
	if v.how.Minus == MeansSpent {
		cells[at] = "0"
	}
	return cells
}

// isBelowZero matches -12.50, 12.50- and (12.50).
func isBelowZero(cell string) bool {
	if !strings.ContainsAny(cell, "-−(") {
		return false
	}
	_, wrong := parseFigure(cell)
	_, without := parseFigure(unsigned(cell))
	return wrong == notNegative && without == ""
}

var signsOfDebt = strings.NewReplacer("-", "", "−", "", "(", "", ")", "")

func unsigned(cell string) string { return signsOfDebt.Replace(FromSheet(cell)) }

// hasNothingLeft reports whether a balance cell is a word for 0. "none" may be 0 or Python's null,
// so it is not a gap and no answer can refill the card.
func (row *csvRow) hasNothingLeft(cell string) bool {
	word := foldName(cell)
	row.unread = row.unread || word == "none"
	return hasWord(vocabulary.NothingLeftCells, word)
}

// lacksMoney detects a card with an initial value but no balance. It runs before amounts are
// resolved.
func (v *VoucherCSV) lacksMoney(row *csvRow) gap {
	has := func(names string) bool {
		return slices.ContainsFunc(row.money, func(m csvMoney) bool { return hasWord(names, m.column.name) })
	}
	if row.how == nil || row.unread || row.gift.Balance.Set || has(" gift_balance ") || row.value == "" && !has(" gift_amount ") || !v.has(" gift_balance ") {
		return noGap
	}
	switch kind := cmp.Or(row.out.Type, row.how.Type); {
	case kind == VoucherGift:
		return gapOfMoney
	case kind != "", row.discountType != "", row.discount != nil:
		return noGap
	case row.value == "":
		return gapOfMoney
	}
	if f, wrong := parseFigure(row.value); wrong != "" || f.percent || row.valued.unit == "%" || row.negative != "" || isInWords(row.value, &f, "") {
		return noGap
	}
	if _, called := row.calledCard(v.columns); called || row.how.ofCards {
		return gapOfMoney
	}
	if row.calledDiscount() || has(" minimum_order_amount maximum_order_amount discount_amount_limit ") {
		return noGap
	}
	return gapOfKind
}

// fillKind detects a value of unknown type and applies the answer, if any.
func (v *VoucherCSV) fillKind(row *csvRow) gap {
	if row.how == nil || v.paths || row.value == "" || row.out.Type+row.how.Type+row.discountType != "" || row.discount != nil || row.gift.Balance.Set ||
		row.card.Balance.Set || row.card.Points.Set || slices.ContainsFunc(row.money, func(m csvMoney) bool { return hasWord(" gift_balance gift_amount ", m.column.name) }) {
		return noGap
	}
	f, wrong := parseFigure(row.value)
	if wrong != "" || f.percent || row.valued.unit == "%" || hasWord(vocabulary.AmountOffNames, foldName(row.valued.plain)) {
		return noGap
	}
	if isInWords(row.value, &f, "") || f.currency != "" && currenciesOf(f.currency) == "" { // 2nd half price
		return noGap
	}
	_, card := row.calledCard(v.columns)
	off, money := row.calledDiscount(), f.currency+row.valued.unit+row.unit != ""
	answer, limited := row.how.NoKind, money && !card && !row.how.ofCards && !v.has(" gift_balance ") && row.isOnlyLimited()
	switch {
	case limited:
		answer, row.rests = row.how.Limited, QuestionLimited
	case money && (off || card || row.how.ofCards):
		return noGap
	default:
		row.rests = QuestionGives
	}
	switch {
	case answer == "" && limited:
		return gapOfLimited
	case answer == "" && money:
		return gapOfValue
	case answer == "":
		return gapOfUnit
	case answer == MeansCard && row.negative == "":
		row.out.Type, row.inWords = VoucherGift, true
	case answer == MeansPercent && !money:
		row.out.Type, row.discountType = VoucherDiscount, DiscountPercent
	default:
		row.out.Type, row.discountType, row.inWords = VoucherDiscount, DiscountAmount, true
	}
	return noGap
}

// isOnlyLimited reports whether only a usage limit above one suggests a discount. POS systems also
// limit cards, and as a discount the full value would apply on every use.
func (row *csvRow) isOnlyLimited() bool {
	uses := &row.out.Redemption.Quantity
	several := uses.Set && (uses.Null || uses.Value > 1) || row.most.Set && row.most != Some[int64](1) || row.usesLeft.Or(0) > 1 || row.single.Set && !row.single.Value
	return several && !row.saysDiscount()
}

// settleWithGap is csvRow.settle for a row that may lack its balance.
func (row *csvRow) settleWithGap(g gap) *FieldError {
	if g != gapOfMoney && g != gapOfKind {
		return row.settle()
	}
	answer := row.how.NoBalance
	if answer == MeansAmount && g == gapOfKind {
		row.out.Type, row.discountType = VoucherDiscount, DiscountAmount
	}
	if answer != MeansFull && answer != MeansSpent {
		return row.settle()
	}
	row.out.Type = VoucherGift
	if answer == MeansFull && row.spent != "" && row.usedUp == "" {
		if bad := row.takeSpent(); bad != nil {
			return cmp.Or(row.settle(), bad)
		}
	}
	if bad := row.settle(); bad != nil {
		return bad
	}
	first, spent := row.gift.Amount.Or(row.settled), &row.out.Redemption.RedeemedAmount
	switch {
	case answer == MeansSpent, row.usedUp != "" && spent.Or(0) == 0:
		row.gift.Balance, *spent = Some[int64](0), Opt[int64]{}
	// otherwise the amount spent is unknown
	case spent.Or(0) > 0 || row.usedPart+row.usedAt == "" && row.out.Redemption.RedeemedQuantity.Or(0) == 0:
		row.gift.Balance = Some(max(0, first-spent.Or(0)))
	}
	return nil
}

// takeSpent parses the amount spent from a card without a balance. With a balance, that cell is
// metadata.
func (row *csvRow) takeSpent() *FieldError {
	if f, wrong := parseFigure(row.spent); wrong != "" || f.percent || currenciesOf(f.currency) == "" && (f.currency != "" || !f.marked) {
		return under(row.spentIn.header, says(row.spent, "does not give the amount spent, so the remaining balance is unknown: add it as a correction"))
	}
	row.column = row.spentIn
	return csvMoneyIn(func(r *csvRow) *Opt[int64] { return &r.out.Redemption.RedeemedAmount })(row, row.spent)
}

// fillLimit detects a discount without a usage limit and applies the answer, if any.
func (row *csvRow) fillLimit() gap {
	r := &row.out.Redemption
	if row.how == nil {
		return noGap
	}
	kind := cmp.Or(row.out.Type, row.how.Type)
	if row.limitUnknown && r.Quantity.Null && (kind == "" || kind == VoucherDiscount) && (row.discountType != "" || row.discount != nil) {
		if row.how.NoLimit == "" {
			return gapOfUnknownLimit
		}
		if row.how.NoLimit != MeansUnlimited {
			r.Quantity = Opt[int64]{}
		}
	}
	if r.Quantity.Set || row.how.Quantity.Set || row.most.Set || row.usesLeft.Set || row.single.Set || row.out.Campaign != "" ||
		kind != "" && kind != VoucherDiscount || row.discountType == "" && row.discount == nil {
		return noGap
	}
	switch answer := row.how.NoLimit; {
	case row.usedUp != "":
		if answer != "" {
			r.Quantity = Some(max(1, r.RedeemedQuantity.Or(0)))
		}
		return noGap
	case row.forEach:
		r.Quantity = Cleared[int64]()
		return noGap
	case answer == MeansOnce:
		r.Quantity = Some(max(1, r.RedeemedQuantity.Or(0)))
	case answer == MeansUnlimited:
		r.Quantity = Cleared[int64]()
	case answer == MeansOnceEach:
		if r.Quantity = Cleared[int64](); !r.PerCustomer.Set && !row.once.Set {
			r.PerCustomer = Some[int64](1)
		}
		row.byNobody = true
	}
	if r.Quantity.Null && row.rests == "" {
		row.rests = QuestionLimit
	}
	return gapOfLimit
}

// fillZero applies the answer about a limit of 0 and reports whether the question concerns this
// row. POS systems also write 0 for cards, which are limited by balance.
func (row *csvRow) fillZero() (asks bool, bad *FieldError) {
	if row.zero == nil {
		return false, nil
	}
	r, kind := &row.out.Redemption, row.kindSoFar()
	card := kind != VoucherDiscount && (kind != "" || row.discountType == "" && row.discount == nil && (row.gift.Amount.Set || row.gift.Balance.Set || row.card.Balance.Set))
	switch answer := row.how.ZeroLimit; {
	case card && (answer != "" || row.zero.meant):
		return !row.zero.meant, nil
	case answer == "":
		return true, under(row.zero.header, fieldErr(KeyInvalidPayload, "", "is 0, which may mean unlimited or no uses left: write unlimited, or the usage limit"))
	case answer == MeansUsedUp, row.usedUp != "":
		r.Quantity = Some(max(1, r.RedeemedQuantity.Or(0)))
		r.RedeemedQuantity = r.Quantity
	case !row.single.Value:
		r.Quantity = Cleared[int64]()
	}
	return true, nil
}
