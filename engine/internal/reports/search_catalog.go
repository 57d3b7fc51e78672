package reports

import (
	"context"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// foundByBarcode is a value of wire.Found.By.
const foundByBarcode = "barcode"

// campaigns finds campaigns by ID, source ID or name: exact matches first, then the newest.
func (f *finder) campaigns(ctx context.Context) error {
	named, err := f.e.lists.CampaignsNamed(ctx, f.v, f.p.Ordinal, f.text)
	if err != nil {
		return domain.ViewError(f.c, err)
	}

	matches := f.exactLast(slices.Collect(named.All()))

	if exact, ok := f.v.CampaignBySourceID(f.p.Ordinal, f.text); ok {
		matches = append(matches, exact.Ordinal)
	}

	if exact, ok := f.v.CampaignByRef(f.p.Ordinal, f.text); ok {
		matches = append(matches, exact.Ordinal)
	}

	for _, ordinal := range bestMatches(matches) {
		m := f.v.Campaign(ordinal)

		by := wire.FoundByName

		switch {
		case m.ID == f.text:
			by = wire.FoundByID
		case m.Name != f.text && strings.EqualFold(m.SourceID, f.text):
			by = wire.FoundBySourceID
		}

		f.out = append(f.out, wire.Found{Object: wire.ObjectCampaign, ID: m.ID, By: by, Name: m.Name, SourceID: m.SourceID, CreatedAt: wire.Time(m.Created)})
	}

	return nil
}

// exactLast appends the campaigns with a name or source ID that equals the text, ignoring case. It checks
// only the newest, since a short text can match years of promotions.
func (f *finder) exactLast(ordinals []uint32) []uint32 {
	const checkedMax = 2_000

	var exact []uint32

	for _, ordinal := range ordinals[max(0, len(ordinals)-checkedMax):] {
		m := f.v.Campaign(ordinal)
		if strings.EqualFold(m.SourceID, f.text) || strings.EqualFold(m.Name, f.text) || strings.EqualFold(m.DisplayName, f.text) {
			exact = append(exact, ordinal)
		}
	}

	return append(ordinals, exact...)
}

// products finds products by their own or a SKU's identifier, and then by name.
func (f *finder) products(ctx context.Context) error {
	identified, named, err := f.e.lists.FindProducts(ctx, f.v, f.p.Ordinal, f.text)
	if err != nil {
		return domain.ViewError(f.c, err)
	}

	for _, d := range bestMatches(append(named, identified...)) {
		by := wire.FoundByName
		if slices.Contains(identified, d) {
			by = f.identifierOf(d)
		}

		name := string(render.Product(d).Name)
		f.out = append(f.out, wire.Found{Object: wire.ObjectProduct, ID: d.ID, By: by, Name: name, SourceID: d.Key, CreatedAt: wire.Time(d.Created)})
	}

	return nil
}

// identifierOf returns the kind of identifier by which the text matched a product.
func (f *finder) identifierOf(product *catalog.Document) string {
	for _, d := range slices.Concat([]*catalog.Document{product}, f.v.DocumentsOfParent(product.Ordinal)) {
		switch {
		case strings.EqualFold(d.ID, f.text):
			return wire.FoundByID
		case strings.EqualFold(d.Key, f.text):
			return wire.FoundBySourceID
		}
	}

	return foundByBarcode
}

// bestMatches returns up to FoundMax distinct elements, starting with the last.
func bestMatches[T comparable](matches []T) (best []T) {
	for i := len(matches) - 1; i >= 0 && len(best) < lists.FoundMax; i-- {
		if !slices.Contains(best, matches[i]) {
			best = append(best, matches[i])
		}
	}

	return best
}
