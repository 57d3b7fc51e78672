package httpapi

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

var _ liabilityService = (*fake)(nil)

func (f *fake) OwedCards(_ context.Context, c engine.Call, q engine.OwedCardsQuery) (*wire.OwedCards, error) {
	return new(wire.OwedCards), f.saw(c, "OwedCards", q.Campaign)
}

func (f *fake) OwedCardsCSV(_ context.Context, c engine.Call, q engine.OwedCardsQuery, w io.Writer) error {
	if err := f.saw(c, "OwedCardsCSV", q.Campaign); err != nil {
		return err
	}
	_, err := io.WriteString(w, "Code,Owed\n")
	return err
}

func (f *fake) DiscountCosts(_ context.Context, c engine.Call, q engine.ReportQuery) (*wire.DiscountCosts, error) {
	return new(wire.DiscountCosts), f.saw(c, "DiscountCosts", q.From, q.To)
}

func (f *fake) OrderChanges(_ context.Context, c engine.Call, order string) (*wire.List[wire.OrderChanged], error) {
	return &wire.List[wire.OrderChanged]{DataRef: wire.ListData}, f.saw(c, "OrderChanges", order)
}
