package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

var _ sinkService = (*fake)(nil)

func (f *fake) Sinks(_ context.Context, c engine.Call) (*wire.List[wire.Sink], error) {
	return &wire.List[wire.Sink]{DataRef: wire.ListData}, f.saw(c, "Sinks", c.Caller.Project)
}

func (f *fake) Sink(_ context.Context, c engine.Call, id string) (*wire.Sink, error) {
	return &wire.Sink{Events: []string{}}, f.saw(c, "Sink", id)
}

func (f *fake) CreateSink(_ context.Context, c engine.Call, req *wire.SinkPut) (*wire.Sink, error) {
	return &wire.Sink{Events: []string{}}, f.saw(c, "CreateSink", req.Address)
}

func (f *fake) UpdateSink(_ context.Context, c engine.Call, id string, req *wire.SinkPut) (*wire.Sink, error) {
	return &wire.Sink{Events: []string{}}, f.saw(c, "UpdateSink", id, req.Name)
}

func (f *fake) DeleteSink(_ context.Context, c engine.Call, id string) error {
	return f.saw(c, "DeleteSink", id)
}

func (f *fake) ReplaySink(_ context.Context, c engine.Call, id string, req *wire.SinkReplay) (*wire.Sink, error) {
	return &wire.Sink{Events: []string{}}, f.saw(c, "ReplaySink", id, req.From.Or(0))
}
