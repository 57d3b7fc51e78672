package mapping

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

func TestNoteOmitsTheCellsOfASecret(t *testing.T) {
	t.Parallel()

	var report wire.ImportReport
	ReadPlan([]byte("SKU,Now,Password\nTEA,4,hunter2"), PlanOptions{Map: []string{"Password=ignore"}}, &report)

	if notes := strings.Join(report.Notes, "\n"); !strings.Contains(notes, `"Password": 1`) || strings.Contains(notes, "hunter2") {
		t.Errorf("notes = %q, want the column without its cell", notes)
	}
}
