package plans

import (
	"iter"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// channel is a place of sale. The zero value is the online shop.
type channel struct {
	inStore bool
	store   string // an ID, or empty for a store that no promotion names
}

func (ch channel) offers(m *catalog.Campaign) bool {
	if len(m.Branches) > 0 {
		return m.InStore && slices.Contains(m.Branches, ch.store)
	}

	return m.InStore || !ch.inStore
}

// channelsOf returns the channels of a promotion in which its rivals can differ.
func channelsOf(m *catalog.Campaign, running []*qualification.Contender) (channels []channel) {
	if !m.InStore {
		return []channel{{}}
	}

	stores := slices.Clone(m.Branches)
	if len(stores) == 0 {
		channels = []channel{{}, {inStore: true}}

		for _, c := range running {
			stores = append(stores, c.Campaign.Branches...)
		}
	}

	slices.Sort(stores)

	for _, store := range slices.Compact(stores) {
		channels = append(channels, channel{inStore: true, store: store})
	}

	return channels
}

// coversChannels reports whether a is offered wherever b is.
func coversChannels(a, b *catalog.Campaign) bool {
	return !slices.ContainsFunc(channelsOf(b, nil), func(ch channel) bool { return !ch.offers(a) })
}

// shareChannel reports whether some cart is offered both a and b.
func shareChannel(a, b *catalog.Campaign) bool {
	channels := append(channelsOf(a, nil), channelsOf(b, nil)...)

	return slices.ContainsFunc(channels, func(ch channel) bool { return ch.offers(a) && ch.offers(b) })
}

// rivalsOf yields the sets of running promotions that a cart can be offered together with c, including c:
// in each channel, once if the cart meets none of the others' rules, and once if it meets all.
func rivalsOf(c *qualification.Contender, running []*qualification.Contender) iter.Seq[[]*qualification.Contender] {
	hasOtherRules := func(other *qualification.Contender) bool { return other != c && other.HasRules }

	return func(yield func([]*qualification.Contender) bool) {
		var previous []*qualification.Contender

		for _, ch := range channelsOf(c.Campaign, running) {
			offered := without(running, func(other *qualification.Contender) bool { return !ch.offers(other.Campaign) })
			if slices.Equal(offered, previous) {
				continue
			}

			previous = offered

			certain := without(offered, hasOtherRules)
			if !yield(certain) || len(certain) < len(offered) && !yield(offered) {
				return
			}
		}
	}
}

// without is slices.DeleteFunc that does not modify its argument.
func without[T any](all []T, isOmitted func(T) bool) (kept []T) {
	if !slices.ContainsFunc(all, isOmitted) {
		return all
	}

	for _, element := range all {
		if !isOmitted(element) {
			kept = append(kept, element)
		}
	}

	return kept
}
