package wire

import (
	"encoding/json"
	"reflect"
	"strconv"
	"strings"
)

// Conditions are what an order must be like for a code of an imported file. Columns say them, where
// a request names a validation rule; the import makes the rule.
type Conditions struct {
	MinimumAmount   Opt[int64]
	MaximumAmount   Opt[int64]
	WithProducts    []string // one of them is in the order
	WithoutProducts []string // none of them is
	// Emails are whose orders these may be. *@shop.example is everybody there.
	Emails     []string
	FirstOrder bool
	Segments   []string // the customer is in one of them
	// ExceptProducts and ExceptCollections may be in the order, and the discount is not for them.
	ExceptProducts, ExceptCollections []string
	// OnlyProducts and OnlyCollections have each item of the order, and WithoutCollections none.
	OnlyProducts, OnlyCollections, WithoutCollections []string
}

// Empty reports that there are none. An amount of 0 is none.
func (c *Conditions) Empty() bool {
	return c == nil || c.MinimumAmount.Or(0)|c.MaximumAmount.Or(0) == 0 && !c.FirstOrder &&
		len(c.WithProducts)+len(c.WithoutProducts)+len(c.Emails)+len(c.Segments)+len(c.ExceptProducts)+len(c.ExceptCollections)+len(c.OnlyProducts)+len(c.OnlyCollections)+len(c.WithoutCollections) == 0
}

// ApplicableTo returns that of a validation rule which says the same; nil where nothing is excepted.
func (c *Conditions) ApplicableTo() *RuleTargetsAsked {
	var excluded []RuleTarget
	for _, id := range c.ExceptProducts {
		excluded = append(excluded, RuleTarget{SourceID: id})
	}
	for _, name := range c.ExceptCollections {
		excluded = append(excluded, RuleTarget{Object: objectCollection, ID: name})
	}
	if excluded == nil {
		return nil
	}
	return &RuleTargetsAsked{Excluded: &excluded}
}

// Rules returns the rules of that validation rule, if it has any; the same conditions always
// give the same text.
func (c *Conditions) Rules() (Raw, error) {
	type rule struct {
		Name       string           `json:"name"`
		Conditions map[string][]any `json:"conditions"`
	}
	rules := map[string]any{}
	add := func(name, operator string, values ...any) string {
		key := strconv.Itoa(len(rules) + 1)
		rules[key] = rule{name, map[string][]any{operator: values}}
		return key
	}
	var all []string
	if v := c.MinimumAmount.Or(0); v > 0 {
		all = append(all, add("order.amount", "$more_than_or_equal", v))
	}
	if v := c.MaximumAmount.Or(0); v > 0 {
		all = append(all, add("order.amount", "$less_than_or_equal", v))
	}
	if len(c.WithProducts) > 0 {
		all = append(all, add("order.items.any", "$is", values(c.WithProducts)...))
	}
	if none := goodsValues(c.WithoutProducts, c.WithoutCollections); none != nil {
		all = append(all, add("order.items.none", "$is", none...))
	}
	if only := goodsValues(c.OnlyProducts, c.OnlyCollections); only != nil {
		all = append(all, add("order.items.every", "$is", only...))
	}
	if c.FirstOrder {
		all = append(all, add("customer.first_order", "$is", true))
	}
	if len(c.Segments) > 0 {
		all = append(all, add("customer.segment", "$is", values(c.Segments)...))
	}
	var whole, ends []string
	for _, one := range c.Emails {
		if domain, any := strings.CutPrefix(one, "*"); any {
			ends = append(ends, domain)
		} else {
			whole = append(whole, one)
		}
	}
	var who []string
	if whole != nil {
		who = append(who, add("customer.email", "$is", values(whole)...))
	}
	if ends != nil {
		who = append(who, add("customer.email", "$ends_with", values(ends)...))
	}
	if who != nil {
		all = append(all, "("+strings.Join(who, " or ")+")")
	}
	if all == nil && !c.Empty() {
		return nil, nil
	}
	rules["logic"] = strings.Join(all, " and ")
	return json.Marshal(rules)
}

// ConditionsOf reads the rules of a validation rule back into columns; nil where these do not say
// all of it.
func ConditionsOf(rules []byte) *Conditions {
	var all map[string]json.RawMessage
	if json.Unmarshal(rules, &all) != nil {
		return nil
	}
	delete(all, "logic")
	c := new(Conditions)
	for _, text := range all {
		var one struct {
			Name       string
			Conditions map[string][]any
		}
		if json.Unmarshal(text, &one) != nil {
			return nil
		}
		for operator, values := range one.Conditions {
			c.read(one.Name+" "+operator, values)
		}
	}
	var was, is any
	text, err := c.Rules()
	if err != nil || json.Unmarshal(rules, &was) != nil || json.Unmarshal(text, &is) != nil || !reflect.DeepEqual(was, is) {
		return nil
	}
	return c
}

// read takes one condition over. What it passes over is missed by ConditionsOf.
func (c *Conditions) read(what string, values []any) {
	var texts []string
	for _, v := range values {
		if text, ok := v.(string); ok && !strings.Contains(text, "|") {
			texts = append(texts, text)
		}
	}
	amount := func() (v Opt[int64]) {
		if n, ok := values[0].(float64); ok {
			v = Some(int64(n))
		}
		return v
	}
	switch {
	case len(values) == 0:
	case what == "order.amount $more_than_or_equal":
		c.MinimumAmount = amount()
	case what == "order.amount $less_than_or_equal":
		c.MaximumAmount = amount()
	case what == "order.items.any $is":
		c.WithProducts = texts
	case what == "order.items.none $is":
		c.WithoutProducts = texts
	case what == "customer.first_order $is":
		c.FirstOrder = true
	case what == "customer.email $is":
		c.Emails = append(texts, c.Emails...)
	case what == "customer.email $ends_with":
		for _, end := range texts {
			c.Emails = append(c.Emails, "*"+end)
		}
	}
}

func goodsValues(products, collections []string) []any {
	out := values(products)
	for _, name := range collections {
		out = append(out, map[string]string{"object": objectCollection, "id": name})
	}
	return out
}

func values(texts []string) (out []any) {
	for _, one := range texts {
		out = append(out, one)
	}
	return out
}
