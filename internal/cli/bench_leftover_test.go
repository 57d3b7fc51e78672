package cli

import (
	"bytes"
	"encoding/json"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/scrip-engine/scrip/bench"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/server"
	"github.com/scrip-engine/scrip/wire"
)

// benched is a shop's server that somebody measures.
type benched struct {
	*testing.T
	dir, url string
	seed     uint64 // of the last run; it names the run's campaigns
}

func newBenched(t *testing.T) *benched {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "data")
	srv, _ := serveDemo(t, dir)
	t.Cleanup(func() {
		srv.signal(t, syscall.SIGTERM)
		if code := srv.end(t); code != exitOK {
			t.Errorf("the server ended with %d: %s", code, srv.err.String())
		}
	})
	key, ok, err := server.ReadCredentials(dir)
	if err != nil || !ok {
		t.Fatalf("credentials: %v, %v", ok, err)
	}
	return &benched{t, dir, key.URL, suite.Seed(t)}
}

// bench measures briefly.
func (b *benched) bench(args ...string) []string {
	b.seed++

	return append([]string{"bench", "--target", b.url, "--data", b.dir, "--seed", fmt.Sprint(b.seed), "--runs", "1", "--requests", "60", "-c", "4", "-d", "1m", "--warm-up", "0s"}, args...)
}

func (b *benched) ask(into any, verb string) {
	b.Helper()
	r := call(b.T, verb, "-o", "json", "--server", b.url, "--data", b.dir)
	if err := json.Unmarshal([]byte(r.out), into); err != nil || r.code != exitOK {
		b.Fatalf("%v: %v", err, r)
	}
}

// owed is what the shop owes on all its gift cards.
func (b *benched) owed() (sum int64) {
	b.Helper()
	var l wire.Liability
	b.ask(&l, "liability")
	for _, c := range l.Data {
		sum += c.Closing
	}
	return sum
}

// Without this a second of bench books millions of dollars of gift cards in a live shop,
// and nobody was asked.
func TestBenchRequiresWriteConsent(t *testing.T) {
	for _, scenario := range bench.Scenarios() {
		if scenario == bench.Rehearse { // it accepts no target
			continue
		}

		f := newFake(t, nil) // any request is an error of the test
		r := call(t, "bench", scenario, "--target", f.url, "--app-id", "app", "--app-token", "token")
		if r.code != exitUsage || !strings.Contains(r.err, "nothing was sent") || !strings.Contains(r.err, "--writes-to-this-server") || len(f.requests) > 0 {
			t.Errorf("%s: %v", scenario, r)
		}
		if scenario == "gift-cards" && !strings.Contains(r.err, "campaigns: 3, codes: 30 (gift cards totalling 16500000.00 USD") {
			t.Errorf("%v", r)
		}
	}
}

// Without this what a measurement left on a server is neither named nor deleted, and the
// shop owes money on its cards for ever.
func TestBenchReportsAndDeletesLeftovers(t *testing.T) {
	b := newBenched(t)
	before := b.owed()
	r := call(t, b.bench("gift-cards", "--customers", "5", "--writes-to-this-server")...)
	for _, want := range []string{"campaigns: 1, codes: 10, customers: 5, redemptions and rollbacks: 60, gift card liability: 54", "scrip bench --delete b"} {
		if !strings.Contains(r.err, want) || r.code != exitOK {
			t.Fatalf("no %q: %v", want, r)
		}
	}
	if owed := b.owed(); owed <= before {
		t.Errorf("owes %d after the measurement, %d before", owed, before)
	}
	line := regexp.MustCompile(`scrip (bench --delete b.*)`).FindStringSubmatch(r.err)[1]
	r = call(t, strings.Fields(strings.ReplaceAll(line, "'", ""))...)
	if r.code != exitOK || !strings.Contains(r.err, "campaigns: 1, codes: 10, customers: 5") || !strings.Contains(r.err, "stay in lists and events: 60") {
		t.Errorf("%v", r)
	}
	if owed := b.owed(); owed != before {
		t.Errorf("owes %d after the deletion, %d before", owed, before)
	}
	r = call(t, strings.Fields(strings.ReplaceAll(line, "'", ""))...)
	if r.code != exitOK || !strings.Contains(r.err, "has no campaign") {
		t.Errorf("again: %v", r)
	}
}

// Without this whoever sits at the terminal has to type what a question could do, or loses
// what was measured by a slip.
func TestBenchConfirmsDeletion(t *testing.T) {
	b := newBenched(t)
	f := func(resp, want string) {
		t.Helper()
		var out, err bytes.Buffer
		a := &app{ctx: t.Context(), out: &out, err: &err, stderrTTY: true, stdin: strings.NewReader(resp)}
		if code := run(a, b.bench("hot", "--writes-to-this-server")); code != exitOK || !strings.Contains(err.String(), want) {
			t.Errorf("%q: exit %d, no %q:\n%s", resp, code, want, err.String())
		}
	}
	f("yes\n", "Deleted.")
	f("\n", "scrip bench --delete b")
	f("", "scrip bench --delete b")
}

// Without this a script learns from the text for people what it left, or deletes more than
// one measurement has left.
func TestBenchLeftoversInJSON(t *testing.T) {
	b := newBenched(t)
	r := call(t, b.bench("hot", "--writes-to-this-server", "-o", "json")...)
	var report bench.Report
	if err := json.Unmarshal([]byte(r.out), &report); err != nil || r.err != "" {
		t.Fatalf("%v: %v", err, r)
	}
	if l := report.Left; l == nil || l.Campaigns != 1 || l.Codes != 1 || l.Redemptions != 60 || !strings.HasPrefix(l.Delete, "scrip bench --delete "+l.Name) {
		t.Errorf("%+v", l)
	}
	for _, name := range []string{"b", "black-friday"} {
		if r := call(t, "bench", "--target", b.url, "--data", b.dir, "--delete", name); r.code == exitOK || !strings.Contains(r.err, "not a benchmark name") {
			t.Errorf("%v", r)
		}
	}
	if r := call(t, "bench", "--delete", "b00000000"); r.code != exitUsage {
		t.Errorf("%v", r)
	}
}
