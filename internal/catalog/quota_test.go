package catalog

import (
	"fmt"
	"math"
	"testing"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// alter changes the state without a command, to reach a limit quickly.
func (m *machine) alter(change func(*root)) {
	next := *m.c.state.Load()

	err := next.inBulk(func() error {
		change(&next)

		return nil
	})
	if err != nil {
		m.t.Fatal(err)
	}

	m.c.state.Store(&next)
}

// pad adds placeholders to a table until it has size entries.
func pad[V any](t *tree[V], size int) {
	placeholder := new(V)
	for key := uint64(math.MaxUint64); t.Len() < size; key-- {
		*t = t.Put(key, placeholder)
	}
}

func (m *machine) exceeds(want Quota, b Body) {
	m.t.Helper()

	if r := m.do(b); r.Outcome != coupon.CapacityExceeded || r.Exceeded.Quota != want {
		m.t.Fatalf("%T: %v of %q, want capacity of %q", b, r.Outcome, r.Exceeded.Quota, want)
	}
}

// newPromotionShop has promotion 1 with tier 1 and rule 1, in format 6.
func newPromotionShop(t *testing.T) *machine {
	t.Parallel()

	m := newShop(t)
	m.version = Format6
	m.ok(newPromotion("first", m.now+1000))
	m.ok(newTier(1, false, 0))
	m.ok(emptyRule())
	m.ok(&AssignRule{Project: 1, Campaign: 1, Rule: 1})

	return m
}

func TestEndingFreesRoomAndExtendingNeedsIt(t *testing.T) {
	for quota, test := range map[Quota]struct {
		fill func(*root)
		add  Body
	}{
		QuotaCampaigns: {func(r *root) { pad(&r.liveCampaigns, CampaignsMax) }, newCampaign("new")},
		QuotaLiveTiers: {func(r *root) { r.liveTierCount = tally(r.liveTierCount, 1, LiveTiersMax-1) }, newTier(2, false, 0)},
		QuotaRules:     {func(r *root) { pad(&r.rules, RulesMax) }, emptyRule()},
		QuotaDocuments: {func(r *root) { pad(&r.documents, DocumentsMax) }, emptyDocument(DocumentSegment)},
		QuotaBytes:     {func(r *root) { r.bytes = StateBytesMax }, newCampaign("new")},
	} {
		t.Run(string(quota), func(t *testing.T) {
			m := newPromotionShop(t)
			m.ok(newPromotion("second", 0))
			m.alter(test.fill)

			m.now += 999
			m.exceeds(quota, test.add)
			m.ok(emptyDocument(DocumentProduct))

			m.now++
			m.ok(test.add)
			m.exceeds(quota, &UpdateCampaign{Project: 1, Campaign: 1, End: Clear[int64]()})

			m.ok(&SetCampaignEnabled{Project: 1, Campaign: 1})
			m.ok(&UpdateCampaign{Project: 1, Campaign: 1, End: Clear[int64](), Archived: Set(true)})
			m.exceeds(quota, &SetCampaignEnabled{Project: 1, Campaign: 1, Enabled: true})
		})
	}
}

func TestOlderFormatsKeepTheirLimits(t *testing.T) {
	m := newPromotionShop(t)
	m.ok(newKey("revoked"))
	m.ok(&RevokeKey{Project: 1, Key: 1})
	m.now += 1000

	m.alter(func(r *root) {
		pad(&r.campaigns, CampaignsMax)
		pad(&r.documents, DocumentsMax)
		pad(&r.rules, RulesMax)
		pad(&r.keys, KeysMax)
	})

	commands := map[Quota]Body{
		QuotaCampaigns: newCampaign("new"), QuotaDocuments: emptyDocument(DocumentStaffSession),
		QuotaRules: emptyRule(), QuotaKeys: newKey("new"),
	}

	m.version = Format6 - 1
	for quota, b := range commands {
		m.exceeds(quota, b)
	}

	m.version = Format6
	for _, b := range commands {
		m.ok(b)
	}

	m.exceeds(QuotaKeys, newKey("one more"))

	if created, _ := m.c.View().CampaignByRef(1, "new"); created.Ordinal != CampaignsMax+1 {
		t.Errorf("ordinal = %d, want %d", created.Ordinal, CampaignsMax+1)
	}
}

func TestProductsHaveTheirOwnQuotas(t *testing.T) {
	m := newPromotionShop(t)

	m.alter(func(r *root) { r.usage.products = ProductsMax - 1 })
	last := m.ok(emptyDocument(DocumentProduct))
	m.exceeds(QuotaProducts, emptyDocument(DocumentSKU))

	m.ok(&DeleteDocument{Project: 1, Kind: DocumentProduct, Document: last.Ordinal})
	m.alter(func(r *root) { r.bytes, r.usage.productBytes = r.bytes+ProductBytesMax, ProductBytesMax })
	m.exceeds(QuotaProductBytes, emptyDocument(DocumentSKU))

	m.ok(newCampaign("new"))
}

func TestFullHistoryStopsOnlyNewCampaigns(t *testing.T) {
	m := newPromotionShop(t)
	m.alter(func(r *root) { r.bytes, r.usage.historyBytes = r.bytes+historyBytesMax, historyBytesMax })

	m.ok(&UpdateCampaign{Project: 1, Campaign: 1, End: Set(m.now)})
	m.exceeds(QuotaHistoryBytes, newCampaign("new"))
	m.exceeds(QuotaHistoryBytes, newTier(1, false, 0))
	m.ok(&DeleteCampaign{Project: 1, Campaign: 1})
}

func TestAdministrationHasReservedRoom(t *testing.T) {
	m := newPromotionShop(t)

	for i := range JobsActiveMax {
		m.ok(&PutJob{Project: 1, NewJob: newJob(fmt.Sprint("JOB", i))})
	}

	m.exceeds(QuotaActiveJobs, &PutJob{Project: 1, NewJob: newJob("IMPORT")})

	m.alter(func(r *root) {
		r.bytes = StateBytesMax
		pad(&r.documents, DocumentsMax)
	})

	m.exceeds(QuotaDocuments, emptyDocument(DocumentSegment))

	for _, kind := range []DocumentKind{DocumentStaff, DocumentStaffSession, DocumentNode, DocumentBackup} {
		m.ok(emptyDocument(kind))
	}

	disable := newTier(0, true, m.now+1000) // which makes it longer
	disable.Document, disable.Basis = 1, m.c.View().Document(1).Version

	m.ok(disable)
	m.ok(newKey("operator"))
	m.ok(&DeleteCampaign{Project: 1, Campaign: 1, Job: new(newJob("DELETE"))})

	m.alter(func(r *root) { pad(&r.documents, DocumentsMax+DocumentsMax/reserveShare) })
	m.exceeds(QuotaDocuments, emptyDocument(DocumentStaffSession))
}
