package bulk

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

//test:norace
func TestProductImportNeedsRoomOnlyForNewRows(t *testing.T) {
	w := newWorld(t, 1)
	w.Product(`{"source_id":"existing"}`)

	file := []byte("source_id,price\nexisting,1.00\ninvalid,many\np0,2.00\n")
	for i := range catalog.ProductsMax - 1 {
		file = fmt.Appendf(file, "p%d,\n", i)
	}

	before := w.Core.Catalog.View().JournalLast()
	_, err := w.ImportRows(w.Context(), w.Call, wire.AsyncProductsImport, jobs.FormatCSV, strings.NewReader(string(file)+"extra,\n"))
	w.Wants(err, wire.KeyCapacity)
	if written := w.Core.Catalog.View().JournalLast() - before; written != 0 {
		t.Errorf("the rejected import made %d changes, want 0", written)
	}

	_, err = w.ImportRows(w.Context(), w.Call, wire.AsyncProductsImport, jobs.FormatCSV, bytes.NewReader(file))
	w.OK(err)
}

func TestProductImportIgnoresTheMemoryBudget(t *testing.T) {
	w := newWorld(t, 1, func(c *bootstrap.Config) { c.MemoryBudgetBytes = 1 })
	if !w.isMemoryExhausted() {
		t.Fatal("the memory budget is not full")
	}

	if done := w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id\ntea\n").Result.DoneCount; done != 1 {
		t.Errorf("imported products = %d, want 1", done)
	}
}
