package selection

import (
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// Filter admits the codes of a request one by one. An excluded code is skipped instead of declined, since
// it might apply alone. The zero value admits every code.
type Filter struct {
	tally
	onOrder []Member

	sole      *Member  // the request's first code of an exclusive campaign
	exclusive []Member // its exclusive codes that fit the order

	// campaigns starts with the Class.OneCodeOf of each admitted code that has one. An array saves an
	// allocation, and a request has no more codes.
	campaigns     [wire.RedeemablesMax]uint32
	campaignCount int
}

// NewFilter returns a filter for an order that has some members already.
func (p *Policy) NewFilter(onOrder []Member) Filter {
	f := Filter{tally: tally{policy: p}, onOrder: slices.Clip(onOrder)}
	for i := range onOrder {
		f.add(&onOrder[i])
	}

	return f
}

// Favor lets the request's exclusive codes displace even those that precede them. One that does not fit
// the order displaces no other.
func (f *Filter) Favor(exclusive []Member) {
	exclusive = slices.DeleteFunc(exclusive, func(m Member) bool { return f.Conflicts(m) || f.exceededLimit(&m) != "" })

	if first := slices.IndexFunc(exclusive, func(m Member) bool { return m.Exclusive }); first >= 0 {
		f.sole = &exclusive[first]
	}

	f.exclusive = exclusive
}

func (f *Filter) yieldsToSole(m *Member) bool {
	return f.sole != nil && m.ID != f.sole.ID && !m.IsPayment && !f.policy.tolerates(f.sole, m)
}

func (f *Filter) yieldsToCategory(m *Member) bool {
	if m.Follows != nil || !f.policy.yieldsToCategories(m.Class) {
		return false
	}

	return slices.ContainsFunc(f.exclusive, func(code Member) bool {
		return f.policy.hasExclusiveCategory(code.Class) && !f.yieldsToSole(&code) && !f.policy.spares(code.Class, m.Class)
	})
}

// Conflicts reports whether a member excludes one on the order, or is excluded by one.
func (f *Filter) Conflicts(m Member) bool {
	return slices.ContainsFunc(f.onOrder, func(other Member) bool { return f.policy.Conflicts(&m, &other) })
}

// IsOpen reports whether f is the zero value.
func (f *Filter) IsOpen() bool { return f.policy == nil }

// Admit returns the wire.Skip key of a code that does not fit. Otherwise it counts the code.
func (f *Filter) Admit(m Member) (skip string) {
	if f.IsOpen() {
		return ""
	}

	isSecondCode := slices.Contains(f.campaigns[:f.campaignCount], m.OneCodeOf)
	if isSecondCode || f.yieldsToSole(&m) || f.yieldsToCategory(&m) || f.Conflicts(m) {
		return wire.SkipExclusion
	}

	if skip = f.exceededLimit(&m); skip != "" {
		return skip
	}

	f.add(&m)

	if m.OneCodeOf != 0 && f.campaignCount < len(f.campaigns) {
		f.campaigns[f.campaignCount] = m.OneCodeOf
		f.campaignCount++
	}

	return ""
}

// Place is Admit, and also puts an admitted code on the order, where it excludes later ones.
func (f *Filter) Place(m Member) (skip string) {
	if skip = f.Admit(m); skip == "" {
		f.onOrder = append(f.onOrder, m)
	}

	return skip
}
