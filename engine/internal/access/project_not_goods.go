package access

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/campaigns"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// patchNotGoods adds the lines that are not merchandise to body. Unchanged values are omitted, since
// clients echo them.
func patchNotGoods(c *core.Call, p *catalog.Project, req *wire.ProjectUpdate, body *catalog.UpdateProject) error {
	shipping, fees := p.Shipping, p.Fees
	w := &req.NotGoods.Value
	if req.NotGoods.Null || w.Shipping.Set {
		shipping = w.Shipping.Value
	}
	if req.NotGoods.Null || w.Fees.Set {
		fees = w.Fees.Value
	}
	if !slices.Equal(shipping, p.Shipping) {
		body.Shipping = catalog.Set(shipping)
	}
	if !slices.Equal(fees, p.Fees) {
		body.Fees = catalog.Set(fees)
	}
	if err := (&campaigns.NameList{Field: "not_goods.shipping", Names: shipping, Max: catalog.NotGoodsMax}).Check(c); err != nil {
		return err
	}
	return (&campaigns.NameList{Field: "not_goods.fees", Names: fees, Max: catalog.NotGoodsMax, Others: shipping, As: "shipping"}).Check(c)
}

func orEmpty(names []string) []string {
	if names == nil {
		return []string{}
	}
	return names
}
