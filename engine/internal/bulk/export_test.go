package bulk

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a crash loses an export, or what it had written comes twice; a link is good for
// ever, or for another export; and files of customers who were forgotten stay.
func TestExportsSurviveCrashAndExpire(t *testing.T) {
	w := newWorld(t, 1)
	ctx := context.Background()
	for i := range 30 {
		w.Create(fmt.Sprintf("C%02d", i), `{"discount":{"type":"AMOUNT","amount_off":1}}`)
	}
	x, err := w.CreateExport(ctx, w.Call, bootstraptest.Decode[wire.ExportCreate](t, `{"exported_object":"voucher","parameters":{"fields":["code"],"order":"created_at"}}`))
	w.OK(err)
	whole := w.exported(x.ID)
	d, _ := w.Core.Catalog.View().DocumentByRef(w.Call.Caller.Project, exportKind.Kind, x.ID)

	// As a crash would leave it after the first ten codes.
	l, err := w.Vouchers.Vouchers(ctx, w.Call, queries.VoucherQuery{Page: queries.Page{Limit: 10, Order: "created_at"}})
	w.OK(err)
	half := strings.Join(strings.SplitAfter(whole, "\n")[:11], "")
	state := exportState{Rows: 10, Next: l.NextCursor}
	w.OK(w.appendChunk(x.ID, &state, []byte(half)))
	content := readExport(d)
	content.Status = wire.ExportInProgress
	_, err = w.saveExport(ctx, &w.Call, d, &content)
	w.OK(err)
	w.reopen()
	if got := w.exported(x.ID); got != whole {
		t.Errorf("after a crash:\n%s\nwant\n%s", got, whole)
	}

	done, err := w.Export(ctx, w.Call, x.ID)
	w.OK(err)
	_, token, _ := strings.Cut(done.Result.URL, "token=")
	if by, ok := w.ExportLink(x.ID, token); !ok || by.Role != core.RoleViewer || done.Rows != 30 || done.Result.Bytes != int64(len(whole)) {
		t.Errorf("%+v %+v %v", done, by, ok)
	}
	if _, ok := w.ExportLink("exp_other", token); ok {
		t.Error("a link opens another export")
	}
	w.Clock.Advance(exportLinkTTL + time.Second)
	if _, ok := w.ExportLink(x.ID, token); ok {
		t.Error("a link is good for ever")
	}
	w.Clock.Advance(exportTTL)
	_, err = w.pruneExports(ctx)
	w.OK(err)
	_, err = w.Export(ctx, w.Call, x.ID)
	w.Wants(err, wire.KeyNotFound)
	if left, err := w.Core.FS.List(w.Core.FS.PathJoin(w.Node.Settings.Dir, exportsDir)); err != nil || len(left) > 0 {
		t.Errorf("files are left: %v %v", left, err)
	}
}
