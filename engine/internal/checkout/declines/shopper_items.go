package declines

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// alternativesMax bounds the products that a message offers for one missing item.
const alternativesMax = 3

// lacksOnlyItems reports whether adding items would make a declined code apply.
func lacksOnlyItems(lacks *wire.Lacks) bool {
	if lacks == nil || !lacks.NotYet {
		return false
	}

	return !slices.ContainsFunc(lacks.Needs, func(n wire.Need) bool { return missingUnits(n) == 0 })
}

// missingUnits returns the units that would meet a requirement, or 0 if it needs something else.
func missingUnits(n wire.Need) int64 {
	switch n.Kind {
	case wire.NeedItem:
		return 1
	case wire.NeedQuantity:
		return n.Missing.Value
	}

	return 0
}

// askForItems lists the missing items, as in "2 × Film + 1 × Lens / Filter". It only counts them if
// they cannot all be named.
func (l *shopperLanguage) askForItems(needs []wire.Need) string {
	var (
		items []string
		total int64
	)

	for _, n := range needs {
		total += missingUnits(n)

		if names := alternativesFor(n); names != "" {
			items = append(items, fmt.Sprintf("%d × %s", missingUnits(n), names))
		}
	}

	if len(items) < len(needs) {
		return strings.ReplaceAll(l.messages[msgAddQuantity], "{quantity}", strconv.FormatInt(total, 10))
	}

	return strings.ReplaceAll(l.messages[msgAddItems], "{items}", strings.Join(items, " + "))
}

// alternativesFor names the products that meet a requirement, or returns "" if no short list does.
func alternativesFor(n wire.Need) string {
	if len(n.Of) > alternativesMax || len(n.Except) > 0 {
		return ""
	}

	var names []string
	for _, product := range n.Of {
		if product.Name == product.ID { // not in the catalog, and an ID means nothing to a shopper
			return ""
		}

		names = append(names, product.Name)
	}

	return strings.Join(names, " / ")
}
