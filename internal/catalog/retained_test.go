package catalog

import (
	"bytes"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/suite"
)

func TestEveryVersionStaysReadable(t *testing.T) {
	m, rng := newShop(t), suite.Rand(t)
	m.version = Format6

	// They are long enough to fill several pages, and sometimes equal.
	content := func() []byte { return fmt.Appendf(nil, `{"a":%q}`, strings.Repeat("x", 500*rng.IntN(5))) }

	campaign := m.ok(newCampaign("retained")).Ordinal

	var rules, tiers []uint32
	for range 2 {
		rules = append(rules, m.ok(&CreateRule{Project: 1, Definition: content()}).Ordinal)
		tiers = append(tiers, m.ok(&PutDocument{Project: 1, Kind: DocumentTier, Campaign: campaign, Body: content()}).Ordinal)
	}

	var views []View

	for range 150 {
		v := m.c.View()
		views = append(views, v)

		rule, tier := v.ValidationRule(rules[rng.IntN(2)]), v.Document(tiers[rng.IntN(2)])
		edits := []Body{
			&UpdateRule{Project: 1, Rule: rule.Ordinal, Basis: rule.Version, Definition: content()},
			&PutDocument{Project: 1, Kind: DocumentTier, Document: tier.Ordinal, Basis: tier.Version, Body: content()},
			&PutDocuments{Project: 1, Documents: []DocumentEntry{{Kind: DocumentTier, Document: tier.Ordinal, Basis: tier.Version, Body: content()}}},
			&UpdateProject{Project: 1, TimeZone: Set(fmt.Sprint("Zone", rng.IntN(3)))},
		}
		m.ok(edits[rng.IntN(len(edits))])
	}

	views = append(views, m.c.View())

	m.ok(&DeleteRule{Project: 1, Rule: rules[0]})
	m.ok(&DeleteDocument{Project: 1, Kind: DocumentTier, Document: tiers[0]})
	m.ok(&DeleteCampaign{Project: 1, Campaign: campaign})

	now := restored(t, m.c).View()
	if got, want := now.RetainedBytes(), m.c.View().RetainedBytes(); got != want || now.Bytes() >= want {
		t.Errorf("retained bytes = %d, want %d and more than the %d live ones", got, want, now.Bytes())
	}

	for _, then := range views {
		for i := range rules {
			wantVersionsOf(t, then, now, rules[i], tiers[i])
		}
	}
}

func wantVersionsOf(t *testing.T, then, now View, rule, tier uint32) {
	t.Helper()

	index := then.Index()

	if got, want := now.RuleAt(rule, index), then.ValidationRule(rule).Definition; !bytes.Equal(got, want) {
		t.Fatalf("rule at %d has %d bytes, want %d", index, len(got), len(want))
	}

	want := then.Document(tier)
	if id, body := now.TierAt(tier, index); id != want.ID || !bytes.Equal(body, want.Body) {
		t.Fatalf("tier at %d = %s with %d bytes, want %s with %d", index, id, len(body), want.ID, len(want.Body))
	}

	project, err := now.ProjectAt(now.Project(1), index)
	if err != nil {
		t.Fatal(err)
	}

	if want := then.Project(1).TimeZone; project.TimeZone != want {
		t.Fatalf("time zone at %d = %q, want %q", index, project.TimeZone, want)
	}
}

func TestTruncatedRetainedPageIsRejected(t *testing.T) {
	page := mustMarshal(retainedPage{Kind: retainedRule, Versions: []byte{1, 9, 2, '{'}})

	if err := newRoot().readRetainedPage(page); err == nil {
		t.Error("the page was accepted")
	}
}

// BenchmarkRetainedTiers reads among 312,000 deleted tiers with bodies of 200 bytes, and reports their
// memory.
func BenchmarkRetainedTiers(b *testing.B) {
	const tiers = 312_000

	heap := func() float64 {
		var stats runtime.MemStats

		runtime.GC()
		runtime.ReadMemStats(&stats)

		return float64(stats.HeapAlloc)
	}

	x := &txn{next: *newRoot(), version: Format6}
	tier := Document{Kind: DocumentTier, ID: strings.Repeat("i", 28), Body: make([]byte, 200)}
	before := heap()

	for tier.Ordinal = range uint32(tiers) {
		x.next.index++
		x.retainTier(&tier, nil)
	}

	used := heap() - before

	for i := uint32(0); b.Loop(); i++ {
		if id, _ := (View{&x.next}).TierAt(i%tiers, 0); id != tier.ID {
			b.Fatalf("tier %d is missing", i%tiers)
		}
	}

	b.ReportMetric(used/tiers, "B/version")
}
