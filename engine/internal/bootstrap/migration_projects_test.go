package bootstrap_test

import (
	"encoding/json"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/catalog"
)

// oldSettings are commands that v1.7.0 accepted, by the setting that their audit record names.
var oldSettings = map[string]catalog.UpdateProject{
	"compatibility: v1.1.0":                      {Compatibility: catalog.Set("v1.1.0")},
	"cancel_rolls_back: false":                   {CancelRollsBack: catalog.Set(false)},
	"defaults: scrip":                            {Defaults: catalog.Clear[string]()},
	"defaults: voucherify":                       {Defaults: catalog.Set("voucherify")},
	"repricing: fresh":                           {Repricing: catalog.Clear[string]()},
	"evaluation: 1":                              {Evaluation: catalog.Clear[uint8]()},
	"evaluation: 2":                              {Evaluation: catalog.Set[uint8](2)},
	oldPricing:                                   {PricingCompatibility: catalog.Set("v1.5.0")},
	oldImports:                                   {ImportCompatibility: catalog.Set("v1.5.0")},
	"sessions_take_over: false":                  {SessionsTakeOver: catalog.Set(false)},
	"questions_stop_imports: false":              {QuestionsStop: catalog.Set(false)},
	"stacking_rules.gift_cards: REQUESTED_ORDER": {Stacking: catalog.StackingPatch{GiftCards: catalog.Clear[string]()}},
}

// upgradeNotes returns the settings that the audit log lists, oldest first.
func upgradeNotes(w *bootstraptest.World) (settings []string) {
	w.Helper()

	records, _ := w.Core.Catalog.View().JournalAfter(0, 1000)
	for _, r := range records {
		if !strings.HasSuffix(r.Kind, ".upgraded") {
			continue
		}

		texts := map[string]string{}

		for _, c := range r.Changes {
			var text string
			w.OK(json.Unmarshal(c.After, &text))
			texts[c.Field] = text
		}

		// A text that is too long is replaced by its length.
		if !strings.HasSuffix(texts["consequence"], ".") || !strings.HasSuffix(texts["action"], ".") {
			w.Errorf("incomplete note: %q", texts)
		}

		settings = append(settings, texts["setting"])
	}

	return settings
}

func wantNotes(w *bootstraptest.World, want ...string) {
	w.Helper()

	if got := upgradeNotes(w); !slices.Equal(got, want) {
		w.Errorf("notes = %q, want %q", got, want)
	}
}

func store(w *bootstraptest.World, update catalog.UpdateProject) {
	w.Helper()

	update.Project = w.Call.Caller.Project
	_, err := w.Core.Change(w.Context(), catalog.Header{NotAfter: w.Core.NotAfter()}, &update)
	w.OK(err)
}

func TestRemovedSettingIsAuditedOnce(t *testing.T) {
	t.Parallel()

	for setting, update := range oldSettings {
		t.Run(setting, func(t *testing.T) {
			w := bootstraptest.New(t, 1, bootstraptest.Older(catalog.Format8))
			store(w, update)

			for range 2 {
				w.UpgradeTo(catalog.NewestVersion)
				wantNotes(w, setting)
				wantFormat(w, catalog.Format9)

				w.Advance(2 * catalog.MintedReceiptMillis * time.Millisecond)
			}
		})
	}
}

func TestClusterWithRemovedSettingUpgradesTogether(t *testing.T) {
	c := newOldCluster(t, catalog.Format8)
	store(c.Lead(0), oldSettings[oldPricing])

	var starting sync.WaitGroup

	var serving atomic.Int32

	upgrade := func(i int) {
		starting.Go(func() {
			c.Nodes[i].UpgradeTo(catalog.NewestVersion)
			serving.Add(1)
		})
	}

	upgrade(1)
	c.awaitReason("node a supports 8")

	upgrade(0)
	c.awaitReason("node c supports 8")
	wantFormat(c.Nodes[2], catalog.Format8)

	if n := serving.Load(); n != 0 {
		t.Errorf("%d nodes serve beside an old one", n)
	}

	upgrade(2)
	starting.Wait()

	for _, w := range c.Nodes {
		wantFormat(w, catalog.Format9)
		wantNotes(w, oldPricing)
	}
}

func TestSourceWithoutIDsIsAudited(t *testing.T) {
	t.Parallel()

	w := bootstraptest.New(t, 1, bootstraptest.Older(catalog.Format8))

	for _, body := range []string{`{"name":"old"}`, `{"name":"new","require_ids":true}`} {
		source := &catalog.PutDocument{Project: w.Call.Caller.Project, Kind: catalog.DocumentSource, Body: json.RawMessage(body)}
		_, err := w.Core.Change(w.Context(), catalog.Header{NotAfter: w.Core.NotAfter()}, source)
		w.OK(err)
	}

	w.UpgradeTo(catalog.NewestVersion)
	wantNotes(w, "require_ids: false")
}

func TestDefaultsChosenAfterTheUpgradeAreNotAudited(t *testing.T) {
	w := bootstraptest.New(t, 1)
	store(w, oldSettings["defaults: voucherify"])

	w.Close()
	w.Open()
	wantNotes(w)
}
