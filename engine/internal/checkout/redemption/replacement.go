package redemption

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/orders/orderstate"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// Replacement is a checkout that takes the place of an order's redemptions. Package orderchange composes
// it.
type Replacement struct {
	pricing.Change

	Order *orderstate.ShopOrder
	Group *core.ShardGroup
	Key   ChangeKey

	Status orderstate.RequestStatus // for the change's record

	TierIDs      []string // of the order's automatic promotions and their alternatives
	WasAutomatic bool     // the order had automatic promotions or an empty selection
	KeepsSale    bool     // without codes, the change is an empty selection even if WasAutomatic is not set
	IsDry        bool

	// Settle completes a result that is repriced as sold.
	Settle func(context.Context, *pricing.Result) error

	record ChangeRecord
}

// ChangeKey is an idempotency key that is anchored to an order instead of its codes.
type ChangeKey struct {
	id     core.Identity
	anchor anchor
}

// NewChangeKey anchors a key to the name of an order, on the shard of its redemptions.
func (svc *Service) NewChangeKey(p *catalog.Project, g *core.ShardGroup, order []byte, id core.Identity) (ChangeKey, error) {
	a := svc.anchorIn(g, svc.core.Secret.Hash(p.ID, coupon.DomainOrder, order), id.Key)

	return ChangeKey{id: id, anchor: a}, a.err
}

// Receipt returns where the shard stores the change's receipt.
func (k *ChangeKey) Receipt() shard.KeyRef { return k.anchor.keyRef(k.id.Key) }

// changeCheckout redeems the codes of a changed order in place of its current redemptions.
type changeCheckout struct{ *checkout }

// Repricing is a changed order with its new price.
type Repricing struct{ checkout changeCheckout }

// Reprice prices a changed order. A decline is an error. The caller must release the result.
func (svc *Service) Reprice(ctx context.Context, c *core.Call, req *wire.RedeemRequest, rep *Replacement) (*Repricing, error) {
	ch := changeCheckout{svc.newCheckout(c, req)}
	ch.replaces, ch.id, ch.readOnly = rep, rep.Key.id, rep.IsDry
	ch.Confirmed, ch.priorOrder.cached = true, true // by the caller

	err := ch.begin()
	if err == nil {
		err = ch.evaluateOrder(ctx)
	}

	if err != nil {
		ch.Release()
		return nil, err
	}

	return &Repricing{ch}, nil
}

// Result is valid until r is released.
func (r *Repricing) Result() *pricing.Result { return r.checkout.result }

// Release invalidates r.
func (r *Repricing) Release() { r.checkout.Release() }

func (ch changeCheckout) begin() (err error) {
	ch.UseView(ch.Service.core.Catalog.View())
	if err := ch.checkOfflineSale(); err != nil {
		return err
	}
	if ch.replaces.ItemOffers, err = ch.replaces.Order.QuotedItemOffers(); err != nil {
		return domain.HistoryError(ch.Call, err)
	}
	if err := ch.enableAutomatic(); err != nil {
		return err
	}
	if err := ch.resolveCodes(); err != nil {
		return err
	}
	ch.Group = ch.replaces.Group
	if err := ch.resolveCustomer(); err != nil {
		return err
	}
	ch.encodeOrder()
	ch.prepareQueries()
	return nil
}

// evaluateOrder prices the changed order. A decline is returned as an error.
func (ch changeCheckout) evaluateOrder(ctx context.Context) error {
	if ch.replaces.IgnoresLimits {
		reply, _, err := ch.decide(ctx, termsCheckout{ch})
		return ch.declineError(&reply, err)
	}

	if err := errors.Join(ch.checkSchemas(), ch.admitLines(!ch.req.Dry), ch.checkStoredSize()); err != nil {
		return err
	}
	if len(ch.Codes) == 0 && !ch.automatic.enabled {
		ch.Now = max(ch.Service.core.Clock.UnixMilli(), ch.Group.State.Now())
		ch.setResult(ch.unpriced())
		if outcome := ch.result.Cart.Start(); outcome != coupon.OK {
			return core.Declined(ch.Call, outcome, "")
		}
		if ch.replaces.KeepsSale {
			ch.result.SaleTerms = ch.replaces.Terms.WithoutOffers().Append(nil, ch.result.Cart.Completed.Items)
		}
		return nil
	}
	reply, _, err := ch.decide(ctx, ch)
	return ch.declineError(&reply, err)
}

// Attempt loads and evaluates the codes once, without the order's current usage.
func (ch changeCheckout) Attempt(ctx context.Context) (Action, error) {
	if err := ch.load(ctx); err != nil {
		return 0, err
	}
	if err := ch.checkLoaded(ctx); err != nil {
		return 0, err
	}
	if err := reloadIf(ch.checkPINs(ctx)); err != nil {
		return 0, err
	}
	ch.excludeReplacedUsage()
	if err := ch.evaluateInput(ctx); err != nil {
		return 0, err
	}
	return ch.conclude(ctx)
}

// enableAutomatic prices the change with automatic promotions if it asks for them, or if the order was
// priced that way. An offline change names its promotions instead.
func (ch changeCheckout) enableAutomatic() error {
	options := &ch.req.Options
	isRequested := options.AutomaticPromotions

	options.AutomaticPromotions = isRequested || ch.replaces.WasAutomatic
	if !options.AutomaticPromotions || ch.req.Sold {
		return nil
	}

	ch.automatic = automaticMode{enabled: true, selects: isRequested}

	return nil
}

// termsCheckout is a change that is only evaluated. Its result depends on no current state.
type termsCheckout struct{ changeCheckout }

// Attempt loads and evaluates the codes once.
func (ch termsCheckout) Attempt(ctx context.Context) (Action, error) {
	if err := ch.load(ctx); err != nil {
		return 0, err
	}

	ch.excludeReplacedUsage()
	ch.priceAgain()

	if outcome := ch.result.Cart.Outcome; outcome != coupon.OK {
		return 0, core.Declined(ch.Call, outcome, "")
	}

	return actionReport, nil
}
