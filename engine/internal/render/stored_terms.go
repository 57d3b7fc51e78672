package render

import (
	"fmt"

	"github.com/scrip-engine/scrip/engine/internal/pricing/saleterms"
	"github.com/scrip-engine/scrip/internal/journal"
)

// ReadSaleTerms is saleterms.Read for stored requests.
func ReadSaleTerms(c saleterms.Catalog, active, replaced []*StoredOrder) (*saleterms.Terms, error) {
	activeSales, err := salesWithTerms(active)
	if err != nil {
		return nil, err
	}

	replacedSales, err := salesWithTerms(replaced)
	if err != nil {
		return nil, err
	}

	return saleterms.Read(c, activeSales, replacedSales)
}

func salesWithTerms(requests []*StoredOrder) (sales []saleterms.Sale, err error) {
	for _, request := range requests {
		terms := journal.DetailOf(request.Parent.Details, journal.TagTerms)
		if terms == nil {
			continue
		}

		// Not request.Items, which can lack a line that only gave the price of a gift.
		items, err := StoredItems(request.Parent)
		if err != nil {
			return nil, fmt.Errorf("lines of a sale: %w", err)
		}

		sales = append(sales, saleterms.Sale{Terms: terms, Items: items, Currency: request.Head.Currency, Children: request.Children})
	}

	return sales, nil
}
