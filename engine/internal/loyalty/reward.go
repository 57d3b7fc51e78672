package loyalty

import (
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/offers"
	"github.com/scrip-engine/scrip/wire"
)

// Members buy rewards with points. An assignment sets a reward's price in a program.

var (
	rewardKind = core.DocumentKind{Kind: catalog.DocumentReward, Name: "reward", Op: core.OpReward, Invalid: wire.KeyInvalidPayload, Fence: catalog.ProjectFence}
	assignKind = core.DocumentKind{Kind: catalog.DocumentAssignment, Name: "reward assignment", Op: core.OpAssign, Invalid: wire.KeyInvalidPayload, Fence: catalog.CampaignFence}
)

// CreateReward creates a reward.
func (e *Loyalty) CreateReward(ctx context.Context, c core.Call, req *wire.RewardPut) (*wire.Reward, error) {
	if err := e.mayPayWithPoints(ctx, &c, req); err != nil {
		return nil, err
	}
	text, err := e.rewardBody(&c, &offers.RewardContent{}, req)
	if err != nil {
		return nil, err
	}
	d, err := e.core.CreateDocument(ctx, &c, rewardKind, req, &catalog.PutDocument{Body: text})
	if err != nil {
		return nil, err
	}
	return e.offers.RenderReward(e.core.Catalog.View(), d), nil
}

// UpdateReward updates the fields set in req.
func (e *Loyalty) UpdateReward(ctx context.Context, c core.Call, id string, req *wire.RewardPut) (*wire.Reward, error) {
	if err := e.mayPayWithPoints(ctx, &c, req); err != nil {
		return nil, err
	}
	plain := *req // exclude the base version from the idempotency check
	plain.Copied = wire.Copied{}
	var saved *offers.Edit
	d, err := e.core.EditDocument(ctx, &c, rewardKind, id, &plain, func(old *catalog.Document) (string, json.RawMessage, error) {
		var now offers.RewardContent
		if err := offers.ReadContent(old.Body, &now); err != nil {
			return "", nil, core.AsWire(&c, err)
		}
		saved = &offers.Edit{Kind: rewardKind.Name, ID: old.ID, Updated: offers.ChangedAt(old), Was: [...]any{now.Campaign, now.Product, now.SKU, now.Coin}}
		text, err := e.rewardBody(&c, &now, req)
		if err == nil {
			err = e.offers.GuardCopy(&c, saved, &req.Copied, [...]any{now.Campaign, now.Product, now.SKU, now.Coin})
		}
		return "", text, err
	})
	if err != nil {
		return nil, err
	}
	if saved != nil {
		e.offers.RecentEdits.Note(&c, saved, offers.ChangedAt(d))
	}
	return e.offers.RenderReward(e.core.Catalog.View(), d), nil
}

// rewardBody applies req to a reward, then validates and encodes it.
func (e *Loyalty) rewardBody(c *core.Call, r *offers.RewardContent, req *wire.RewardPut) (json.RawMessage, error) {
	if req.Name != "" {
		r.Name = req.Name
	}
	if req.Attributes != nil {
		r.Attributes = *req.Attributes
	}
	r.Metadata = r.Metadata.Patch(req.Metadata)
	if req.Parameters != nil {
		if err := e.placeReward(c, r, req.Parameters); err != nil {
			return nil, err
		}
	}
	switch {
	case r.Name == "":
		return nil, core.Field(c, wire.KeyInvalidPayload, "name", "is required")
	case r.Campaign == "" && r.Product == "" && r.SKU == "" && r.Coin == nil:
		return nil, core.Field(c, wire.KeyInvalidPayload, "parameters", "must specify the reward as campaign, product or coin")
	}
	if err := core.CheckBytes(c, wire.KeyInvalidPayload, "metadata", len(r.Metadata), coupon.MetadataBytesMax); err != nil {
		return nil, err
	}
	text, err := json.Marshal(r)
	return text, offers.OrNil(c, err)
}

