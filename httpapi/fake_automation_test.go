package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
)

func (f *fake) CardPage(_ context.Context, name, _ string) (string, error) {
	return "<!doctype html>", f.saw(engine.Call{}, "CardPage", name)
}

func (f *fake) StopPage(_ context.Context, name, _ string, stops bool) (string, error) {
	return "<!doctype html>", f.saw(engine.Call{}, "StopPage", name, stops)
}
