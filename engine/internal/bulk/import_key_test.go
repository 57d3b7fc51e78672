package bulk

import (
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a retry across an upgrade is a conflict: the key was remembered with the bytes.
func TestImportsWithFirstFingerprintAreReplayed(t *testing.T) {
	w := newWorld(t, 1)
	ctx, c := context.Background(), w.Keyed("old")
	const file = `[{"code":"B1"}]`
	name, digest, size, err := w.Jobs.Runner.Spool(ctx, strings.NewReader(file), 0)
	w.OK(err)
	put := &catalog.PutJob{Project: c.Caller.Project, NewJob: catalog.NewJob{Kind: wire.AsyncVoucherImport, Spool: name, Digest: digest,
		Params: []byte(`{"format":"json"}`)}}
	h, err := w.Core.CatalogHeader(&c, core.OpJob, struct {
		Campaign uint32
		Format   string
		Digest   catalog.Digest256
		Size     int64
	}{0, jobs.FormatJSON, digest, size})
	w.OK(err)
	if h.FingerprintVersion != coupon.FingerprintVersion {
		t.Fatalf("version %d", h.FingerprintVersion)
	}
	old, err := w.Core.Change(ctx, h, put)
	w.OK(err)
	again, err := w.Import(ctx, c, "", jobs.FormatJSON, strings.NewReader(file))
	w.OK(err)
	if again.AsyncActionID != old.ID {
		t.Errorf("%s, want %s", again.AsyncActionID, old.ID)
	}
}