// placeReward sets a reward's campaign, product or exchange rate.
func (e *Loyalty) placeReward(c *core.Call, r *offers.RewardContent, q *wire.RewardParameters) error {
	v := e.core.Catalog.View()
	r.Campaign, r.Product, r.SKU, r.Coin = "", "", "", nil
	if paysWithPoints(q) {
		return placeCoin(c, r, q)
	}
	if q.Campaign != nil && q.Product != nil {
		return core.Field(c, wire.KeyInvalidPayload, "parameters.product", "cannot be combined with campaign")
	}
	if q.Campaign != nil {
		given, ok := v.CampaignByRef(c.Caller.Project, q.Campaign.ID)
		switch {
		case !ok:
			return core.MissingRef(c, "campaign", q.Campaign.ID, "parameters.campaign.id")
		case given.Type != wire.CampaignAutoUpdate || len(given.Referral) > 0 || offers.IsPromotion(given):
			return core.Field(c, wire.KeyInvalidPayload, "parameters.campaign.id", "must be a voucher campaign of type AUTO_UPDATE, so that a code is always available")
		}
		r.Campaign = given.ID
	}
	if q.Product != nil {
		found := e.offers.FindGoods(v, c.Caller.Project, q.Product.ID, q.Product.SKUID, "", "")
		if found.Product == nil && found.Sku == nil {
			return core.MissingRef(c, "product", q.Product.ID, "parameters.product.id")
		}
		if found.Product != nil {
			r.Product = found.Product.ID
		}
		if found.Sku != nil {
			r.SKU = found.Sku.ID
		}
	}
	return nil
}

