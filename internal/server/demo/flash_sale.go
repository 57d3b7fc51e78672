package demo

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// Visitor is the source ID of the customer whose portal the demo links to.
	Visitor = "C-1001"

	// saleCode is the flash sale's code. Its metadata, saleMarker, identifies a seeded project.
	saleCode   = "FLASH25"
	saleMarker = `{"scrip_demo":true}`

	// Twice as many shoppers as there are uses arrive at 25 per second.
	saleUses     = 200
	saleShoppers = 2 * saleUses
	saleInterval = 40 * time.Millisecond
)

// FlashSale redeems the sample shop's flash sale code on request, one sale at a time. It is safe for
// concurrent use. Status and Start rely on the read barrier of their routes.
type FlashSale struct {
	engine        *engine.Engine
	log           *slog.Logger
	hasMailServer func() bool
	interval      time.Duration

	ctx     context.Context // canceled by Close
	stop    context.CancelFunc
	mu      sync.Mutex // serializes Start and Close
	running atomic.Bool
	work    sync.WaitGroup
}

// NewFlashSale returns an idle FlashSale. Close it before the engine.
func NewFlashSale(e *engine.Engine, hasMailServer func() bool, log *slog.Logger) *FlashSale {
	ctx, stop := context.WithCancel(context.Background())
	return &FlashSale{engine: e, log: log, hasMailServer: hasMailServer, interval: saleInterval, ctx: ctx, stop: stop}
}

// Close stops a sale in progress.
func (s *FlashSale) Close() {
	s.stop()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.work.Wait()
}

// Status reports whether the caller's project is the sample shop, and the state of its sale.
func (s *FlashSale) Status(ctx context.Context, c engine.Call) (*wire.Demo, error) {
	out, system := &wire.Demo{Object: "demo"}, s.engine.Default()
	if c.Caller.Project != system.Caller.Project {
		return out, nil
	}
	code, err := s.engine.Services().Vouchers.Voucher(ctx, system, saleCode)
	if client.IsNotFound(err) || err == nil && string(code.Metadata) != saleMarker {
		return out, nil
	}
	if err != nil {
		return nil, err
	}
	out.Seeded, out.CampaignID, out.Customer, out.Running = true, string(code.CampaignID), Visitor, s.running.Load()
	out.DisabledBy, err = s.integration(ctx)
	return out, err
}

// integration names a configured destination that could receive the fake orders, if any.
func (s *FlashSale) integration(ctx context.Context) (string, error) {
	sinks, err := s.engine.Services().Events.Sinks(ctx, s.engine.Default())
	if err != nil {
		return "", err
	}
	webhooks, err := s.engine.Services().Events.Webhooks(ctx, s.engine.Default())
	switch {
	case err != nil:
		return "", err
	case sinks.Total > 0:
		return "sink", nil
	case webhooks.Total > 0:
		return "webhook", nil
	case s.hasMailServer():
		return "mail_server", nil
	}
	return "", nil
}

// Start restocks the campaign and begins a sale in the background, unless one is in progress.
func (s *FlashSale) Start(ctx context.Context, c engine.Call) (*wire.Demo, error) {
	if c.Caller.Staff != staff.Owner {
		return nil, new(wire.NewError(wire.KeyForbidden, "Only an owner can run the sample sale"))
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	status, err := s.Status(ctx, c)
	switch {
	case err != nil:
		return nil, err
	case !status.Seeded:
		return nil, new(wire.NewError(wire.KeyNotFound, "The sample sale requires scrip serve --demo"))
	case status.DisabledBy != "":
		return nil, new(wire.NewError(wire.KeyForbidden, "The sample sale is disabled because a sink, webhook or mail server is configured"))
	case status.Running:
		return status, nil
	}
	if err := s.restock(ctx, c, status.CampaignID); err != nil {
		return nil, err
	}
	status.Running = true
	s.running.Store(true)
	s.work.Go(func() {
		defer s.running.Store(false)
		if err := s.sell(s.ctx); err != nil && s.ctx.Err() == nil {
			s.log.Warn("the sample sale stopped early", "error", err)
		}
	})
	return status, nil
}

// restock raises the campaign's usage limit to leave saleUses. It acts as the caller, so approvals
// and the audit log apply.
func (s *FlashSale) restock(ctx context.Context, c engine.Call, id string) error {
	c.Key = ""
	campaign, err := s.engine.Services().Campaigns.Campaign(ctx, c, id)
	if err != nil {
		return err
	}
	code, err := s.engine.Services().Vouchers.Voucher(ctx, c, saleCode)
	if err != nil {
		return err
	}
	wanted := code.Redemption.RedeemedQuantity + saleUses
	for i, l := range campaign.Limits {
		if l.Scope == wire.ScopePerCampaign && l.Redemptions.Set && l.Redemptions.Value < wanted {
			limits := slices.Clone(campaign.Limits)
			limits[i].Redemptions = wire.Some(wanted)
			_, err := s.engine.Services().Campaigns.UpdateCampaign(ctx, c, id, &wire.CampaignUpdate{Limits: wire.Some(limits)})
			return err
		}
	}
	return nil
}

// sell sends anonymous checkouts. It stops as soon as an integration is configured.
func (s *FlashSale) sell(ctx context.Context) error {
	ticker := time.NewTicker(s.interval)
	defer ticker.Stop()
	for i := range int64(saleShoppers) {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}

		var destination string
		err := s.engine.Services().Request(ctx, new(s.engine.Default()), func(ctx context.Context) (err error) {
			destination, err = s.integration(ctx)
			return err
		})
		if err != nil || destination != "" {
			return err
		}

		order := &wire.Order{Amount: wire.Some(2000 + i%9*500)}
		if err := s.engine.Redeem(ctx, s.engine.Default(), client.ForCode(saleCode, "", order), new(wire.RedeemResponse)); err != nil && !isDeclined(err) {
			return err
		}
	}
	return nil
}

// createFlashSale creates the sale's campaign and code.
func createFlashSale(ctx context.Context, e *engine.Engine) error {
	var campaign wire.CampaignCreate
	body := fmt.Appendf(nil, `{"name": "flash-sale", "display_name": "Flash sale", "display_names": {"de": "Blitzaktion"}, "category": "seasonal",
		"limits": [{"scope": "per_campaign", "redemptions": %d}],
		"voucher": {"type": "DISCOUNT_VOUCHER", "discount": {"type": "PERCENT", "percent_off": 25}, "redemption": {"quantity": null}}}`, saleUses)
	if err := wire.Decode(body, &campaign); err != nil {
		return err
	}
	if _, err := e.Services().Campaigns.CreateCampaign(ctx, e.Default(), &campaign); err != nil {
		return err
	}
	_, err := e.Services().Vouchers.AddVoucher(ctx, e.Default(), campaign.Name, saleCode, &wire.VoucherCreate{Metadata: wire.Raw(saleMarker)})
	return err
}
