package access

import (
	"cmp"
	"context"

	"github.com/scrip-engine/scrip/engine/internal/checkout/qualification"
	"github.com/scrip-engine/scrip/engine/internal/checkout/redemption"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/pricing"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/encoding/codeimage"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// Wallet lists the customer's codes and claimable offers. Each is evaluated like a redemption, so
// the portal agrees with checkout.
func (p *Service) Wallet(ctx context.Context, c core.Call, s auth.Shopper) (*wire.Wallet, error) {
	call, err := p.admitPortal(ctx, &c, &s)
	if err != nil {
		return nil, err
	}
	r, err := p.qualification.NewQualifier(ctx, call, &wire.RedeemRequest{Customer: &wire.Customer{ID: core.AsShopper(call).ID}}, pricing.Assumptions{AnyOrder: true})
	if err != nil {
		return nil, err
	}
	defer r.Release()
	if err := p.customers.AwaitViews(ctx); err != nil { // include codes just claimed
		return nil, domain.ViewError(&c, err)
	}
	q := p.qualification.Begin(r, qualification.Scenario{Wallet: true, Campaigns: true, IgnoresOrder: true})
	all, err := q.Candidates(new(wire.QualificationOptions))
	if err != nil {
		return nil, err
	}
	out := &wire.Wallet{Offers: []wire.WalletOffer{}, Codes: []wire.WalletCode{}, AsOf: wire.Time(max(q.Now, p.core.Clock.UnixMilli())), Object: "wallet", HasMore: q.Truncated}
	has := map[uint32]bool{}
	for i := range all {
		item := &all[i]
		isCode := item.Object() == wire.ObjectVoucher
		if !isCode && (item.Object() != wire.ObjectCampaign || has[item.Campaign]) {
			continue
		}
		if domain.ReferralProgramOf(r.View.Campaign(item.Campaign)) != nil {
			has[item.Campaign] = true
			if err := p.addReferral(ctx, call, item, out); err != nil {
				return nil, err
			}
			continue
		}
		ev, err := r.Try(ctx, item)
		if err != nil {
			return nil, err
		}
		if !isCode {
			out.Offers = append(out.Offers, p.walletOffer(ev, item, ev.DeclineError()))
			continue
		}
		has[item.Campaign] = item.Campaign != 0
		code, err := p.walletCode(ctx, ev, item)
		if err != nil {
			return nil, err
		}
		if err := p.addRewardTerms(ctx, r, code.Program); err != nil {
			return nil, err
		}
		out.Codes = append(out.Codes, code)
	}
	return out, nil
}

// addRewardTerms adds each reward's terms, for the customer to read before spending points.
func (p *Service) addRewardTerms(ctx context.Context, r qualification.Qualifier, program *wire.WalletProgram) error {
	for i := 0; program != nil && i < len(program.Rewards); i++ {
		out := &program.Rewards[i]
		c, ok := r.View.CampaignByRef(r.Call.Caller.Project, out.CampaignID)
		if !ok {
			continue
		}
		out.StartDate, out.ExpirationDate, out.ActivityDurationAfterPublishing = wire.Time(c.Start), wire.Time(c.End), c.PublishedFor
		// loyalty cards earn regardless of validation rules
		if c.Voucher.Type != wire.VoucherDiscount && c.Voucher.Type != wire.VoucherGift {
			continue
		}
		ev, err := r.TryCampaign(ctx, c)
		if err != nil {
			return err
		}
		out.Voucher, out.Refusal = p.render.CampaignVoucher(c), ev.DeclineForAnyOrder()
		out.Voucher.CodeConfig = nil // would help to guess codes
		out.Terms, out.Times, out.Unmet = ev.TermsForShopper(), ev.TimesForShopper(), ev.UnmetForShopper(out.Refusal)
		out.ExpirationDate = ev.ExpiryForShopper(out.ExpirationDate)
	}
	return nil
}

func (p *Service) walletOffer(ev *qualification.Evaluation, o *qualification.Offer, decline *wire.Error) wire.WalletOffer {
	c := ev.Input.View.Campaign(o.Campaign)
	displayName := domain.DisplayName(ev.Call, c)

	voucher := p.render.CampaignVoucher(c)
	voucher.CodeConfig = nil // the pattern would help to guess other customers' codes

	return wire.WalletOffer{CampaignID: c.ID, Name: cmp.Or(displayName, c.Name), Description: c.Description, Voucher: voucher,
		StartDate: wire.Time(c.Start), ExpirationDate: ev.ExpiryForShopper(wire.Time(c.End)), Refusal: decline, DisplayName: displayName, Terms: ev.TermsForShopper(),
		ActivityDurationAfterPublishing: c.PublishedFor, Times: ev.TimesForShopper(), Unmet: ev.UnmetForShopper(decline)}
}

func (p *Service) walletCode(ctx context.Context, ev *qualification.Evaluation, o *qualification.Offer) (out wire.WalletCode, err error) {
	var l shard.Look
	if err := o.Ref.Lookup(&l); err != nil {
		return out, core.AsWire(ev.Call, err)
	}
	out = wire.WalletCode{Voucher: p.render.Voucher(ev.Input.View, &l.View), Refusal: ev.DeclineForAnyOrder(), Terms: ev.TermsForShopper(), Times: ev.TimesForShopper()}
	out.Unmet, out.UsesLeft, out.ReservedUntil = ev.UnmetForShopper(out.Refusal), ev.UsesLeft(), wire.Time(p.redemption.ReservedUntil(&l.View))
	if c := ev.Input.View.Campaign(o.Campaign); c != nil {
		out.Description, out.DisplayName = c.Description, domain.DisplayName(ev.Call, c)
		out.Voucher.Campaign = cmp.Or(out.DisplayName, c.Name)
		clampToCampaign(out.Voucher, c)
	}
	if l.View.InPoints() {
		out.TimeZone = p.domain.ZoneOfCode(ev.Input.View, &l.View).String()
		var pending []wire.WalletPending
		l.View.EachPending(func(p tables.Pending) {
			pending = append(pending, wire.WalletPending{Points: p.Amount, ComesAt: wire.Time(p.From)})
			out.Pending = &pending
		})
		out.Program, err = p.loyalty.WalletProgram(ctx, ev.Call, &l.View)
	} else { // rules do not expire a loyalty card
		out.Voucher.ExpirationDate = ev.ExpiryForShopper(out.Voucher.ExpirationDate)
		out.ReplacedBy, err = p.replacedBy(ctx, ev.Call, out.Voucher)
	}
	if err != nil {
		return out, err
	}
	text := string(l.View.Code)
	drawn, err := codeimage.QR(text)
	if err != nil {
		return out, core.AsWire(ev.Call, err)
	}
	if out.QR = string(drawn.SVG()); codeimage.HasBarcode(text) {
		if drawn, err = codeimage.Barcode(text); err != nil {
			return out, core.AsWire(ev.Call, err)
		}
		out.Barcode = string(drawn.SVG())
	}
	return out, nil
}

// replacedBy returns the ID of the card that replaced a lost one, or "".
func (p *Service) replacedBy(ctx context.Context, c *core.Call, v *wire.Voucher) (string, error) {
	if v.Gift == nil || v.Active || v.Gift.Balance.Value > 0 {
		return "", nil
	}
	last, err := p.vouchers.Transactions(ctx, *c, v.ID, queries.Page{Limit: 1})
	if err != nil || len(last.Data) == 0 {
		return "", err
	}
	if d := last.Data[0].Details; d.Cause == wire.CauseReplacement && d.Balance.Amount < 0 && d.OtherVoucher != nil {
		return d.OtherVoucher.ID, nil
	}
	return "", nil
}

// clampToCampaign clamps a code's dates to its campaign's. A gift card's expiration overrides that.
func clampToCampaign(v *wire.Voucher, c *catalog.Campaign) {
	if start := wire.Time(c.Start); start != 0 && start > v.StartDate {
		v.StartDate = start
	}
	if end := wire.Time(c.End); end != 0 && end < v.ExpirationDate && v.Gift == nil {
		v.ExpirationDate = end
	}
}

// Claim assigns the customer a code from a claimable campaign. Repeated claims return the same
// code.
func (p *Service) Claim(ctx context.Context, c core.Call, s auth.Shopper, req *wire.PortalClaim) (*wire.Publication, error) {
	if _, err := p.admitPortal(ctx, &c, &s); err != nil {
		return nil, err
	}
	return p.PublicPublish(ctx, c, s, req.CampaignID, new(wire.PublicationCreate))
}

// AddCard assigns a gift card to the customer who enters its code. The shard rejects cards with
// another owner.
func (p *Service) AddCard(ctx context.Context, c core.Call, s auth.Shopper, req *wire.PortalCardAdd) (*wire.IDRef, error) {
	call, err := p.admitPortal(ctx, &c, &s)
	if err != nil {
		return nil, err
	}
	card, err := p.vouchers.CardToAdd(ctx, call, req)
	if err != nil {
		return nil, err
	}
	id := p.domain.VoucherID(card.Slot, card.Ordinal)
	if card.Holder == (coupon.ID{}) {
		_, err = p.publications.Publish(ctx, *call, &wire.PublicationCreate{Customer: &wire.Customer{ID: core.AsShopper(call).ID},
			Voucher: &wire.PublishedVoucher{Code: id}, SourceID: p.vouchers.CardAddSourceID(card)})
	}
	switch {
	case isPublicationDeclined(err) || core.IsKey(err, wire.KeyNotSupported):
		return nil, p.vouchers.DeclineCardAdd(call, req)
	case err != nil:
		return nil, err
	}
	return &wire.IDRef{ID: id}, nil
}

// BuyReward spends points of the customer's card on a reward that issues a code.
func (p *Service) BuyReward(ctx context.Context, c core.Call, s auth.Shopper, req *wire.PortalRewardPurchase) (*wire.Redemption, error) {
	call, err := p.admitPortal(ctx, &c, &s)
	if err != nil {
		return nil, err
	}

	if req.RewardID == "" {
		return nil, core.Field(call, wire.KeyInvalidPayload, "reward_id", "is required")
	}

	card, err := p.ownedVoucher(ctx, call, req.VoucherID)
	if err != nil {
		return nil, err
	}

	reward := wire.RewardUse{ID: req.RewardID, Points: wire.Some(req.Points)}
	purchase := &wire.RedeemRequest{Redeemables: []wire.Redeemable{{Object: wire.ObjectVoucher, ID: card.ID, Reward: reward}}}

	return p.loyalty.RedeemReward(ctx, *call, "", card.ID, purchase)
}

// ownedVoucher returns the customer's code by ID. Other customers' codes are reported as not found.
func (p *Service) ownedVoucher(ctx context.Context, c *core.Call, id string) (*wire.Voucher, error) {
	v, err := p.vouchers.Voucher(ctx, *c, id)
	if err != nil || v.ID != id || v.HolderID == "" {
		return nil, core.Missing(c, "voucher", id)
	}
	holder, ok := p.core.Secret.ParseID(coupon.PrefixCustomer, v.HolderID)
	if !ok || !p.domain.IsSameCustomer(holder, core.AsShopper(c).Customer) {
		return nil, core.Missing(c, "voucher", id)
	}
	return v, nil
}

// PortalHistory lists the transactions of one of the customer's cards.
func (e *Service) PortalHistory(ctx context.Context, c core.Call, s auth.Shopper, id string, p queries.Page) (*wire.List[wire.Transaction], error) {
	call, err := e.admitPortal(ctx, &c, &s)
	if err != nil {
		return nil, err
	}
	if _, err := e.ownedVoucher(ctx, call, id); err != nil {
		return nil, err
	}
	return e.vouchers.Transactions(ctx, *call, id, p)
}

// PortalRedemptions lists the customer's redemptions, newest first.
func (e *Service) PortalRedemptions(ctx context.Context, c core.Call, s auth.Shopper, p queries.Page) (*wire.List[wire.RedemptionEntry], error) {
	call, err := e.admitPortal(ctx, &c, &s)
	if err != nil {
		return nil, err
	}
	if err := e.customers.AwaitViews(ctx); err != nil {
		return nil, domain.ViewError(&c, err)
	}
	return e.reports.Redemptions(ctx, *call, queries.RedemptionQuery{Page: p, Customer: core.AsShopper(call).ID})
}

// PortalProfile returns the signed-in customer's profile.
func (p *Service) PortalProfile(ctx context.Context, c core.Call, s auth.Shopper) (*wire.CustomerAnswer, error) {
	call, err := p.admitPortal(ctx, &c, &s)
	if err != nil {
		return nil, err
	}
	return p.customers.Customer(ctx, *call, core.AsShopper(call).ID)
}

// UpdatePortalProfile changes or clears fields of the signed-in customer's profile. It removes no metadata, which is
// the shop's.
func (p *Service) UpdatePortalProfile(ctx context.Context, c core.Call, s auth.Shopper, req *wire.CustomerUpdate) (*wire.CustomerAnswer, error) {
	call, err := p.authenticatedShopper(&c, &s, redemption.AllowUpdateCustomer)
	if err != nil {
		return nil, err
	}

	stored, err := p.customers.Customer(ctx, *call, core.AsShopper(call).ID)
	if err != nil {
		return nil, err
	}

	identifiers := wire.Customer{ID: req.ID, SourceID: req.SourceID, Email: req.Email.Value, Phone: req.Phone.Value}
	if err := stripIdentifiers(&c, &identifiers, stored); err != nil {
		return nil, err
	}

	update := wire.CustomerUpdate{Name: req.Name, Description: req.Description, Birthdate: req.Birthdate, Birthday: req.Birthday, Address: req.Address}
	if len(req.Metadata.Value) > 0 {
		update.Metadata = wire.Some(wire.Raw(nil).Fill(req.Metadata.Value))
	}

	return p.customers.UpdateCustomer(ctx, *call, stored.ID, &update)
}

// PortalConsents grants or withdraws the signed-in customer's consents.
func (p *Service) PortalConsents(ctx context.Context, c core.Call, s auth.Shopper, input map[string]bool) error {
	call, err := p.admitPortal(ctx, &c, &s)
	if err != nil {
		return err
	}
	return p.customers.UpdateConsents(ctx, *call, core.AsShopper(call).ID, input)
}

// DeletePortalCustomer erases the signed-in customer at their own request.
func (p *Service) DeletePortalCustomer(ctx context.Context, c core.Call, s auth.Shopper) error {
	call, err := p.admitPortal(ctx, &c, &s)
	if err != nil {
		return err
	}
	if err := p.customers.DeleteCustomer(ctx, *call, core.AsShopper(call).ID); err != nil {
		return err
	}
	return p.revokeCustomerTokens(ctx, call, core.CallerState(&c.Caller).Portal)
}
