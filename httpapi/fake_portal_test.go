package httpapi

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// The fake engine's methods for the page of customers. The token ann is that of a customer.

func (f *fake) SendsMail() bool { return true }

func (f *fake) PublicOrigins() []string { return []string{goodOrigin} }

func (f *fake) PortalCaller(token []byte) (engine.Caller, bool) {
	return engine.Caller{Project: 1, Role: engine.RoleCustomer}, string(token) == "ann"
}

func (f *fake) EnterPortal(_ context.Context, c engine.Call, _ engine.Shopper, req *wire.PortalEnter) (string, *wire.PortalSession, error) {
	return "ann", &wire.PortalSession{ExpiresAt: 4102444800000}, f.saw(c, "EnterPortal", req.Token)
}

func (f *fake) CustomerDevice(email string) string { return "device of " + email }

func (f *fake) SendPortalCode(_ context.Context, c engine.Call, _ engine.Shopper, req *wire.PortalCodeSend) (*wire.PortalTicket, error) {
	return new(wire.PortalTicket), f.saw(c, "SendPortalCode", req.Email)
}

func (f *fake) PortalSession(_ context.Context, c engine.Call, _ engine.Shopper) (*wire.PortalSession, error) {
	return new(wire.PortalSession), f.saw(c, "PortalSession")
}

func (f *fake) LeavePortal(_ context.Context, c engine.Call, _ engine.Shopper, everywhere bool) error {
	return f.saw(c, "LeavePortal", everywhere)
}

func (f *fake) Wallet(_ context.Context, c engine.Call, _ engine.Shopper) (*wire.Wallet, error) {
	return new(wire.Wallet), f.saw(c, "Wallet")
}

func (f *fake) AddCard(_ context.Context, c engine.Call, _ engine.Shopper, req *wire.PortalCardAdd) (*wire.IDRef, error) {
	return new(wire.IDRef), f.saw(c, "AddCard", req.Code)
}

func (f *fake) Claim(_ context.Context, c engine.Call, _ engine.Shopper, req *wire.PortalClaim) (*wire.Publication, error) {
	return new(wire.Publication), f.saw(c, "Claim", req.CampaignID)
}

func (f *fake) PortalHistory(_ context.Context, c engine.Call, _ engine.Shopper, id string, p engine.Page) (*wire.List[wire.Transaction], error) {
	return &wire.List[wire.Transaction]{DataRef: wire.ListData}, f.saw(c, "PortalHistory", id, p.Limit)
}

func (f *fake) PortalRedemptions(_ context.Context, c engine.Call, _ engine.Shopper, p engine.Page) (*wire.List[wire.RedemptionEntry], error) {
	return &wire.List[wire.RedemptionEntry]{DataRef: wire.ListRedemptions}, f.saw(c, "PortalRedemptions", p.Limit)
}

func (f *fake) PortalProfile(_ context.Context, c engine.Call, _ engine.Shopper) (*wire.CustomerAnswer, error) {
	return new(wire.CustomerAnswer), f.saw(c, "PortalProfile")
}

func (f *fake) PortalExport(_ context.Context, c engine.Call, _ engine.Shopper) (*wire.PortalExport, error) {
	return new(wire.PortalExport), f.saw(c, "PortalExport")
}

func (f *fake) PortalConsents(_ context.Context, c engine.Call, _ engine.Shopper, input map[string]bool) error {
	return f.saw(c, "PortalConsents", fmt.Sprint(input))
}

func (f *fake) DeletePortalCustomer(_ context.Context, c engine.Call, _ engine.Shopper) error {
	return f.saw(c, "DeletePortalCustomer")
}
