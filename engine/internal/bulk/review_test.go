package bulk

import (
	"errors"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

func TestDefectiveGenerationIsRejected(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 1)
	w.TenPercent("sale", `,"expiration_date":"2091-01-01T00:00:00Z"`, "")
	for field, value := range map[string]string{"duration": "repeating", "start_date": "2092-01-01T00:00:00Z"} {
		_, err := w.Generate(t.Context(), w.Call, "sale", 2, bootstraptest.Decode[wire.GenerateRequest](t, `{"`+field+`":"`+value+`"}`))
		if e, ok := errors.AsType[*wire.Error](err); !ok || e.Field != field {
			t.Errorf("got %v, want an error for %s", err, field)
		}
	}
}

func TestImportedIgnoredLimitIsRejected(t *testing.T) {
	t.Parallel()
	const file = `[{"code":"SALE-1"},{"code":"SALE-2","duration":"repeating"},{"code":"SALE-3"}]`
	w := newWorld(t, 1)
	w.TenPercent("sale", "", "")
	_, report, err := w.ImportFile(t.Context(), w.Call, &ImportRequest{Campaign: "sale", Format: jobs.FormatJSON, DryRun: true}, strings.NewReader(file))
	w.OK(err)
	if notes := jsonOf(t, report.Notes); !strings.Contains(notes, "duration") {
		t.Errorf("got the notes %s, want one for duration", notes)
	}
	if got := w.imported("sale", jobs.FormatJSON, file); !strings.HasPrefix(got, "2 created") {
		t.Errorf("got %s, want 2 created", got)
	}
}
