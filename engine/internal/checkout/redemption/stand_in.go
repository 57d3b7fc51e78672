package redemption

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/wire"
)

func (svc *Service) needsStandIn(c *core.Call, req *wire.RedeemRequest) bool {
	return svc.customers.NeedsStandIn(c, orderNumber(req))
}

func orderNumber(req *wire.RedeemRequest) string {
	if req.Order == nil {
		return ""
	}

	return req.Order.SourceID
}

// identifyCustomer resolves the request's customer. Only a redemption gets a stand-in, since nothing else
// would erase it.
func (ld *loader) identifyCustomer() (customers.CustomerRef, error) {
	if ld.quote || ld.readOnly || ld.replaces != nil {
		return ld.Service.customers.IdentifyCustomer(ld.Call, ld.Project, ld.req.Customer)
	}

	if ld.paidQuote.hasCustomer() {
		return ld.identifyQuotedCustomer()
	}

	return ld.Service.customers.IdentifyBuyer(ld.Call, ld.Project, ld.req.Customer, orderNumber(ld.req))
}
