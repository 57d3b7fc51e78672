package redemption

import (
	"context"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orderstate"
)

// A follower may evaluate a request on stale state. The shard checks that the command takes no more
// than is available. It cannot check that the evaluation was right to take less, or the customer's
// profile. Such a result is proposed only after the follower has caught up (P1, docs/adr/0065).

// isVerifiedByCommit reports whether the evaluation can be proposed without confirming its input.
func (ev *Evaluation) isVerifiedByCommit() bool {
	if ev.automatic.enabled || slices.ContainsFunc(ev.sorted, ev.reportsUnverifiedState) {
		return false
	}

	// A single server has applied every acknowledged write.
	if ev.Service.core.IsStandalone() {
		return true
	}

	readsProfile := ev.profile != nil

	return !readsProfile && !slices.ContainsFunc(ev.sorted, ev.readsUnverifiedState)
}

// reportsUnverifiedState reports whether the response shows a decline, withheld units or a balance.
// Like any result that bypasses the log, these must come from a single state.
func (ev *Evaluation) reportsUnverifiedState(p *Part) bool {
	reportsBalance := ev.quote && p.Look.View.IsGift

	return p.check.Refuses || p.units.partial || reportsBalance
}

func (ev *Evaluation) readsUnverifiedState(p *Part) bool {
	return p.skip != "" || p.offersAllPoints() || ev.followsReservation(p)
}

// followsReservation reports whether the session's reservation, or its absence, can affect what a
// redemption takes. A reservation caps payments and units, and selects the period of a limit.
func (ev *Evaluation) followsReservation(p *Part) bool {
	if ev.session.name.IsZero() || ev.session.reserves() {
		return false
	}

	hasPeriod := func(limit *domain.Limit) bool { return limit.Period != "" }

	return p.Look.View.IsGift || p.units.counted || slices.ContainsFunc(p.limits, hasPeriod)
}

// confirmProducts is confirm for the catalog alone, if the evaluation depends on stored products.
// Their changes raise no fence, because an import would then keep invalidating every checkout.
func (co *Checkout) confirmProducts(ctx context.Context) error {
	node := co.Service.core
	if node.IsStandalone() || co.Confirmed || co.productsConfirmed || !co.Evaluation.dependsOnProducts() {
		return nil
	}

	co.productsConfirmed = true
	err := node.AwaitReadIndex(ctx, co.Call, node.CatLog)

	return reloadIf(node.Catalog.View().Index() != co.View.Index(), err)
}

// dependsOnProducts reports whether stored products supply a price, or decide what a line matches.
func (ev *Evaluation) dependsOnProducts() bool {
	order := ev.effectiveOrder()
	needsPrice := order != nil && orderstate.LacksPrice(order.Items)

	if needsPrice || slices.ContainsFunc(ev.chosen, (*Part).readsLines) {
		return ev.readProducts || ev.Service.domain.HasProducts(ev.View, ev.Project.Ordinal)
	}

	return ev.readProducts
}

// readsLines reports whether the code's discount or rules read the order's lines, which resolveLines
// completes with the IDs and metadata of stored products.
func (p *Part) readsLines() bool {
	if p.discount != nil && p.discount.NeedsOrder() {
		return true
	}

	return slices.ContainsFunc(p.Rules, func(rule PartRule) bool { return rule.Rules != nil && rule.Rules.AboutLines() })
}

// saveCustomer creates the request's customer or updates their profile. The shard verifies an update,
// but not the conclusion that none is needed, so that comparison is repeated on confirmed state.
func (co *Checkout) saveCustomer(ctx context.Context) error {
	node, service := co.Service.core, co.Service.customers

	isCurrent := node.IsStandalone() || co.profilesConfirmed || co.Confirmed && len(node.Shards) == 1
	if isCurrent || co.Customer.Requested == nil {
		return service.EnsureCustomer(ctx, co.Call, &co.Customer, co.Group)
	}

	requested := co.Customer

	err := service.EnsureCustomer(ctx, co.Call, &co.Customer, co.Group)
	if err != nil || !co.Customer.IsUnchanged() {
		return err
	}

	if err := node.SyncShards(ctx, co.Call); err != nil {
		return err
	}

	co.Customer, co.profilesConfirmed = requested, true

	return service.EnsureCustomer(ctx, co.Call, &co.Customer, co.Group)
}
