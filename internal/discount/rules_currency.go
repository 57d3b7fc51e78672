package discount

import (
	"encoding/json"
	"strconv"

	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// ruleAmount is the JSON form of a rule's conditions in an additional currency.
type ruleAmount struct {
	Currency   string                     `json:"currency"`
	Conditions map[string]json.RawMessage `json:"conditions"`
}

// amounts reads a rule's conditions in additional currencies.
func (r *rulesReader) amounts(field string, c *condition, text json.RawMessage) error {
	if text == nil {
		return nil
	}
	var amounts []ruleAmount
	switch err := decodeStrictly(text, &amounts); {
	case err != nil:
		return badRule(field, "must be a list of objects with currency and conditions: "+describeJSONError(err))
	case c.subject > orderTotalAmount && c.subject != lineAmount && c.subject != linePrice:
		return badRule(field, "is only for rules on an amount or price of the order")
	case len(amounts) > currenciesMax:
		return badRule(field, "has more than "+strconv.Itoa(currenciesMax)+" currencies")
	}
	c.byCurrency = map[money.Currency][]test{}
	for i, amount := range amounts {
		path := field + "[" + strconv.Itoa(i) + "]"
		currency, err := money.ParseCurrency(amount.Currency)
		if err != nil {
			return badRule(path+".currency", "is "+err.Error())
		}
		if c.byCurrency[currency] != nil {
			return badRule(path+".currency", "is listed twice")
		}
		other := condition{subject: c.subject}
		if err := r.conditions(path, &other, &ruleText{Conditions: amount.Conditions}, ruleName{}); err != nil {
			return err
		}
		c.byCurrency[currency] = other.tests
	}
	return nil
}

// testsIn returns the condition's tests for an order in the given currency.
func (c *condition) testsIn(currency money.Currency) []test {
	if len(c.byCurrency) > 0 && c.byCurrency[currency] != nil {
		return c.byCurrency[currency]
	}
	return c.tests
}

// AcceptsCurrency reports whether an order in a currency other than the project's can meet the rules.
// It cannot if they depend on a budget, or on an amount that is not given in that currency.
func (r *Rules) AcceptsCurrency(foreign money.Currency) bool {
	return r.isDecidableIn(&r.logic, isMet, foreign)
}

// isDecidableIn reports whether the conditions that work in a foreign currency can give l the wanted
// value.
func (r *Rules) isDecidableIn(l *logic, want verdict, foreign money.Currency) bool {
	switch l.join {
	case always:
		return true
	case isCondition:
		c := &r.conditions[l.leaf]

		return !r.comparesMoney(c) || c.byCurrency[foreign] != nil
	case joinNot:
		return r.isDecidableIn(&l.parts[0], -want, foreign)
	}

	decidable := 0
	for i := range l.parts {
		if r.isDecidableIn(&l.parts[i], want, foreign) {
			decidable++
		}
	}

	if needsAll := (l.join == joinAnd) == (want == isMet); needsAll {
		return decidable == len(l.parts)
	}

	return decidable > 0
}

func (r *Rules) comparesMoney(c *condition) bool {
	if c.subject == limitUsage {
		measure := r.limits[c.limit].Measure

		return measure == wire.MeasureDiscountAmount || measure == wire.MeasureOrderAmount
	}

	return c.subject <= orderTotalAmount || c.subject == lineAmount || c.subject == linePrice
}
