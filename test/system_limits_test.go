//go:build system

package test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

func TestSystemLimitAlertFiresAtFourFifths(t *testing.T) {
	t.Parallel()

	const tiersEach = 20

	disk := smallDisk(t, 320<<20) // in memory, since each tier takes several syncs
	s := newShift(t)

	s.run(fmt.Sprintf("scrip serve --data %s/data --disk-low 16MiB --http-addr %s --ops-addr %s &\n",
		disk, s.port("127.0.0.1:8101"), s.port("127.0.0.1:9101")))
	eventually(t, "the server to be ready", func() bool { return s.get(s.ops("n1")+"/readyz", nil) })
	s.watch("n1")

	const promotion = `{"name":"Sale","campaign_type":"PROMOTION",
		"promotion":{"tiers":[{"name":"Tier","action":{"discount":{"type":"PERCENT","percent_off":10}}}]}}`

	var req wire.CampaignCreate
	if err := wire.Decode([]byte(promotion), &req); err != nil {
		t.Fatal(err)
	}

	req.Promotion.Tiers = slices.Repeat(req.Promotion.Tiers, tiersEach)
	api := s.client("n1")

	for i := range catalog.LiveTiersMax * 4 / 5 / tiersEach {
		req.Name = fmt.Sprint("Sale ", i)
		if _, err := api.CreateCampaign(t.Context(), &req); err != nil {
			t.Fatal(err)
		}
	}

	s.fires("ScripLimitNear")
}
