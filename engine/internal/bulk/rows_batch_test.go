package bulk

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// productRecords counts the audit records of products after a sequence number, by kind.
func (w *world) productRecords(after uint64) map[string]int {
	counts := map[string]int{}
	w.Core.Catalog.View().JournalBefore(0, func(r *catalog.Record) bool {
		if r.Seq > after && strings.HasPrefix(r.Kind, "product.") {
			counts[r.Kind]++
		}

		return r.Seq > after
	})

	return counts
}

//test:norace
func TestLargeProductImportSharesCommands(t *testing.T) {
	w := newWorld(t, 1)

	const products = catalog.JournalMax + 500
	file := []byte("source_id,price,brand\nbad,many,acme\n")
	for i := range products - 1 {
		file = fmt.Appendf(file, "p%d,1.00,acme\n", i)
	}

	result := w.rows(wire.AsyncProductsImport, jobs.FormatCSV, string(file)).Result
	if result.DoneCount != products-1 || result.FailedCount != 1 || result.Failed[0].Row != 1 {
		t.Errorf("done = %d with failures %v, want %d and row 1", result.DoneCount, result.Failed, products-1)
	}
	if got := w.productRecords(0); len(got) != 1 || got["product.put"] == 0 || got["product.put"] > products/100 {
		t.Errorf("audit records = %v, want one product.put per batch", got)
	}

	before := w.Core.Catalog.View().JournalLast()
	w.rows(wire.AsyncProductsImport, jobs.FormatCSV, strings.Replace(string(file), "p7,1.00", "p7,2.00", 1))

	if got, want := w.productRecords(before), map[string]int{"product.updated": 1}; !maps.Equal(got, want) {
		t.Errorf("audit records after changing one row = %v, want %v", got, want)
	}
}

func TestSmallProductImportAuditsEachChange(t *testing.T) {
	w := newWorld(t, 1)

	for range 2 {
		w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id,price\ntea,1.00\nmug,2.00\n")
	}

	if got, want := w.productRecords(0), map[string]int{"product.created": 2}; !maps.Equal(got, want) {
		t.Errorf("audit records = %v, want %v", got, want)
	}
}

func TestSmallProductImportIsOneCommand(t *testing.T) {
	w := newWorld(t, 1)
	w.rows(wire.AsyncProductsImport, jobs.FormatCSV, "source_id,price\ntea,1.00\nmug,2.00\n")

	commands := map[uint64]bool{}
	w.Core.Catalog.View().EachDocument(w.Call.Caller.Project, catalog.DocumentProduct, func(d *catalog.Document) { commands[d.Version] = true })

	if got, want := w.productRecords(0), map[string]int{"product.created": 2}; len(commands) != 1 || !maps.Equal(got, want) {
		t.Errorf("%d commands wrote the audit records %v, want 1 and %v", len(commands), got, want)
	}
}

// writeRows runs rows as part of a file of the given length, and returns those that fail.
func (w *world) writeRows(rows []*jobs.Row, batchRows int, fileRows int64) (failed []int64) {
	job := &catalog.Job{Project: w.Call.Caller.Project, NewJob: catalog.NewJob{Kind: wire.AsyncProductsUpdate, Total: fileRows}}

	for batch := range slices.Chunk(rows, batchRows) {
		done, err := w.Jobs.WriteProducts(w.Context(), job, batch)
		w.OK(err)

		for i, row := range batch {
			if _, _, do := w.Jobs.Row(job, row); !done[i] && do(w.Context()) != nil {
				failed = append(failed, row.Number)
			}
		}
	}

	return failed
}

// writeSingly runs each row as a request, and returns those that fail.
func (w *world) writeSingly(rows []*jobs.Row) (failed []int64) {
	job := &catalog.Job{Project: w.Call.Caller.Project, NewJob: catalog.NewJob{Kind: wire.AsyncProductsUpdate}}

	for _, row := range rows {
		if _, _, do := w.Jobs.Row(job, row); do(w.Context()) != nil {
			failed = append(failed, row.Number)
		}
	}

	return failed
}

func (w *world) productBodies() map[string]string {
	bodies := map[string]string{}
	w.Core.Catalog.View().EachDocument(w.Call.Caller.Project, catalog.DocumentProduct, func(d *catalog.Document) {
		bodies[d.Key] = string(d.Body)
	})

	return bodies
}

func TestBatchesEqualSingleRows(t *testing.T) {
	rng := seeded(t)

	var rows []*jobs.Row
	for number := range int64(200) {
		fields := []string{
			fmt.Sprintf(`"price":%d`, rng.IntN(2)),
			fmt.Sprintf(`"metadata":{"k%d":%d}`, rng.IntN(2), rng.IntN(2)),
			fmt.Sprintf(`"id":"p%d"`, rng.IntN(30)), // renames that product, unless the name is taken
			`"currency":"JPY"`,                      // invalid once the product has a price
			`"price":null`,
			`"price":"many"`,
		}
		object := fmt.Appendf(nil, `{"source_id":"p%d",%s}`, rng.IntN(30), fields[rng.IntN(len(fields))])
		rows = append(rows, &jobs.Row{Number: number, Object: object})
	}

	single, batched := newWorld(t, 1), newWorld(t, 1)
	if got, want := batched.writeRows(rows, 10, jobs.RowsMax), single.writeSingly(rows); !slices.Equal(got, want) {
		t.Errorf("failed rows = %v, want %v", got, want)
	}
	if got, want := batched.productBodies(), single.productBodies(); !maps.Equal(got, want) {
		t.Errorf("products = %v, want %v", got, want)
	}
}

func TestBatchOfLargeProductsIsSplit(t *testing.T) {
	w := newWorld(t, 1)

	var rows []*jobs.Row
	for i := range 200 {
		rows = append(rows, &jobs.Row{Object: fmt.Appendf(nil, `{"source_id":"p%d","metadata":{"text":%q}}`, i, strings.Repeat("x", 1500))})
	}
	w.writeRows(rows, len(rows), jobs.RowsMax)

	if got, want := w.productRecords(0), map[string]int{"product.put": 3}; !maps.Equal(got, want) || len(w.productBodies()) != len(rows) {
		t.Errorf("%d products have the audit records %v, want %d with %v", len(w.productBodies()), got, len(rows), want)
	}
}
