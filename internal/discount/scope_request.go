package discount

import (
	"errors"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/wire"
)

// ScopeKey is the key under which applicable_to is stored within the rules. Older versions see an
// unreadable rule and fail closed; a separate field would be ignored, discounting all lines.
const ScopeKey = "$applicable_to"

var selectionEffects = [...]string{
	SelectEvery: wire.EffectApplyToEvery, SelectCheapest: wire.EffectApplyToCheapest, SelectDearest: wire.EffectApplyToMostExpensive,
	SelectCheapestFirst: wire.EffectApplyFromCheapest, SelectDearestFirst: wire.EffectApplyFromMostExpensive,
}

// readScope parses a rule's applicable_to, returning nil if it is empty. An error is a
// *wire.FieldError.
func readScope(text []byte) (*Scope, error) {
	var w wire.RuleTargetsAsked
	if err := wire.Decode(text, &w); err != nil {
		var bad *wire.FieldError
		if errors.As(err, &bad) {
			return nil, badRule("applicable_to."+bad.Field, bad.Message)
		}
		return nil, err
	}
	included, excluded := wire.Elements(w.Included), wire.Elements(w.Excluded)
	if len(included)+len(excluded) == 0 {
		return nil, nil
	}
	s := &Scope{Others: w.IncludedAll.Or(false) || len(included) == 0}
	for i := range included {
		selection, err := readSelection("applicable_to.included["+strconv.Itoa(i)+"]", &included[i])
		if err != nil {
			return nil, err
		}
		s.Included = append(s.Included, selection)
	}
	for i := range excluded {
		field := "applicable_to.excluded[" + strconv.Itoa(i) + "]"
		selection, err := readSelection(field, &excluded[i])
		if err != nil {
			return nil, err
		}
		if selection.Order != SelectEvery || selection.LineUnits != 0 || selection.Units != 0 {
			return nil, &wire.FieldError{Key: wire.KeyNotSupported, Field: field, Message: "cannot have an effect or a limit: exclusions apply to all units"}
		}
		s.Excluded = append(s.Excluded, selection.Of...)
	}
	return s, nil
}

func readSelection(field string, w *wire.RuleTarget) (Selection, error) {
	s := Selection{Order: SelectionOrder(max(slices.Index(selectionEffects[:], w.Effect), 0)), LineUnits: w.QuantityLimit.Or(0), Units: w.AggregatedQuantityLimit.Or(0)}
	t, err := ParseTarget(field, w.Object, w.ID, w.SourceID)
	switch {
	case err != nil:
		return s, err
	case t.ID == "" && t.SourceID == "":
		return s, badRule(field+".id", "is required unless source_id identifies the product or SKU")
	case w.QuantityLimit.Or(1) < 1:
		return s, badRule(field+".quantity_limit", "must be at least 1")
	case w.AggregatedQuantityLimit.Or(1) < 1:
		return s, badRule(field+".aggregated_quantity_limit", "must be at least 1")
	case w.Repeat.Or(1) > 1:
		return s, &wire.FieldError{Key: wire.KeyNotSupported, Field: field + ".repeat", Message: "is not supported: specify required purchases in the discount's buy field"}
	}
	s.Of = []Target{t}
	return s, nil
}

// Scope returns the read-only line restriction, or nil for all lines.
func (r *Rules) Scope() *Scope { return r.scope }

// ShownLines returns the included and excluded targets with their line indexes. step is the
// discount's effect on the order.
func (d *Discount) ShownLines(items []Item, step *Step) (to, notTo []wire.DiscountTarget) {
	show := func(targets []Target, order SelectionOrder, counts func(line int) bool) []wire.DiscountTarget {
		out := ShownTargets(targets)
		for i := range out {
			var lines []int64
			for at := range items {
				if targets[i].matches(&items[at]) && counts(at) {
					lines = append(lines, int64(at))
				}
			}
			if out[i].Effect = selectionEffects[order]; lines != nil {
				out[i].OrderItemIndices = &lines
			}
		}
		return out
	}
	discounted := func(line int) bool { return line < len(step.Lines) && step.Lines[line] > 0 }
	effect := SelectEvery
	switch d.Effect {
	case ApplyToCheapest:
		effect = SelectCheapest
	case ApplyToMostExpensive:
		effect = SelectDearest
	}
	to = show(d.discountedTargets(), effect, discounted)
	for i := range d.Scopes {
		for _, selection := range d.Scopes[i].Included {
			to = append(to, show(selection.Of, selection.Order, discounted)...)
		}
		notTo = append(notTo, show(d.Scopes[i].Excluded, SelectEvery, func(int) bool { return true })...)
	}
	return to, notTo
}
