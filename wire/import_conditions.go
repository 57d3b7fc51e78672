package wire

import (
	"encoding/json"
	"reflect"
	"strconv"
	"strings"
)

// ObjectCollection is the object of a target that is a product collection.
const ObjectCollection = "products_collection"

// Conditions holds the order conditions of an imported code. The import turns them into a
// validation rule.
type Conditions struct {
	MinimumAmount   Opt[int64]
	MaximumAmount   Opt[int64]
	WithProducts    []string // one of them is in the order
	WithoutProducts []string // none of them is
	// Emails lists the allowed customers. *@shop.example matches a whole domain.
	Emails     []string
	FirstOrder bool
	Segments   []string // the customer is in one of them
	// ExceptProducts and ExceptCollections may be in the order but are not discounted.
	ExceptProducts, ExceptCollections []string
	// OnlyProducts and OnlyCollections must cover every item, and WithoutCollections none.
	OnlyProducts, OnlyCollections, WithoutCollections []string
}

// Empty reports whether there are no conditions. An amount of 0 counts as unset.
func (c *Conditions) Empty() bool {
	return c == nil || c.MinimumAmount.Or(0)|c.MaximumAmount.Or(0) == 0 && !c.FirstOrder &&
		len(c.WithProducts)+len(c.WithoutProducts)+len(c.Emails)+len(c.Segments)+len(c.ExceptProducts)+len(c.ExceptCollections)+len(c.OnlyProducts)+len(c.OnlyCollections)+len(c.WithoutCollections) == 0
}

// ApplicableTo returns the exclusions as validation rule targets, or nil.
func (c *Conditions) ApplicableTo() *RuleTargetsAsked {
	var excluded []RuleTarget
	for _, id := range c.ExceptProducts {
		excluded = append(excluded, RuleTarget{SourceID: id})
	}
	for _, name := range c.ExceptCollections {
		excluded = append(excluded, RuleTarget{Object: ObjectCollection, ID: name})
	}
	if excluded == nil {
		return nil
	}
	return &RuleTargetsAsked{Excluded: &excluded}
}

// Rules returns the equivalent validation rules, if any. The encoding is deterministic.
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
	if none := targetValues(c.WithoutProducts, c.WithoutCollections); none != nil {
		all = append(all, add("order.items.none", "$is", none...))
	}
	if only := targetValues(c.OnlyProducts, c.OnlyCollections); only != nil {
		all = append(all, add("order.items.every", "$is", only...))
	}
	if c.FirstOrder {
		all = append(all, add("customer.first_order", "$is", true))
	}
	if len(c.Segments) > 0 {
		all = append(all, add("customer.segment", "$is", values(c.Segments)...))
	}
	var whole, ends []string
	for _, item := range c.Emails {
		if domain, any := strings.CutPrefix(item, "*"); any {
			ends = append(ends, domain)
		} else {
			whole = append(whole, item)
		}
	}
	var customers []string
	if whole != nil {
		customers = append(customers, add("customer.email", "$is", values(whole)...))
	}
	if ends != nil {
		customers = append(customers, add("customer.email", "$ends_with", values(ends)...))
	}
	if customers != nil {
		all = append(all, "("+strings.Join(customers, " or ")+")")
	}
	if all == nil && !c.Empty() {
		return nil, nil
	}
	rules["logic"] = strings.Join(all, " and ")
	return json.Marshal(rules)
}

// ConditionsOf converts validation rules to Conditions. It returns nil if the conversion would be
// lossy.
func ConditionsOf(rules []byte) *Conditions {
	var all map[string]json.RawMessage
	if json.Unmarshal(rules, &all) != nil {
		return nil
	}
	delete(all, "logic")
	c := new(Conditions)
	for _, text := range all {
		var item struct {
			Name       string
			Conditions map[string][]any
		}
		if json.Unmarshal(text, &item) != nil {
			return nil
		}
		for operator, values := range item.Conditions {
			c.read(item.Name+" "+operator, values)
		}
	}
	var previous, current any
	text, err := c.Rules()
	if err != nil || json.Unmarshal(rules, &previous) != nil || json.Unmarshal(text, &current) != nil || !reflect.DeepEqual(previous, current) {
		return nil
	}
	return c
}

// read applies one condition. The round trip in ConditionsOf detects ignored ones.
func (c *Conditions) read(subject string, values []any) {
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
	case subject == "order.amount $more_than_or_equal":
		c.MinimumAmount = amount()
	case subject == "order.amount $less_than_or_equal":
		c.MaximumAmount = amount()
	case subject == "order.items.any $is":
		c.WithProducts = texts
	case subject == "order.items.none $is":
		c.WithoutProducts = texts
	case subject == "customer.first_order $is":
		c.FirstOrder = true
	case subject == "customer.email $is":
		c.Emails = append(texts, c.Emails...)
	case subject == "customer.email $ends_with":
		for _, end := range texts {
			c.Emails = append(c.Emails, "*"+end)
		}
	}
}

func targetValues(products, collections []string) []any {
	out := values(products)
	for _, name := range collections {
		out = append(out, map[string]string{"object": ObjectCollection, "id": name})
	}
	return out
}

func values(texts []string) (out []any) {
	for _, item := range texts {
		out = append(out, item)
	}
	return out
}
