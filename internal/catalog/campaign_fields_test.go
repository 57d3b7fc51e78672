package catalog

import (
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog/campaignfield"
	"github.com/scrip-engine/scrip/wire"
)

func campaignPaths(typ reflect.Type, prefix string) (paths []string) {
	for _, field := range reflect.VisibleFields(typ) {
		switch {
		case field.Anonymous:
		case field.Type.Kind() == reflect.Struct:
			paths = append(paths, campaignPaths(field.Type, prefix+field.Name+".")...)
		default:
			paths = append(paths, prefix+field.Name)
		}
	}

	return paths
}

func TestEveryCampaignFieldHasAPolicy(t *testing.T) {
	unlisted := campaignPaths(reflect.TypeFor[Campaign](), "")

	for field := range campaignfield.All() {
		i := slices.Index(unlisted, field.Path)
		if i < 0 {
			t.Fatalf("%s is listed twice, or is not a field of Campaign", field.Path)
		}
		unlisted = slices.Delete(unlisted, i, i+1)
	}

	if len(unlisted) > 0 {
		t.Errorf("add %v to internal/catalog/campaignfield/table.go", unlisted)
	}
}

func TestCampaignFieldPoliciesAreConsistent(t *testing.T) {
	labels, err := os.ReadFile("../../web/src/text/approvals.ts")
	if err != nil {
		t.Fatal(err)
	}

	for field := range campaignfield.All() {
		prices := field.Affects&(campaignfield.Pricing|campaignfield.PricingIfSet) != 0
		_, copiedExists := reflect.TypeFor[wire.CampaignCreate]().FieldByName(field.Copied)

		switch {
		case field.Generous == 0:
			t.Errorf("%s: state when a change is more generous", field.Path)
		case prices && field.Generous == campaignfield.Never:
			t.Errorf("%s affects prices, so some change must need approval", field.Path)
		case field.Generous != campaignfield.Never && field.Shown == "":
			t.Errorf("%s can need approval, so the approver must see it", field.Path)
		case field.Shown != "" && strings.Count(string(labels), " "+field.Shown+": '") < 2:
			t.Errorf("%s lacks an English or German label on the approvals page", field.Shown)
		case field.Copied != "" && !copiedExists:
			t.Errorf("%s: wire.CampaignCreate has no field %s", field.Path, field.Copied)
		}
	}
}

// Replicas and stored backtests depend on these lists. Only a new field may extend the first.
func TestReleasedCampaignFieldsKeepTheirEffects(t *testing.T) {
	paths := func(effect campaignfield.Effects) (all []string) {
		for _, field := range campaignfield.Affecting(effect) {
			all = append(all, field.Path)
		}
		return all
	}

	want := slices.Concat(campaignPaths(reflect.TypeFor[VoucherSpec](), "Voucher."), campaignPaths(reflect.TypeFor[Publishing](), ""),
		strings.Fields("Start End Limits Schedule TimeZone SessionSeconds PublicCodes AskPIN Exclusive InStore Branches Automatic JoinBy Sale OneCodePerOrder"))
	got := paths(campaignfield.Redemptions)
	slices.Sort(want)
	slices.Sort(got)
	if !slices.Equal(got, want) {
		t.Errorf("fields that affect redemptions = %v, want %v", got, want)
	}

	want = strings.Fields("Voucher.Discount Voucher.Quantity Voucher.PerCustomer Schedule TimeZone Exclusive Category Limits Rules")
	if got := paths(campaignfield.Pricing); !slices.Equal(got, want) {
		t.Errorf("fields in every backtest digest = %v, want %v", got, want)
	}
}

func TestCampaignFieldsLoosenInOneDirection(t *testing.T) {
	loosened := func(before, after *Campaign) (paths string) {
		for field := range campaignfield.All() {
			if field.Loosened(before, after) {
				paths += field.Path
			}
		}
		return paths
	}

	for _, c := range []struct {
		path         string
		tight, loose Campaign
	}{
		{"Start", Campaign{Start: 5}, Campaign{}},
		{"End", Campaign{End: 5}, Campaign{End: 6}},
		{"JoinBy", Campaign{JoinBy: 5}, Campaign{}},
		{"Exclusive", Campaign{Exclusive: true}, Campaign{}},
		{"Automatic", Campaign{}, Campaign{Automatic: true}},
		{"Branches", Campaign{Branches: []string{"a"}}, Campaign{Branches: []string{"b", "a"}}},
		{"Branches", Campaign{Branches: []string{"a"}}, Campaign{}},
		{"Voucher.Quantity", Campaign{Voucher: VoucherSpec{Quantity: 9}}, Campaign{Voucher: VoucherSpec{Quantity: Unlimited}}},
		{"Voucher.GiftAmount", Campaign{}, Campaign{Voucher: VoucherSpec{GiftAmount: 1}}},
		{"", Campaign{Name: "a"}, Campaign{Name: "b", Schedule: []byte{}}},
	} {
		if got := loosened(&c.tight, &c.loose); got != c.path {
			t.Errorf("loosened = %q, want %q", got, c.path)
		}
		if got := loosened(&c.loose, &c.tight); got != "" {
			t.Errorf("tightening %s loosened %s", c.path, got)
		}
	}
}
