package lists

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
)

func applyCommand(t *testing.T, c *catalog.Catalog, body catalog.Body) {
	t.Helper()

	command, err := catalog.Encode(catalog.Header{NotAfter: math.MaxInt64}, body)
	if err != nil {
		t.Fatal(err)
	}

	if err := c.Apply(c.View().Index()+1, c.View().Time()+1, 1, [][]byte{command}, nil); err != nil {
		t.Fatal(err)
	}
}

func TestOutlinesFollowViewsInBothDirections(t *testing.T) {
	t.Parallel()

	const seed = 71

	rng, c := rand.New(rand.NewPCG(seed, 0)), catalog.New()
	applyCommand(t, c, &catalog.Init{ID: "test", Secret: catalog.Secret{1}, Slots: coupon.Slots, Shards: 1, Currency: "USD"})

	for _, name := range []string{"own", "other"} {
		applyCommand(t, c, &catalog.CreateProject{Name: name, Currency: "USD", CodeVersion: 1, IdempotencySource: "header"})
	}

	var views []catalog.View

	for created := range uint32(3 * outlinesPerPage) {
		applyCommand(t, c, &catalog.CreateCampaign{
			Project: 1 + rng.Uint32N(2), Name: fmt.Sprint(created), CampaignType: "PROMOTION", Type: "STATIC",
			Voucher: catalog.VoucherSpec{Type: "DISCOUNT_VOUCHER", Quantity: 1},
		})
		applyCommand(t, c, &catalog.UpdateCampaign{Project: 1, Campaign: 1 + rng.Uint32N(created+1), End: catalog.Set(rng.Int64())})
		applyCommand(t, c, &catalog.DeleteCampaign{Project: 1, Campaign: 1 + rng.Uint32N(created+1)})

		views = append(views, c.View())
	}

	outlines := &Outlines{project: 1}

	for range 100 {
		v := views[rng.IntN(len(views))]
		outlines = outlines.UpdatedTo(v)

		got := slices.Collect(outlines.NewestFirst())
		slices.Reverse(got)

		describes := func(o *Outline, m *catalog.Campaign) bool { return *o == OutlineOf(m) }
		if !slices.EqualFunc(got, slices.Collect(v.Campaigns(1)), describes) {
			t.Fatalf("seed %d: the outlines differ from the campaigns at entry %d", seed, v.Index())
		}
	}
}
