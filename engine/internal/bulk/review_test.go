package bulk

import (
	"errors"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestDefectiveGenerationIsRejectedOrReported(t *testing.T) {
	t.Parallel()
	for rejects, w := range map[bool]*world{true: newWorld(t, 1), false: newWorldOfEvaluation2(t)} {
		w.TenPercent("sale", `,"expiration_date":"2091-01-01T00:00:00Z"`, "")
		for field, value := range map[string]string{"duration": "repeating", "start_date": "2092-01-01T00:00:00Z"} {
			out, err := w.Generate(t.Context(), w.Call, "sale", 2, bootstraptest.Decode[wire.GenerateRequest](t, `{"`+field+`":"`+value+`"}`))
			if rejects {
				if e, ok := errors.AsType[*wire.Error](err); !ok || e.Field != field {
					t.Errorf("got %v, want an error for %s", err, field)
				}
				continue
			}
			w.OK(err)
			w.awaitJobs()
			if notes := jsonOf(t, out.Notes); !strings.Contains(notes, field) {
				t.Errorf("got the notes %s, want one for %s", notes, field)
			}
		}
	}
}

func TestImportedIgnoredLimitIsRejectedOrReported(t *testing.T) {
	t.Parallel()
	const file = `[{"code":"SALE-1"},{"code":"SALE-2","duration":"repeating"},{"code":"SALE-3"}]`
	for want, w := range map[string]*world{"2 created": newWorld(t, 1), "3 created": newWorldOfEvaluation2(t)} {
		w.TenPercent("sale", "", "")
		_, report, err := w.ImportFile(t.Context(), w.Call, &ImportRequest{Campaign: "sale", Format: FormatJSON, DryRun: true}, strings.NewReader(file))
		w.OK(err)
		if notes := jsonOf(t, report.Notes); !strings.Contains(notes, "duration") {
			t.Errorf("got the notes %s, want one for duration", notes)
		}
		if got := w.imported("sale", FormatJSON, file); !strings.HasPrefix(got, want) {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func newWorldOfEvaluation2(t *testing.T) *world {
	w := newWorld(t, 1)
	w.SetEvaluation(wire.EvaluationOfGoods)

	return w
}
