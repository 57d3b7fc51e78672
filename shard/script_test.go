package shard

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

var rewrite = flag.Bool("rewrite", false, "write the answers of the scripts in testdata anew; read them as a diff")

// A script tells a life of coupons: a line is a command, the indented line below
// is its answer. One row for each refusal stands in the order of precedence, so
// a row that changes is a promise that changes (P3, P6, P7).
func TestScripts(t *testing.T) {
	files, err := filepath.Glob("testdata/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("no scripts: %v", err)
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			got := runScript(t, string(text))
			if *rewrite {
				if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
					t.Fatal(err)
				}
				return
			}
			want := strings.Split(string(text), "\n")
			for i, line := range strings.Split(got, "\n") {
				if i >= len(want) || line != want[i] {
					t.Fatalf("%s:%d: answered %q, want %q", file, i+1, line, append(want, "the end")[min(i, len(want))])
				}
			}
		})
	}
}

// script runs commands on a world. Names stand for customers and redemptions.
type script struct {
	*world
	named     map[string]Reply
	customers map[string]coupon.ID
	snapshot  *tables.Snapshot
}

func runScript(t *testing.T, text string) string {
	sc := &script{world: newWorld(t), named: map[string]Reply{}, customers: map[string]coupon.ID{}}
	var out strings.Builder
	for line := range strings.Lines(text) {
		line = strings.TrimRight(line, "\n")
		if strings.HasPrefix(line, "  ") {
			continue // an answer
		}
		fmt.Fprintln(&out, line)
		if line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		words := strings.Fields(line)
		if answer := sc.do(words[0], words[1:]); answer != "" {
			fmt.Fprintln(&out, "  "+answer)
		}
	}
	return out.String()
}

// args are the words of a line: names in order, then k=v.
type args struct {
	t     testing.TB
	names []string
	opts  map[string]string
}

func (a args) has(k string) bool { _, ok := a.opts[k]; return ok }

func (a args) num(k string, otherwise int64) int64 {
	v, ok := a.opts[k]
	if !ok {
		return otherwise
	}
	n, err := strconv.ParseInt(v, 10, 64)
	if err != nil {
		a.t.Fatal(err)
	}
	return n
}

func (sc *script) do(verb string, words []string) string {
	a := args{t: sc.t, opts: map[string]string{}}
	for _, w := range words {
		if k, v, ok := strings.Cut(w, "="); ok && !strings.Contains(w, ",") {
			a.opts[k] = v
		} else if strings.HasPrefix(w, "-") && verb != "time" {
			a.opts[w[1:]] = ""
		} else {
			a.names = append(a.names, w)
		}
	}
	switch verb {
	case "time":
		d, err := strconv.ParseInt(a.names[0], 10, 64)
		if err != nil {
			sc.t.Fatal(err)
		}
		sc.now += d
		return ""
	case "budget":
		sc.s.tables.Budget.SetLimit(logicalOf(sc.s) + a.num("left", 0))
		return ""
	case "snapshot":
		f, err := sc.s.Snapshot()
		if err != nil {
			sc.t.Fatal(err)
		}
		sc.snapshot = f
		return ""
	case "restore":
		return sc.restore()
	case "look":
		return sc.lookup(a)
	case "children":
		return sc.childrenLine(a)
	case "sums":
		return sc.sumsLine(a)
	}
	return sc.command(verb, a)
}

// restore goes on from the snapshot that is under way, or from one made now.
func (sc *script) restore() string {
	isOfNow := sc.snapshot == nil
	if isOfNow {
		sc.do("snapshot", nil)
	}
	var b bytes.Buffer
	if _, err := sc.snapshot.WriteTo(&b); err != nil {
		sc.t.Fatal(err)
	}
	sc.snapshot.Release()
	sc.snapshot = nil
	other := New(Config{Last: coupon.Slots - 1, Epoch: 1})
	sc.t.Cleanup(other.Close)
	if err := other.Restore(&b); err != nil {
		sc.t.Fatal(err)
	}
	if isOfNow {
		was, err := sc.s.Digest()
		is, err2 := other.Digest()
		if was != is || err != nil || err2 != nil {
			sc.t.Fatal("S9: the state is another one after a restore", err, err2)
		}
	}
	sc.s = other
	return ""
}

func (sc *script) lookup(a args) string {
	q := Query{Project: 1, Rules: testRules, Hash: sc.hash(a.names[0]), Kind: journal.KindRedeem, Key: sc.key(a.opts["key"])}
	q.Customer, q.Session = sc.customers[a.opts["customer"]], sc.key(a.opts["session"])
	if a.has("clock") {
		q.Clock = sc.now
	}
	q.Folded, _ = testRules.AppendFolded(nil, []byte(a.names[0]))
	var l Look
	sc.s.Look(&q, &l)
	v := &l.View
	if !v.Found {
		return "nothing"
	}
	out := fmt.Sprintf("found ordinal=%d version=%d disabled=%v deleted=%v used=%d/%d by-customer=%d/%d balance=%d receipt=%v",
		v.Ordinal, v.Version, v.Disabled, v.Deleted, v.Used, v.Limit, v.CustomerUses, v.PerCustomer, v.Balance, l.HasReceipt)
	if v.Reserved|v.CustomerReserved|v.ReservedBalance != 0 {
		out += fmt.Sprintf(" reserved=%d by-customer=%d balance=%d", v.Reserved, v.CustomerReserved, v.ReservedBalance)
	}
	return out
}

// answer prints what an answer says, leaving out what is zero.
func answer(r *Reply) string {
	var b strings.Builder
	b.WriteString(r.Outcome.String())
	if r.Replayed {
		b.WriteString(" replayed")
	}
	if s := scopeNames[r.Scope]; s != "" {
		b.WriteString(" scope=" + s)
	}
	for _, f := range []struct {
		name string
		v    int64
	}{
		{"part", int64(r.Part)}, {"take", int64(r.Take)}, {"seq", int64(r.Seq)}, {"uses", r.Uses}, {"balance", r.Balance}, {"applied", r.Applied}, {"version", int64(r.Version)},
		{"created", int64(r.Created)}, {"failed", int64(r.Failed)}, {"fence", int64(r.CatalogIndex)},
		{"reserved-until", max(r.ReservedUntil-r.Stamp, 0)},
	} {
		if f.v != 0 {
			fmt.Fprintf(&b, " %s=%d", f.name, f.v)
		}
	}
	for _, f := range r.FailedRows {
		fmt.Fprintf(&b, " row%d=%v", f.Row, f.Outcome)
	}
	return b.String()
}
