package httpapi

import (
	"context"
	"io"
	"time"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// The fake engine's methods for what offers speak of.

func (f *fake) ImportRows(_ context.Context, c engine.Call, kind string, format engine.ImportFormat, body io.Reader) (*wire.Accepted, error) {
	file, err := io.ReadAll(body)
	if err != nil {
		return nil, reject(wire.KeyInternalError, err.Error())
	}
	return &wire.Accepted{AsyncActionID: "aa_1"}, f.saw(c, "ImportRows", kind, format, string(file))
}

func (f *fake) TryRows(_ context.Context, c engine.Call, kind string, format engine.ImportFormat, body io.Reader) (*wire.ImportReport, error) {
	file, err := io.ReadAll(body)
	if err != nil {
		return nil, reject(wire.KeyInternalError, err.Error())
	}
	return new(wire.ImportReport), f.saw(c, "TryRows", kind, format, string(file))
}

func (f *fake) ChangeMatching(ctx context.Context, c engine.Call, req *wire.MatchingChange) (*wire.Accepted, error) {
	if until, ok := ctx.Deadline(); ok && time.Until(until) < scanTimeout/2 {
		return nil, reject(wire.KeyInternalError, "a large shop needs more time")
	}
	return &wire.Accepted{AsyncActionID: "aa_1"}, f.saw(c, "ChangeMatching", req.Search, req.Delete)
}

func (f *fake) ChangeMetadata(_ context.Context, c engine.Call, kind string, req *wire.MetadataChange) (*wire.Accepted, error) {
	return &wire.Accepted{AsyncActionID: "aa_1"}, f.saw(c, "ChangeMetadata", kind, len(req.SourceIDs)+len(req.Codes))
}
