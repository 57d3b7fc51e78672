package httpapi

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

func (f *fake) CreateBacktest(_ context.Context, c engine.Call, campaign string, _ *wire.BacktestRequest, _ io.Reader) (*wire.Backtest, error) {
	return new(wire.Backtest), f.saw(c, "CreateBacktest", campaign)
}

func (f *fake) Backtest(_ context.Context, c engine.Call, id string) (*wire.Backtest, error) {
	return &wire.Backtest{ID: id}, f.saw(c, "Backtest", id)
}

func (f *fake) Backtests(_ context.Context, c engine.Call, campaign string, _ engine.Page) (*wire.List[wire.Backtest], error) {
	return &wire.List[wire.Backtest]{DataRef: "data"}, f.saw(c, "Backtests", campaign)
}

func (f *fake) CancelBacktest(_ context.Context, c engine.Call, id string) (*wire.Backtest, error) {
	return &wire.Backtest{ID: id}, f.saw(c, "CancelBacktest", id)
}

func (f *fake) BacktestCSV(_ context.Context, c engine.Call, id string) (func(context.Context, io.Writer) error, error) {
	return func(context.Context, io.Writer) error { return nil }, f.saw(c, "BacktestCSV", id)
}
