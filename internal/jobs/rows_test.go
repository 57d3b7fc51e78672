package jobs

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// Without this a start in the middle of a file leaves customers out, counts them twice, or
// begins again from the first, over what somebody has changed since.
func TestRowsResumeAfterRestart(t *testing.T) {
	for _, format := range []string{FormatCSV, FormatJSON} {
		c, fs := newCity(t, 2), vfs.NewMem()
		rows := make([]string, 250)
		for i := range rows {
			if rows[i] = fmt.Sprintf(`"row-%d"`, i+1); i%50 == 7 {
				rows[i] = fmt.Sprintf(`"bad-%d"`, i+1)
			}
		}
		file := "name\n" + strings.Join(rows, "\n")
		if format == FormatJSON {
			file = "[" + strings.Join(rows, ",") + "]"
		}
		half, request := make(chan struct{}), 0
		c.gate = func(ctx context.Context, step string) error {
			if step != "row" {
				return nil
			}
			if request++; request == 151 {
				close(half)
				<-ctx.Done()
			}
			return ctx.Err()
		}
		r := c.runner(fs, nil)
		job := c.fileJob(r, wire.AsyncCustomersImport, format, file)
		r.Wake()
		<-half
		r.Close()
		c.gate = nil
		r = c.runner(fs, nil)
		r.Wake()
		f := c.finish()
		if f.Status != catalog.JobDone || f.Total != 250 || f.Created != 245 || f.Failures[0].Row != 8 || f.Failures[0].Reason != wire.KeyInvalidPayload {
			t.Errorf("%s: %+v", format, f)
		}
		if got := rejectsOf(t, r, job); len(got) != 5 {
			t.Errorf("%s: listed %v", format, got)
		}
		times := map[string]int{}
		for _, name := range c.rows {
			times[strings.Trim(name, `"`)]++
		}
		if len(times) != 245 || times["row-1"] != 1 || times["row-100"] != 1 || times["row-250"] != 1 {
			t.Errorf("%s: %d rows, the first %d times", format, len(times), times["row-1"])
		}
		r.Close()
	}
}

// Without this a file that nobody can read is a job without an end.
func TestRowsRejectNonArrayJSON(t *testing.T) {
	c := newCity(t, 1)
	r := c.runner(vfs.NewMem(), nil)
	defer r.Close()
	c.fileJob(r, wire.AsyncProductsUpdate, FormatJSON, `{"source_id":"a"}`)
	r.Wake()
	if f := c.finish(); f.Status != catalog.JobFailed || !strings.Contains(f.Error, "not a JSON array") {
		t.Errorf("%+v", f)
	}
}