// Reward reads a reward.
func (e *Loyalty) Reward(ctx context.Context, c core.Call, id string) (*wire.Reward, error) {
	d, err := e.core.FindDocument(ctx, &c, rewardKind, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return e.offers.RenderReward(e.core.Catalog.View(), d), nil
}

// Rewards lists rewards.
func (e *Loyalty) Rewards(ctx context.Context, c core.Call, p offers.Page) (*wire.List[wire.Reward], error) {
	return offers.ListDocuments(ctx, e.offers, &c, rewardKind, p, wire.ListData, nil, func(v catalog.View, d *catalog.Document) wire.Reward { return *e.offers.RenderReward(v, d) })
}

// DeleteReward deletes a reward and its assignments. Issued rewards are unaffected.
func (e *Loyalty) DeleteReward(ctx context.Context, c core.Call, id string) error {
	return e.core.DeleteDocument(ctx, &c, rewardKind, id)
}

// AssignReward adds a reward to a program at a price.
func (e *Loyalty) AssignReward(ctx context.Context, c core.Call, program, reward string, req *wire.RewardAssign) (*wire.RewardAssignment, error) {
	of, err := e.offers.FindProgram(ctx, &c, program, core.RoleUser)
	if err != nil {
		return nil, err
	}
	d, err := e.core.FindDocument(ctx, &c, rewardKind, reward, core.RoleUser)
	if err != nil {
		return nil, err
	}
	text, err := e.priceOf(&c, d, req)
	if err != nil {
		return nil, err
	}
	if err := e.followOrders(ctx, &c); err != nil { // the worker issues rewards missed in a crash
		return nil, err
	}
	said := struct {
		Program, Reward string
		*wire.RewardAssign
	}{of.ID, d.ID, req}
	made, err := e.core.CreateDocument(ctx, &c, assignKind, said, &catalog.PutDocument{Key: offers.AssignmentKey(d.ID, of.ID), Parent: d.Ordinal, Campaign: of.Ordinal, Body: text})
	if err != nil {
		return nil, err
	}
	return e.renderAssignment(e.core.Catalog.View(), made), nil
}

func (e *Loyalty) priceOf(c *core.Call, reward *catalog.Document, req *wire.RewardAssign) (json.RawMessage, error) {
	points := int64(0)
	if req.Parameters != nil {
		points = req.Parameters.Loyalty.Points.Or(0)
	}
	switch pays := e.isCoin(reward); {
	case pays && points != 0:
		return nil, core.Field(c, wire.KeyInvalidPayload, "parameters.loyalty.points", "does not apply to pay-with-points rewards: the member chooses how many points to spend")
	case !pays && (points < 1 || coupon.CheckAmount(points) != nil):
		return nil, core.Field(c, wire.KeyInvalidPayload, "parameters.loyalty.points", "is required and must be at least 1: the cost of the reward")
	}
	text, err := json.Marshal(&offers.RewardContent{Points: points})
	return text, offers.OrNil(c, err)
}

// UpdateAssignment changes a reward's price. within identifies the program or the reward.
func (e *Loyalty) UpdateAssignment(ctx context.Context, c core.Call, within, id string, req *wire.RewardAssign) (*wire.RewardAssignment, error) {
	if _, err := e.findAssignment(ctx, &c, within, id, core.RoleUser); err != nil {
		return nil, err
	}
	d, err := e.core.EditDocument(ctx, &c, assignKind, id, req, func(old *catalog.Document) (string, json.RawMessage, error) {
		text, err := e.priceOf(&c, e.core.Catalog.View().Document(old.Parent), req)
		return old.Key, text, err
	})
	if err != nil {
		return nil, err
	}
	return e.renderAssignment(e.core.Catalog.View(), d), nil
}

func (e *Loyalty) findAssignment(ctx context.Context, c *core.Call, within, id, role string) (*catalog.Document, error) {
	d, err := e.core.FindDocument(ctx, c, assignKind, id, role)
	if err == nil && !e.isWithin(e.core.Catalog.View(), d, within) {
		return nil, core.Missing(c, assignKind.Name, id)
	}
	return d, err
}

// isWithin reports whether an assignment belongs to a program or a reward.
func (e *Loyalty) isWithin(v catalog.View, d *catalog.Document, within string) bool {
	if program, ok := v.CampaignByRef(d.Project, within); ok && program.Ordinal == d.Campaign {
		return true
	}
	reward := v.Document(d.Parent)
	return reward != nil && reward.ID == within
}

// Assignment returns a reward assignment.
func (e *Loyalty) Assignment(ctx context.Context, c core.Call, within, id string) (*wire.RewardAssignment, error) {
	d, err := e.findAssignment(ctx, &c, within, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return e.renderAssignment(e.core.Catalog.View(), d), nil
}

// AssignedReward reads the reward of an assignment.
func (e *Loyalty) AssignedReward(ctx context.Context, c core.Call, program, id string) (*wire.Reward, error) {
	d, err := e.findAssignment(ctx, &c, program, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return e.Reward(ctx, c, e.core.Catalog.View().Document(d.Parent).ID)
}

// Assignments lists the assignments of a program or reward.
func (e *Loyalty) Assignments(ctx context.Context, c core.Call, within string, p offers.Page) (*wire.List[wire.RewardAssignment], error) {
	v := e.core.Catalog.View()
	return offers.ListDocuments(ctx, e.offers, &c, assignKind, p, wire.ListData, func(d *catalog.Document) bool { return e.isWithin(v, d, within) },
		func(v catalog.View, d *catalog.Document) wire.RewardAssignment { return *e.renderAssignment(v, d) })
}

// DeleteAssignment takes a reward out of a program.
func (e *Loyalty) DeleteAssignment(ctx context.Context, c core.Call, within, id string) error {
	if _, err := e.findAssignment(ctx, &c, within, id, core.RoleUser); err != nil {
		return err
	}
	return e.core.DeleteDocument(ctx, &c, assignKind, id)
}

func (e *Loyalty) renderAssignment(v catalog.View, d *catalog.Document) *wire.RewardAssignment {
	out := &wire.RewardAssignment{ID: d.ID, RelatedObjectType: wire.ObjectCampaign, CreatedAt: wire.Time(d.Created), UpdatedAt: offers.ChangedAt(d), Object: "reward_assignment"}
	if r, ok := e.offers.Rewards.Of(d); ok && r.Points > 0 {
		out.Parameters.Loyalty.Points = wire.Some(r.Points)
	}
	if reward := v.Document(d.Parent); reward != nil {
		out.RewardID = reward.ID
	}
	if program := v.Campaign(d.Campaign); program != nil {
		out.RelatedObjectID = program.ID
	}
	return out
}

// MemberRewards lists the rewards available to a member, optionally only the affordable ones.
func (e *Loyalty) MemberRewards(ctx context.Context, c core.Call, member string, affordable bool, p offers.Page) (*wire.List[wire.MemberReward], error) {
	l, err := e.offers.FindMember(ctx, &c, "", member)
	if err != nil {
		return nil, err
	}
	has, err := e.offers.PointsTogether(ctx, &c, &l.View)
	if err != nil {
		return nil, err
	}
	tier, err := e.tierOf(ctx, &c, &l.View, nil)
	if err != nil {
		return nil, err
	}
	v := e.core.Catalog.View()
	return offers.ListDocuments(ctx, e.offers, &c, assignKind, p, wire.ListData, func(d *catalog.Document) bool {
		r, ok := e.offers.Rewards.Of(d)
		return ok && d.Campaign == l.View.Campaign && (!affordable || max(tier.Costs(v, d, r.Points), 1) <= has)
	}, func(v catalog.View, d *catalog.Document) wire.MemberReward {
		return e.rewardIn(v, tier, d, "loyalty_reward")
	})
}
