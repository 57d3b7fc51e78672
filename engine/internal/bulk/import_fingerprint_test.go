package bulk

import (
	"context"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

// Without it a client whose JSON library writes the fields of a map in any order gets a
// conflict for its own retry, and does not learn which job has its codes.
func TestImportFingerprintUsesContent(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("Offers", "", "")
	const first = `[{"code":"A1","metadata":{"a":1,"b":{"c":2,"d":"é"}},"active":true},{"code":"A2"}]`
	send := func(campaign, format, file string) (string, error) {
		out, err := w.Import(context.Background(), w.Keyed("import"), campaign, format, strings.NewReader(file))
		if err != nil {
			return "", err
		}
		return out.AsyncActionID, nil
	}
	for _, campaign := range []string{"", "Offers"} {
		file := strings.ReplaceAll(first, `"A`, `"A`+campaign)
		job, err := send(campaign, jobs.FormatJSON, file)
		w.OK(err)
		again, err := send(campaign, jobs.FormatJSON, strings.NewReplacer(`"A`, `"A`+campaign).Replace(
			` [ {"active":true, "metadata":{"b":{"d":"\u00e9","c":2},"a":1},"code":"A1"}, {"code":"A2"} ]`))
		if err != nil || again != job {
			t.Errorf("in %q the same items again: %q %v, want %s", campaign, again, err, job)
		}
		for _, other := range []string{
			strings.Replace(file, `"a":1`, `"a":2`, 1), strings.Replace(file, "2\"}", "3\"}", 1), `[]`, `{}`, `[{"code":1}]`, "",
		} {
			_, err = send(campaign, jobs.FormatJSON, other)
			w.Wants(err, wire.KeyIdempotencyKeyConflict)
		}
		_, err = send(campaign, jobs.FormatCSV, "Code\nA1\nA2\n")
		w.Wants(err, wire.KeyIdempotencyKeyConflict)
	}
}
