package cli

import (
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// auditLines is an audit log of four entries.
func auditLines(t *testing.T) (lines []string) {
	t.Helper()
	c := catalog.New()
	for i, b := range []catalog.Body{
		&catalog.Init{ID: "test", Secret: catalog.Secret{1}, Slots: coupon.Slots, Shards: 1, Currency: "USD"},
		&catalog.CreateProject{Name: "default", Currency: "USD", CodeVersion: 1, IdempotencySource: "header"},
		&catalog.UpdateProject{Project: 1, Name: catalog.Set("shop <1>")},
		&catalog.UpdateProject{Project: 1, Name: catalog.Set("shop <2>")},
	} {
		cmd, err := catalog.Encode(catalog.Header{NotAfter: math.MaxInt64}, b)
		if err == nil {
			err = c.Apply(uint64(i+1), int64(i+1), catalog.AuditVersion, [][]byte{cmd}, nil)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	records, _ := c.View().JournalAfter(0, 10)
	for _, r := range records {
		lines = append(lines, string(r.Text())+"\n")
	}
	return lines
}

// Without it an auditor is told that a log is whole which somebody has changed, or that has lost its end.
func TestAudit(t *testing.T) {
	t.Parallel()
	lines := auditLines(t)
	all := strings.Join(lines, "")
	f := newFake(t, map[string]reply{
		"GET /audit?after=0": done(all), "GET /audit?after=1": done(strings.Join(lines[1:], "")), "GET /audit?after=2": done(strings.Join(lines[2:], "")),
		"GET /audit?after=3": done(lines[3]), "GET /audit?after=4": done(""),
	})
	r := call(t, "audit", "export", "--ops", f.url)
	if r.code != 0 || r.out != all {
		t.Fatal(r)
	}
	if r = call(t, "audit", "export", "--ops", f.url, "--after", "3"); r.out != lines[3] {
		t.Error(r)
	}
	verify := func(file string, want string, code int) {
		t.Helper()
		args := []string{"audit", "verify", "--ops", f.url}
		if file != "" {
			path := filepath.Join(t.TempDir(), "audit.jsonl")
			if err := os.WriteFile(path, []byte(file), 0o600); err != nil {
				t.Fatal(err)
			}
			args = append(args, path)
		}
		if r := call(t, args...); (r.code == 0) != (code == 0) || !strings.Contains(r.out+r.err, want) {
			t.Errorf("want %q: %v", want, r)
		}
	}
	verify("", "4 entries are intact, from 1 to 4.", 0)
	verify(lines[0]+lines[1]+lines[2], "4 entries are intact, from 1 to 4.", 0)
	verify(strings.Replace(all, "shop <2>", "shop <3>", 1), "was changed", 1)
	verify(lines[0]+lines[2], "some are missing", 1)
	verify("not a log\n", "not an audit log entry", 1)
	f.answers["GET /audit?after=3"] = done("")
	verify(all, "the server's log ends before entry 4", 1)
	at := strings.Index(lines[3], `"chain":"`) + len(`"chain":"`)
	other := map[bool]string{true: "0", false: "f"}[lines[3][at] == 'f']
	f.answers["GET /audit?after=3"] = done(lines[3][:at] + other + lines[3][at+1:])
	verify(all, "does not match the server", 1)
}
