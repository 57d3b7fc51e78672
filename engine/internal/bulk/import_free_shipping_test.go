package bulk

import (
	"fmt"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/jobs"
	"github.com/scrip-engine/scrip/wire"
)

const wooWithShipping = "post_title,discount_type,coupon_amount,free_shipping,usage_limit\n" +
	"BOTH,percent,10,yes,0\nPLAIN,percent,10,no,0\nSHIP,fixed_cart,0,yes,0\nALONE,fixed_cart,8,yes,0\n"

// wantShippedTotal prices a coat of 60.00 with shipping of 5.00.
func (w *world) wantShippedTotal(code string, want int64) {
	w.Helper()

	const cart = `,"options":{"automatic_promotions":true},"order":{"items":[` +
		`{"source_id":"coat","price":6000,"quantity":1},{"product_id":"prod_5h1pp1ng","price":500,"quantity":1}]}`

	if got := w.Validate(code, cart).Order.TotalAmount; got != want {
		w.Errorf("total with %s = %d, want %d", code, got, want)
	}
}

func TestImportKeepsFreeShipping(t *testing.T) {
	for name, file := range map[string]string{
		"WooCommerce": wooWithShipping,
		"PrestaShop": "code,reduction_percent,reduction_amount,free_shipping,id_cart_rule\n" +
			"BOTH,10,0,1,1\nPLAIN,10,0,0,2\nSHIP,0,0,1,3\nALONE,0,8,1,4\n",
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, 1)
			w.hasAll(w.dryWith(file), `"keepable":true`, "--keep-free-shipping", "cannot be carried over")

			hints := wire.ImportHints{KeepFreeShipping: true, Fix: []string{"ALONE:exclusive=yes"}}

			for _, round := range [][2]string{{file, "4 created"}, {strings.Replace(file, "BOTH", "LATER", 1), "1 created"}} {
				if got := w.importedAs("", jobs.FormatCSV, round[0], hints); !strings.HasPrefix(got, round[1]) {
					t.Fatalf("import = %s, want %s", got, round[1])
				}
			}

			for code, want := range map[string]int64{"BOTH": 5400, "LATER": 5400, "PLAIN": 5900, "SHIP": 6000, "ALONE": 5200} {
				w.wantShippedTotal(code, want)
			}

			v := w.Core.Catalog.View()
			if alone, ok := v.CampaignByRef(w.Call.Caller.Project, w.Voucher("ALONE").CampaignID); !ok || !alone.Exclusive {
				t.Errorf("campaign of ALONE = %+v, want an exclusive one", alone)
			}

			if tiers := v.CountDocuments(w.Call.Caller.Project, catalog.DocumentTier); tiers != 2 {
				t.Errorf("tiers = %d, want one for each campaign", tiers)
			}
		})
	}
}

func TestKeepingFreeShippingIsGuarded(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("codes", "", "")
	hints := wire.ImportHints{KeepFreeShipping: true}

	_, _, err := w.ImportFile(w.Context(), w.Call, &ImportRequest{Campaign: "codes", Format: jobs.FormatCSV, ImportHints: hints}, strings.NewReader(wooWithShipping))
	w.Wants(err, wire.KeyInvalidQueryParams)

	approvals := &catalog.UpdateProject{Project: w.Call.Caller.Project, Releases: catalog.Set(catalog.Releases{Campaigns: true})}
	_, err = w.Core.ChangeCatalog(w.Context(), &w.Call, core.OpRule, approvals, approvals)
	w.OK(err)

	w.Call.Caller.Key = 0 // an embedding program, whose import needs no approval
	w.importedAs("", jobs.FormatCSV, wooWithShipping, hints)
	w.wantShippedTotal("BOTH", 5900)

	later := strings.NewReader(strings.Replace(wooWithShipping, "BOTH", "LATER", 1))
	_, report, err := w.ImportFile(w.Context(), w.Call, &ImportRequest{Format: jobs.FormatCSV, ImportHints: hints, DryRun: true}, later)
	w.OK(err)

	if notes := fmt.Sprint(report.Notes); !strings.Contains(notes, "no free shipping until") {
		t.Errorf("notes = %s, want a warning about the draft", notes)
	}
}
