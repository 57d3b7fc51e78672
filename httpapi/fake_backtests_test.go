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

func (f *fake) BacktestCSV(_ context.Context, c engine.Call, id string) (func(context.Context, io.Writer) error, error) {
	return func(context.Context, io.Writer) error { return nil }, f.saw(c, "BacktestCSV", id)
}
