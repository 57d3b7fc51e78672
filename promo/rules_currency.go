package promo

import (
	"encoding/json"
	"strconv"

	"github.com/scrip-engine/scrip/coupon"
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
	r.rules.hasCurrencies = true // older nodes reject even an empty value
	var amounts []ruleAmount
	switch err := decodeStrictly(text, &amounts); {
	case err != nil:
		return badRule(field, "must be a list of objects with currency and conditions: "+describeJSONError(err))
	case c.subject > orderTotalAmount && c.subject != lineAmount && c.subject != linePrice:
		return badRule(field, "is only for rules on an amount or price of the order")
	case len(amounts) > currenciesMax:
		return badRule(field, "has more than "+strconv.Itoa(currenciesMax)+" currencies")
	}
	c.byCurrency = map[coupon.Currency][]test{}
	for i, amount := range amounts {
		path := field + "[" + strconv.Itoa(i) + "]"
		currency, err := coupon.ParseCurrency(amount.Currency)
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

// HasCurrencies reports whether any rule has the amounts field, which needs format 4.
func (r *Rules) HasCurrencies() bool { return r.hasCurrencies }

// testsIn returns the condition's tests for an order in the given currency.
func (c *condition) testsIn(currency coupon.Currency) []test {
	if len(c.byCurrency) > 0 && c.byCurrency[currency] != nil {
		return c.byCurrency[currency]
	}
	return c.tests
}
