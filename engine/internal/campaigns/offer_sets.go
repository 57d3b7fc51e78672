package campaigns

import (
	"bytes"
	"cmp"
	"encoding/json"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// setReferences holds the strings by which a campaign may refer to collections and segments.
//
// Discounts and rules name a set by ID or name in many places, and the set need not exist yet. So that
// no place is missed, every string value counts. A value that merely equals a set's name causes an
// unnecessary approval.
type setReferences map[string]bool

// discounts returns the encoded discounts of the campaign and its tiers.
func (o *offer) discounts() [][]byte {
	discounts := [][]byte{o.campaign.Voucher.Discount}
	for _, tier := range o.tiers {
		discounts = append(discounts, tier.body.Discount)
	}

	return discounts
}

func (o *offer) allRules() []*catalog.ValidationRule { return slices.Concat(o.rules, o.documentRules) }

func (o *offer) references() setReferences {
	refs := setReferences{}

	for _, discount := range o.discounts() {
		refs.addDiscount(discount)
	}

	for _, rule := range o.allRules() {
		refs.addRule(rule)
	}

	return refs
}

// sets returns the existing sets that the offer refers to, oldest first.
func (o *offer) sets() (sets []*catalog.Document) {
	for ref := range o.references() {
		for kind := range setFields {
			if set, ok := o.view.DocumentByRef(o.campaign.Project, kind, ref); ok {
				sets = append(sets, set)
			}
		}
	}

	slices.SortFunc(sets, func(a, b *catalog.Document) int { return cmp.Compare(a.Ordinal, b.Ordinal) })

	return slices.Compact(sets)
}

// refersTo returns a test for offers that refer to one of the names. The test runs on every offer of
// a project, so it decodes each rule once, and only the discounts that contain a name.
func refersTo(names []string) func(*offer) bool {
	inDiscount := func(encoded []byte) bool {
		if !slices.ContainsFunc(names, func(name string) bool { return bytes.Contains(encoded, []byte(name)) }) {
			return false
		}

		refs := setReferences{}
		refs.addDiscount(encoded)

		return refs.includesAny(names)
	}

	results := map[*catalog.ValidationRule]bool{}
	inRule := func(rule *catalog.ValidationRule) bool {
		if _, known := results[rule]; !known {
			refs := setReferences{}
			refs.addRule(rule)
			results[rule] = refs.includesAny(names)
		}

		return results[rule]
	}

	return func(o *offer) bool {
		return slices.ContainsFunc(o.discounts(), inDiscount) || slices.ContainsFunc(o.allRules(), inRule)
	}
}

func (r setReferences) addDiscount(encoded []byte) {
	r.addJSON([]byte(domain.MustJSON(shownDiscount(encoded))))
}

func (r setReferences) addRule(rule *catalog.ValidationRule) {
	r.addJSON(domain.ReadDefinition(rule).Rules)
}

func (r setReferences) addJSON(text []byte) {
	var value any
	if json.Unmarshal(text, &value) == nil {
		r.add(value)
	}
}

func (r setReferences) add(value any) {
	switch value := value.(type) {
	case string:
		r[value] = true
	case []any:
		for _, item := range value {
			r.add(item)
		}
	case map[string]any:
		for _, member := range value {
			r.add(member)
		}
	}
}

func (r setReferences) includesAny(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool { return r[name] })
}
