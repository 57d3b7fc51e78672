package bulk

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/wire"
)

func TestHistorySortedByProduct(t *testing.T) {
	w := newWorld(t, 1)
	const (
		header = "Order,Date,Customer ID,SKU,Quantity,Unit price\n"
		cups   = "2001,2025-11-02,C-1,CUP,1,10.00\n2002,2025-11-03,C-2,CUP,1,10.00\n"
		pots   = "2001,2025-11-02,C-1,POT,1,90.00\n2002,2025-11-03,C-2,POT,1,90.00\n"
	)
	hints := wire.ImportHints{Map: []string{"@total=lines"}}

	report, err := w.TryHistory(t.Context(), w.Call, hints, strings.NewReader(header+cups+pots))
	w.OK(err)
	w.hasAll(report, `"rows_count":2`, `"rejected_count":0`, "100.00")

	_, err = w.ImportHistory(t.Context(), w.Call, hints, strings.NewReader(header+cups+pots))
	w.OK(err)
	w.reopen()
	w.awaitJobs()
	if o := w.pastOrder("2001"); o.Amount != 10000 || len(o.Items) != 2 {
		t.Errorf("amount = %d with %d lines, want 10000 with 2", o.Amount, len(o.Items))
	}

	if got := w.history(header + pots + cups); got != nil {
		t.Errorf("the same orders again: rejects = %v, want none", got)
	}
	if got, want := w.history(header+pots), []string{"2001 invalid_order", "2002 invalid_order"}; !slices.Equal(got, want) {
		t.Errorf("parts of the orders: rejects = %v, want %v", got, want)
	}
}

func TestLargeHistoryIsSortedOnDisk(t *testing.T) {
	w := newWorld(t, 1)
	var file strings.Builder
	file.WriteString("Order,Date,Customer ID,SKU,Quantity,Unit price\n")
	for i := range 3000 {
		fmt.Fprintf(&file, "%d,2025-11-02,C-1,P%01000d,1,1.00\n", 1+i%3, i)
	}

	report, err := w.TryHistory(t.Context(), w.Call, wire.ImportHints{Map: []string{"@total=lines"}}, strings.NewReader(file.String()))
	w.OK(err)
	if report.Rows != 3 {
		t.Errorf("orders = %d, want 3", report.Rows)
	}

	names, err := w.Core.FS.List(w.Core.FS.PathJoin(w.Node.Settings.Dir, node.SpoolDir))
	if err != nil || len(names) > 0 {
		t.Errorf("spooled files = %v, error %v", names, err)
	}
}
