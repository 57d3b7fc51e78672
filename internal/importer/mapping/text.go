package mapping

import (
	"fmt"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

const samplesMax = 3

// samples returns all values of an enumerated column, since any may matter, and otherwise the first
// few.
func (c *column) samples() []*value {
	if c.isEnum() && !c.isMostlyUnique() && !c.mostly(isNumber) && !c.mostly(isDate) {
		return c.values
	}
	return c.values[:min(len(c.values), samplesMax)]
}

var remarksChoiceTexts = map[string]string{
	wire.MeansNote:  "treat them as notes, except in rows that I correct",
	wire.MeansEmpty: "import these codes as disabled, so that I can review them",
	wire.MeansSkip:  "skip these codes",
}

var fields = map[string]string{
	"code": "the code", "source_id": "the unique ID of each row", "name": "the name", "email": "the email address", "phone": "the phone number", "price": "the price", "product_id": "the product of a SKU",
	"created_at": "the order date", "total_amount": "the amount paid", "customer.source_id": "the customer ID in your shop", "customer.email": "the customer's email address",
	"expiration_date": "the expiration date (last valid day)", "start_date": "the start date (first valid day)",
	"gift_balance": "the remaining card balance", "gift_amount": "the initial card balance", "redeemed_amount": "the amount spent from the card",
	"loyalty_balance": "the points balance", wire.MeansPercent: "a percentage off", wire.MeansAmount: "an amount off", "value": "the discount value, as a percentage or an amount",
	"validity_day_of_week": "the valid days of the week", "validity_hours": "the valid hours",
	"redemption_quantity": "the total usage limit", "redemption_per_customer": "the per-customer usage limit",
	"redeemed_quantity": "the usage count", "uses_left": "the remaining uses",
	"single_use": "yes means single-use", "once_per_customer": "yes means once per customer", "first_order": "yes means first order only",
	"minimum_order_amount": "the minimum order amount", "maximum_order_amount": "the maximum order amount", "discount_amount_limit": "the maximum discount",
	"applicable_to": "the eligible products, by the IDs used in orders",
	"collections":   "the eligible product category or collection",
	wire.MeansOnce:  "once", wire.MeansUnlimited: "unlimited, as is usual in exports",
	"voucher_type": "the code type: gift card, percentage off or amount off",
	"spent":        "past usage: the amount spent for cards, the usage count for discounts",
	"combinable":   "no means it cannot be combined with other discounts", "exclusive": "yes means it cannot be combined with other discounts",
	wire.MeansAddressed: "all; a discount with an email address is restricted to that address. Cards are unrestricted",
	"status":            "the status, such as active, used or expired",
	wire.MeansPIN:       "yes: require it to use the card",
	"holder_email":      holder, "holder_phone": holder, "holder_source_id": holder,
}

const holder = "all; if a row has a customer, only this customer can use the code. Orders must use the same identifier"

// Questions returns the open and answered questions.
func (t *Talk) Questions() (open, answered []wire.ImportQuestion) {
	priced := !t.mixed && !slices.ContainsFunc(t.raised, func(q *question) bool { return q.kind == wire.QuestionAmounts && q.chosen == nil })
	for _, q := range t.raised {
		out := wire.ImportQuestion{ID: q.id, Kind: q.kind, Text: q.text(), Values: q.displayValues(), Remembered: q.remembered, Stops: q.kind != wire.QuestionCommon || q.demoted}
		switch {
		case q.column != nil:
			out.Column, out.Digits = q.column.header, q.digits()
			out.Stops = !q.advisory || len(q.newValues) > 0 && t.answered(out.Column).Means == wire.MeansValues
		case q.ambiguity != nil:
			out.Column, out.Rows = q.ambiguity.Column, q.ambiguity.Rows
			// Defaults of single use and discount cannot lose money.
			out.Stops = q.ambiguity.Costly || !slices.Contains([]string{wire.QuestionLimit, wire.QuestionGives, wire.QuestionLimited, wire.QuestionKind, wire.QuestionZero, wire.QuestionMinus}, q.kind)
		}
		for _, opt := range q.choices {
			switch {
			case !opt.hidden && !opt.more, slices.Contains(q.chosen, opt):
				out.Answers = append(out.Answers, t.renderChoice(q, opt, priced))
			case opt.more:
				out.More = append(out.More, t.renderChoice(q, opt, priced))
			}
		}
		if q.chosen == nil {
			open = append(open, out)
			continue
		}
		out.Answer = q.id
		for _, opt := range q.chosen {
			out.Answer += opt.ID
		}
		answered = append(answered, out)
	}
	return open, answered
}

// KeysOf returns the columns or the setting whose mapping settles a question.
func KeysOf(q *wire.ImportQuestion) (keys []string) {
	switch {
	case slices.Contains(ambiguityKinds[:], q.Kind):
		return []string{target{setting: q.Kind}.String()}
	case q.Column != "":
		return []string{q.Column}
	}

	for _, choice := range q.Answers {
		if choice.Column != "" {
			keys = append(keys, choice.Column)
		}
	}

	return slices.Compact(keys)
}

// digits returns a secret's uniform digit count, or 0. Nothing else about it is disclosed.
func (q *question) digits() int64 {
	if q.kind != wire.QuestionSecret || len(q.column.values) == 0 {
		return 0
	}
	n := len(q.column.values[0].key)
	if !q.column.all(func(v *value) bool { return isDigits(v) && len(v.key) == n }) {
		return 0
	}
	return int64(n)
}

// displayValues returns the values to display, omitting secrets (Q4).
func (q *question) displayValues() (all []wire.ImportValue) {
	values := q.values
	switch {
	case q.ambiguity != nil && q.ambiguity.Rows > 0:
		return q.ambiguity.Values
	case q.ambiguity != nil:
		return []wire.ImportValue{{Value: q.ambiguity.Cell, Rows: 1, Line: q.ambiguity.Line}}
	case q.column == nil || q.kind == wire.QuestionSecret:
		return nil
	case q.kind == wire.QuestionRemarks:
		for _, v := range q.column.values {
			all = append(all, wire.ImportValue{Value: v.text, Rows: v.rows, Line: v.line, Code: v.code})
		}
		return all
	case values == nil:
		values = slices.Clone(q.column.samples())
		if q.column.isSparse() {
			values = append(values, &q.column.empty)
		}
	}
	for _, v := range values {
		all = append(all, wire.ImportValue{Value: v.text, Rows: v.rows, Line: v.line, New: slices.Contains(q.newValues, v)})
	}
	return all
}

// text omits samples, which may be codes or names, because jobs store the text.
func (q *question) text() string {
	c, redeemed := q.column, "Which of these can be redeemed?"
	if q.kind != wire.QuestionState || q.offers("spent") || q.offers("collections") || q.offers("voucher_type") {
		redeemed = "Is this the status of the codes, or something else?"
	}
	if q.targetField() != "" {
		redeemed = "Are these the products that each code discounts?"
	}
	if q.ambiguity != nil && q.ambiguity.Rows > 0 {
		return rowQuestionText(q.ambiguity)
	}
	switch q.kind {
	case wire.QuestionColumn:
		if q.field == "code" {
			return "Which column contains the code that customers enter?"
		}
		return "Which column is " + fields[q.field] + "?"
	case wire.QuestionWorth:
		return "Which column contains the value of a code? If several do, choose one; the others come next"
	case wire.QuestionCommon:
		return "Does any of these columns contain a code's value, products, customers, usage limit or status?"
	case wire.QuestionAmounts:
		return fmt.Sprintf("%s: how much is %s?", q.ambiguity.Column, q.ambiguity.Cell)
	case wire.QuestionDates:
		return fmt.Sprintf("%s: which date is %s?", q.ambiguity.Column, q.ambiguity.Cell)
	case wire.QuestionSecret:
		return c.header + ": is this the card's PIN?"
	case wire.QuestionState:
		var counts []string
		for _, v := range q.values {
			counts = append(counts, fmt.Sprintf("%s %d", v.shown(), v.rows))
			if slices.Contains(q.newValues, v) {
				counts[len(counts)-1] += " (new)"
			}
		}
		return fmt.Sprintf("%s: %s. %s", c.header, strings.Join(counts, ", "), redeemed)
	case wire.QuestionRemarks:
		return fmt.Sprintf("%s: filled in %s. Scrip does not interpret remarks. How should codes with a remark be imported?", c.header, c.rowsInWords())
	case wire.QuestionType:
		return c.header + ": some values indicate gift cards. What is this column?"
	case wire.QuestionLimit:
		return fmt.Sprintf("%s: empty in %s. How often can these codes be used?", c.header, pluralize(c.empty.rows, "row"))
	case wire.QuestionDay:
		return fmt.Sprintf("%s: a date in %s. What is it?", c.header, c.rowsInWords())
	case wire.QuestionNumber:
		return fmt.Sprintf("%s: a number in %s. What is it?", c.header, c.rowsInWords())
	}
	return fmt.Sprintf("%s: filled in %s. %s", c.header, c.rowsInWords(), redeemed)
}

func (v *value) shown() string {
	if v.key == "" {
		return "empty"
	}
	return v.text
}

func (c *column) rowsInWords() string {
	text := pluralize(c.filled.rows, "row")
	if c.isSparse() {
		text += fmt.Sprintf(", empty in %d", c.empty.rows)
	}
	return text
}

func pluralize(n int64, thing string) string {
	if n == 1 {
		return "1 " + thing
	}
	return fmt.Sprintf("%d %ss", n, thing)
}

// renderChoice returns a choice with its consequences described.
func (t *Talk) renderChoice(q *question, opt *choice, priced bool) wire.ImportChoice {
	out := opt.ImportChoice
	if q.column == nil && opt.column != nil && !opt.column.looksLikePINs() {
		for _, v := range opt.column.samples() {
			out.Samples = append(out.Samples, v.text)
		}
	}
	out.Text = q.answerText(opt)
	v := opt.enables
	if v == nil || v.rows == 0 {
		return out
	}
	out.Rows = v.rows
	out.Text += ": " + pluralize(v.rows, "code")
	if priced && v.cards == v.rows {
		out.Money = wire.Money(v.money, t.currency)
		out.Text += ", " + out.Money
	}
	if len(q.values) <= 2 && q.column.field != "status" {
		out.Text += fmt.Sprintf(". The other %d will be disabled", t.survey.rows-v.rows)
	}
	return out
}

func (q *question) answerText(opt *choice) string {
	switch {
	case opt.more && fields[opt.Means] == holder:
		return "only this customer can use it. Orders must use the same identifier"
	case opt.more:
		return fields[opt.Means]
	case opt.Means == "redeemed_quantity" && opt.Samples != nil:
		return "the usage count and the usage limit"
	case q.kind == wire.QuestionKind:
		return kindChoiceTexts[opt.Means]
	case q.ambiguity != nil && q.ambiguity.Rows > 0:
		return rowChoiceTexts[opt.Means]
	case q.ambiguity != nil:
		return opt.Value
	case q.kind == wire.QuestionRemarks:
		return remarksChoiceTexts[opt.Means]
	case opt.Means == wire.MeansNote:
		return q.noteText()
	case opt.Means == wire.MeansNothing && q.kind == wire.QuestionSecret:
		return "skip it: the card works without a PIN"
	case opt.Means == wire.MeansNothing:
		return "none of them"
	case q.kind == wire.QuestionWorth:
		return opt.Column + " is " + fields[opt.Means]
	case q.column == nil:
		return opt.Column
	case opt.Means == wire.MeansValues && opt.enables != nil:
		return opt.enables.shown()
	case opt.Means == wire.MeansValues && q.column.field == "status":
		return "none of these: import their codes as disabled"
	case opt.Means == wire.MeansValues, opt.Means == wire.MeansEmpty && opt.enables.rows == 0:
		return "none: disable the codes, because Scrip cannot enforce this restriction"
	case opt.Means == wire.MeansFilled:
		return "only codes with a value here are active"
	case opt.Means == wire.MeansEmpty:
		return "only codes without a value here are active"
	}
	return fields[opt.Means]
}

func (q *question) noteText() string {
	switch {
	case q.kind == wire.QuestionCommon:
		return "no, keep them as notes"
	case q.column.field == "status":
		return "all of these"
	case q.offers("expiration_date"):
		return "only a note, not an expiration date"
	case q.kind == wire.QuestionDay, q.kind == wire.QuestionNumber, q.kind == wire.QuestionSecret, q.kind == wire.QuestionType:
		return "only a note"
	case q.offers("applicable_to"):
		return "all, for any product; " + q.column.header + " is only a note"
	}
	return "all; " + q.column.header + " is only a note"
}

// ForJob redacts cell samples, except statuses, so that a job can store the questions.
func ForJob(open []wire.ImportQuestion) []wire.ImportQuestion {
	stored := slices.Clone(open)
	for i := range stored {
		q := &stored[i]
		if q.Kind != wire.QuestionState {
			q.Values = slices.Clone(q.Values)
			if q.Kind == wire.QuestionRemarks {
				q.Values = q.Values[:min(len(q.Values), samplesMax)]
			}
			for v := range q.Values {
				if q.Values[v].Code = ""; q.Values[v].Value != "" {
					q.Values[v].Value = "…"
				}
			}
		}
		q.Answers, q.More = slices.Clone(q.Answers), nil
		for a := range q.Answers {
			q.Answers[a].Samples = nil
		}
	}
	return stored
}

// Chosen returns the first selected choice of an answered question.
func Chosen(q *wire.ImportQuestion) wire.ImportChoice {
	return q.Answers[slices.IndexFunc(q.Answers, func(opt wire.ImportChoice) bool { return strings.Contains(q.Answer, opt.ID) })]
}
