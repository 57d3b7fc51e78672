package campaignfield

import (
	"iter"
	"math"
	"reflect"
	"slices"
	"strings"
)

// Field is the policy of one field of catalog.Campaign.
type Field struct {
	// Path is the field's Go selector, such as "Voucher.Quantity".
	Path    string
	Affects Effects
	// Generous states which changes can increase the cost of a running campaign.
	Generous Change
	// Shown is the field's name in an approval request, or empty if approvers do not see it.
	Shown string
	// Copied is the field of wire.CampaignCreate that must match for exported codes to be imported
	// into an existing campaign. It is empty if the field may differ.
	Copied string
}

// Effects is the set of things that depend on a field.
type Effects uint8

const (
	// Redemptions means that a change timestamps the campaign's terms. The timestamp is replicated
	// state, so a released field must neither gain nor lose this effect.
	Redemptions Effects = 1 << iota
	// Pricing means that a change outdates backtests. The effect is reserved for the fields that
	// v1.3.0 hashed, since stored digests depend on them and on the order of their rows.
	Pricing
	// PricingIfSet is Pricing for newer fields, which are hashed only if set.
	PricingIfSet
	// Grants means that any change to a campaign of cards needs the right to grant money.
	Grants
)

// Change is a kind of change to a field.
type Change uint8

// Kinds of change. The zero value is invalid, so that every row makes a choice.
const (
	Never Change = iota + 1
	WhenChanged
	WhenSet
	WhenCleared
	WhenRaised
	WhenLowered
	// WhenExtended is for an upper bound: it is raised, or removed by a value below 1.
	WhenExtended
	// WhenWidened is for an allow list: it gains an entry, or becomes empty and so allows everything.
	WhenWidened
	// WhenEntryLoosened is for rules and limits, whose entries package campaigns compares.
	WhenEntryLoosened
)

// All returns every field, in the order of the table.
func All() iter.Seq[Field] { return slices.Values(table) }

// Affecting returns the fields that have any of the effects.
func Affecting(effects Effects) []Field {
	return slices.DeleteFunc(slices.Clone(table), func(f Field) bool { return f.Affects&effects == 0 })
}

// Value returns the field of campaign, which is a *catalog.Campaign here and below.
func (f Field) Value(campaign any) any { return f.of(campaign).Interface() }

// IsSet reports whether the field is neither zero nor empty.
func (f Field) IsSet(campaign any) bool {
	value := f.of(campaign)
	if value.Kind() == reflect.Slice {
		return value.Len() > 0
	}

	return !value.IsZero()
}

// Loosened reports whether the field changed in the way that Generous names. For WhenEntryLoosened
// it reports any change.
func (f Field) Loosened(before, after any) bool {
	was, is := f.of(before), f.of(after)
	wasSet, isSet := f.IsSet(before), f.IsSet(after)
	if !wasSet && !isSet || reflect.DeepEqual(was.Interface(), is.Interface()) {
		return false
	}

	switch f.Generous {
	case Never:
		return false
	case WhenSet:
		return isSet
	case WhenCleared:
		return !isSet
	case WhenRaised:
		return is.Int() > was.Int()
	case WhenLowered:
		return is.Int() < was.Int()
	case WhenExtended:
		return upperBound(is.Int()) > upperBound(was.Int())
	case WhenWidened:
		return wasSet && (!isSet || hasNewEntry(was, is))
	}

	return true
}

func (f Field) of(campaign any) reflect.Value {
	value := reflect.ValueOf(campaign).Elem()
	for name := range strings.SplitSeq(f.Path, ".") {
		value = value.FieldByName(name)
	}

	return value
}

func upperBound(n int64) int64 {
	if n < 1 {
		return math.MaxInt64
	}

	return n
}

func hasNewEntry(before, after reflect.Value) bool {
	known := map[any]bool{}
	for i := range before.Len() {
		known[before.Index(i).Interface()] = true
	}

	for i := range after.Len() {
		if !known[after.Index(i).Interface()] {
			return true
		}
	}

	return false
}
