package catalog

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
)

func newPromotion(name string, end int64) *CreateCampaign {
	b := newCampaign(name)
	b.CampaignType, b.End = "PROMOTION", end

	return b
}

func newTier(campaign uint32, off bool, end int64) *PutDocument {
	return &PutDocument{Project: 1, Kind: DocumentTier, Campaign: campaign, Body: fmt.Appendf(nil, `{"off":%t,"end":%d}`, off, end)}
}

func emptyDocument(kind DocumentKind) *PutDocument {
	return &PutDocument{Project: 1, Kind: kind, Body: json.RawMessage(`{}`)}
}

func emptyRule() *CreateRule { return &CreateRule{Project: 1, Definition: json.RawMessage(`{}`)} }

// randomLifecycleCommand returns a command on recent objects. It may be rejected.
func randomLifecycleCommand(m *machine, rng *rand.Rand) Body {
	v := m.c.View()
	recent := func(last int) uint32 { return uint32(max(1, last-rng.IntN(4))) }
	campaign, rule := recent(v.r.campaigns.Len()), recent(v.r.rules.Len())
	end, on := []int64{0, m.now - 1, m.now, m.now + 1 + rng.Int64N(30)}[rng.IntN(4)], rng.IntN(3) > 0

	terms := emptyDocument(DocumentTerms)
	terms.Campaign, terms.Body = campaign, fmt.Appendf(nil, `{"rule":%q}`, v.ValidationRule(rule).ID)

	commands := []Body{
		newPromotion(fmt.Sprint(m.index), end), newTier(campaign, !on, end), newTier(campaign, false, end),
		emptyRule(), terms, emptyDocument(DocumentProduct), emptyDocument(DocumentSegment),
		&UpdateCampaign{Project: 1, Campaign: campaign, End: Set(end)},
		&UpdateCampaign{Project: 1, Campaign: campaign, Archived: Set(on)},
		&UpdateCampaign{Project: 1, Campaign: campaign, Rules: Set([]uint32{rule})},
		&SetCampaignEnabled{Project: 1, Campaign: campaign, Enabled: on},
		&DeleteCampaign{Project: 1, Campaign: max(1, campaign-2)},
		&DeleteRule{Project: 1, Rule: rule},
		&UpdateRule{Project: 1, Rule: rule, Basis: v.ValidationRule(rule).Version, Definition: fmt.Appendf(nil, `{"n":%d}`, end)},
	}

	if d := v.Document(recent(int(v.r.lastDocument))); d != nil {
		edit := newTier(0, !on, end)
		edit.Kind, edit.Document, edit.Basis = d.Kind, d.Ordinal, d.Version
		commands = append(commands, edit, &DeleteDocument{Project: 1, Kind: d.Kind, Document: d.Ordinal})
	}

	return commands[rng.IntN(len(commands))]
}

// scanLive finds the live campaigns and tiers by their definition.
func scanLive(v View) (campaigns []*Campaign, tiers []*Document) {
	ended := func(end int64) bool { return end != 0 && end <= v.Time() }

	for m := range v.Campaigns(1) {
		all := slices.DeleteFunc(v.DocumentsOfCampaign(m.Ordinal), func(d *Document) bool { return d.Kind != DocumentTier })
		left := slices.DeleteFunc(slices.Clone(all), func(d *Document) bool { return ended(periodOf(d).End) })

		isShelved, isSpent := m.Archived && !m.Active, len(all) > 0 && len(left) == 0
		if ended(m.End) || isShelved || isSpent {
			continue
		}

		campaigns = append(campaigns, m)
		tiers = append(tiers, slices.DeleteFunc(left, func(d *Document) bool { return !m.Active || periodOf(d).Off })...)
	}

	slices.SortFunc(tiers, func(a, b *Document) int { return int(a.Ordinal) - int(b.Ordinal) })

	return campaigns, tiers
}

// scanUsage counts the objects that belong to the live campaigns, or to none.
func scanUsage(v View, live []*Campaign) map[Quota]int64 {
	used := map[Quota]int64{QuotaBytes: encodedSize(v.Project(1)), QuotaCampaigns: 0, QuotaDocuments: 0, QuotaRules: 0}
	count := func(quota Quota, object any, isLive bool) {
		if isLive {
			used[quota]++
			used[QuotaBytes] += encodedSize(object)
		}
	}

	hasLiveUser := map[uint32]bool{}
	use := func(rule uint32, isLive bool) { hasLiveUser[rule] = hasLiveUser[rule] || isLive }

	for m := range v.Campaigns(1) {
		count(QuotaCampaigns, m, slices.Contains(live, m))

		for _, assigned := range m.Rules {
			use(assigned.Rule, slices.Contains(live, m))
		}
	}

	for d := range v.r.documents.Values() {
		isLive := d.Campaign == 0 || slices.Contains(live, v.Campaign(d.Campaign))
		count(QuotaDocuments, d, isLive && d.Kind != DocumentProduct)

		if rule, ok := v.r.ruleOfTerms(d); ok {
			use(rule.Ordinal, isLive)
		}
	}

	v.EachValidationRule(1, func(rule *ValidationRule) {
		isLive, isUsed := hasLiveUser[rule.Ordinal]
		count(QuotaRules, rule, isLive || !isUsed)
	})

	return used
}

func checkLiveIndexes(t *testing.T, v View) {
	t.Helper()

	campaigns, tiers := scanLive(v)
	if got := slices.Collect(v.LiveCampaigns(1)); !slices.Equal(got, campaigns) {
		t.Fatalf("entry %d: live campaigns = %v, want %v", v.Index(), got, campaigns)
	}

	if got := slices.Collect(v.LiveTiers(1)); !slices.Equal(got, tiers) {
		t.Fatalf("entry %d: live tiers = %v, want %v", v.Index(), got, tiers)
	}

	used := scanUsage(v, campaigns)
	used[QuotaLiveTiers] = int64(len(tiers))
	used[QuotaProducts] = int64(v.CountDocuments(1, DocumentProduct))

	for _, q := range v.Quotas(1) {
		if want, ok := used[q.Quota]; ok && q.Used != want {
			t.Fatalf("entry %d: %s = %d, want %d", v.Index(), q.Quota, q.Used, want)
		}
	}
}

func TestLiveIndexesEqualAScan(t *testing.T) {
	for seed := range uint64(12) {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()

			rng := rand.New(rand.NewPCG(seed, 0))
			m := newShop(t)
			m.version = Format6
			m.ok(emptyRule())

			for step := range 300 {
				m.now += rng.Int64N(3)
				m.do(randomLifecycleCommand(m, rng))
				checkLiveIndexes(t, m.c.View().At(m.now+10))
				checkLiveIndexes(t, m.c.View())

				if step%50 == 49 {
					checkLiveIndexes(t, restored(t, m.c).View())

					m.index, m.now = m.index+1, m.now-20
					if err := m.c.TurnBack(m.index, m.now); err != nil {
						t.Fatal(err)
					}
				}
			}
		})
	}
}
