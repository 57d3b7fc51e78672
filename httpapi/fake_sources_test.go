package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

var _ sourceService = (*fake)(nil)

func (f *fake) Sources(_ context.Context, c engine.Call) (*wire.List[wire.Source], error) {
	return &wire.List[wire.Source]{DataRef: wire.ListData}, f.saw(c, "Sources", c.Caller.Project)
}

func (f *fake) Source(_ context.Context, c engine.Call, id string) (*wire.Source, error) {
	return new(wire.Source), f.saw(c, "Source", id)
}

func (f *fake) CreateSource(_ context.Context, c engine.Call, req *wire.SourcePut) (*wire.Source, error) {
	return new(wire.Source), f.saw(c, "CreateSource", req.Address)
}

func (f *fake) UpdateSource(_ context.Context, c engine.Call, id string, req *wire.SourcePut) (*wire.Source, error) {
	return new(wire.Source), f.saw(c, "UpdateSource", id, req.Name)
}

func (f *fake) DeleteSource(_ context.Context, c engine.Call, id string) error {
	return f.saw(c, "DeleteSource", id)
}

func (f *fake) DeadLetters(_ context.Context, c engine.Call, source string) (*wire.List[wire.DeadLetter], error) {
	return &wire.List[wire.DeadLetter]{DataRef: wire.ListData}, f.saw(c, "DeadLetters", source)
}

func (f *fake) RetryDeadLetter(_ context.Context, c engine.Call, source, id string) error {
	return f.saw(c, "RetryDeadLetter", source, id)
}

func (f *fake) DropDeadLetter(_ context.Context, c engine.Call, source, id string) error {
	return f.saw(c, "DropDeadLetter", source, id)
}
