package access

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

//test:norace
func TestPriceListKeepsAuditEntriesOfKeys(t *testing.T) {
	w := newCrew(t)

	_, err := w.access.CreateKey(w.ctx, w.Call, &wire.APIKeyCreate{Name: "checkout", Role: core.RoleAdmin})
	w.OK(err)

	want := w.audit(w.Call, queries.AuditQuery{Event: "key"})
	rows := slices.Repeat([]catalog.DocumentEntry{{Kind: catalog.DocumentProduct, Body: json.RawMessage(`{}`)}}, catalog.DocumentEntriesMax)

	for range catalog.JournalMax / len(rows) {
		_, err := w.Core.ChangeCatalog(w.ctx, &w.Call, core.OpProduct, nil, &catalog.PutDocuments{Project: w.Call.Caller.Project, Documents: rows, Itemized: true})
		w.OK(err)
	}

	if got := w.audit(w.Call, queries.AuditQuery{Event: "key"}); len(got) == 0 || !slices.Equal(got, want) {
		t.Errorf("entries = %q, want %q", got, want)
	}
}
