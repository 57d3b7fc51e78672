package loyalty

import (
	"context"
	"encoding/json"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Members buy rewards with points. An assignment sets a reward's price in a program.

var (
	rewardKind = core.DocumentKind{Kind: catalog.DocumentReward, Name: "reward", Op: core.OpReward, Invalid: wire.KeyInvalidPayload, Fence: catalog.ProjectFence}
	assignKind = core.DocumentKind{Kind: catalog.DocumentAssignment, Name: "reward assignment", Op: core.OpAssign, Invalid: wire.KeyInvalidPayload, Fence: catalog.CampaignFence}
)

// CreateReward creates a reward.
func (ly *Loyalty) CreateReward(ctx context.Context, c core.Call, req *wire.RewardPut) (*wire.Reward, error) {
	text, err := ly.rewardBody(&c, &domain.RewardContent{}, req)
	if err != nil {
		return nil, err
	}
	d, err := ly.core.CreateDocument(ctx, &c, rewardKind, req, &catalog.PutDocument{Body: text})
	if err != nil {
		return nil, err
	}
	return ly.domain.RenderReward(ly.core.Catalog.View(), d), nil
}

// UpdateReward updates the given fields of a reward.
func (ly *Loyalty) UpdateReward(ctx context.Context, c core.Call, id string, req *wire.RewardPut) (*wire.Reward, error) {
	plain := *req // exclude the base version from the idempotency check
	plain.Copied = wire.Copied{}
	var saved *domain.Edit
	d, err := ly.core.EditDocument(ctx, &c, rewardKind, id, &plain, func(old *catalog.Document) (string, json.RawMessage, error) {
		var now domain.RewardContent
		if err := domain.ReadContent(old.Body, &now); err != nil {
			return "", nil, core.AsWire(&c, err)
		}
		saved = &domain.Edit{Kind: rewardKind.Name, ID: old.ID, Updated: domain.ChangedAt(old), Was: [...]any{now.Campaign, now.Product, now.SKU, now.Coin}}
		text, err := ly.rewardBody(&c, &now, req)
		if err == nil {
			err = ly.domain.CheckStaleCopy(&c, saved, &req.Copied, [...]any{now.Campaign, now.Product, now.SKU, now.Coin})
		}
		return "", text, err
	})
	if err != nil {
		return nil, err
	}
	if saved != nil {
		ly.domain.RecentEdits.Record(&c, saved, domain.ChangedAt(d))
	}
	return ly.domain.RenderReward(ly.core.Catalog.View(), d), nil
}

// rewardBody applies req to a reward, then validates and encodes it.
func (ly *Loyalty) rewardBody(c *core.Call, r *domain.RewardContent, req *wire.RewardPut) (json.RawMessage, error) {
	if req.Name != "" {
		r.Name = req.Name
	}
	if req.Attributes != nil {
		r.Attributes = *req.Attributes
	}
	r.Metadata = r.Metadata.Patch(req.Metadata)
	if req.Parameters != nil {
		if err := ly.setRewardTarget(c, r, req.Parameters); err != nil {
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
	return text, domain.WireError(c, err)
}

// setRewardTarget sets a reward's campaign, product or exchange rate.
func (ly *Loyalty) setRewardTarget(c *core.Call, r *domain.RewardContent, q *wire.RewardParameters) error {
	v := ly.core.Catalog.View()
	r.Campaign, r.Product, r.SKU, r.Coin = "", "", "", nil
	if paysWithPoints(q) {
		return setCoin(c, r, q)
	}
	if q.Campaign != nil && q.Product != nil {
		return core.Field(c, wire.KeyInvalidPayload, "parameters.product", "cannot be combined with campaign")
	}
	if q.Campaign != nil {
		given, ok := v.CampaignByRef(c.Caller.Project, q.Campaign.ID)
		switch {
		case !ok:
			return core.MissingRef(c, "campaign", q.Campaign.ID, "parameters.campaign.id")
		case given.Type != wire.CampaignAutoUpdate || len(given.Referral) > 0 || offerterms.IsPromotion(given):
			return core.Field(c, wire.KeyInvalidPayload, "parameters.campaign.id", "must be a voucher campaign of type AUTO_UPDATE, so that a code is always available")
		}
		r.Campaign = given.ID
	}
	if q.Product != nil {
		found := ly.domain.FindProduct(v, c.Caller.Project, q.Product.ID, q.Product.SKUID, "", "")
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
func (ly *Loyalty) Reward(ctx context.Context, c core.Call, id string) (*wire.Reward, error) {
	d, err := ly.core.FindDocument(ctx, &c, rewardKind, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return ly.domain.RenderReward(ly.core.Catalog.View(), d), nil
}

// Rewards lists rewards.
func (ly *Loyalty) Rewards(ctx context.Context, c core.Call, p queries.Page) (*wire.List[wire.Reward], error) {
	return lists.ListDocuments(ctx, ly.lists, &c, rewardKind, p, wire.ListData, nil, func(v catalog.View, d *catalog.Document) wire.Reward { return *ly.domain.RenderReward(v, d) })
}

// DeleteReward deletes a reward and its assignments. Members keep redeemed rewards.
func (ly *Loyalty) DeleteReward(ctx context.Context, c core.Call, id string) error {
	return ly.core.DeleteDocument(ctx, &c, rewardKind, id)
}

// AssignReward adds a reward to a program at a price in points.
func (ly *Loyalty) AssignReward(ctx context.Context, c core.Call, program, reward string, req *wire.RewardAssign) (*wire.RewardAssignment, error) {
	campaign, err := ly.vouchers.FindProgram(ctx, &c, program, core.RoleUser)
	if err != nil {
		return nil, err
	}
	d, err := ly.core.FindDocument(ctx, &c, rewardKind, reward, core.RoleUser)
	if err != nil {
		return nil, err
	}
	text, err := ly.priceOf(&c, d, req)
	if err != nil {
		return nil, err
	}
	if err := ly.followOrders(ctx, &c); err != nil { // the worker issues rewards missed in a crash
		return nil, err
	}
	input := struct {
		Program, Reward string
		*wire.RewardAssign
	}{campaign.ID, d.ID, req}
	created, err := ly.core.CreateDocument(ctx, &c, assignKind, input, &catalog.PutDocument{Key: domain.AssignmentKey(d.ID, campaign.ID), Parent: d.Ordinal, Campaign: campaign.Ordinal, Body: text})
	if err != nil {
		return nil, err
	}
	return ly.renderAssignment(ly.core.Catalog.View(), created), nil
}

func (ly *Loyalty) priceOf(c *core.Call, reward *catalog.Document, req *wire.RewardAssign) (json.RawMessage, error) {
	points := int64(0)
	if req.Parameters != nil {
		points = req.Parameters.Loyalty.Points.Or(0)
	}
	switch pays := ly.isCoin(reward); {
	case pays && points != 0:
		return nil, core.Field(c, wire.KeyInvalidPayload, "parameters.loyalty.points", "does not apply to pay-with-points rewards: the member chooses how many points to spend")
	case !pays && (points < 1 || money.CheckAmount(points) != nil):
		return nil, core.Field(c, wire.KeyInvalidPayload, "parameters.loyalty.points", "is required and must be at least 1: the cost of the reward")
	}
	text, err := json.Marshal(&domain.RewardContent{Points: points})
	return text, domain.WireError(c, err)
}

// UpdateAssignment changes a reward's price. within identifies the program or the reward.
func (ly *Loyalty) UpdateAssignment(ctx context.Context, c core.Call, within, id string, req *wire.RewardAssign) (*wire.RewardAssignment, error) {
	if _, err := ly.findAssignment(ctx, &c, within, id, core.RoleUser); err != nil {
		return nil, err
	}
	d, err := ly.core.EditDocument(ctx, &c, assignKind, id, req, func(old *catalog.Document) (string, json.RawMessage, error) {
		text, err := ly.priceOf(&c, ly.core.Catalog.View().Document(old.Parent), req)
		return old.Key, text, err
	})
	if err != nil {
		return nil, err
	}
	return ly.renderAssignment(ly.core.Catalog.View(), d), nil
}

func (ly *Loyalty) findAssignment(ctx context.Context, c *core.Call, within, id, role string) (*catalog.Document, error) {
	d, err := ly.core.FindDocument(ctx, c, assignKind, id, role)
	if err == nil && !ly.isWithin(ly.core.Catalog.View(), d, within) {
		return nil, core.Missing(c, assignKind.Name, id)
	}
	return d, err
}

// isWithin reports whether an assignment belongs to a program or a reward.
func (ly *Loyalty) isWithin(v catalog.View, d *catalog.Document, within string) bool {
	if program, ok := v.CampaignByRef(d.Project, within); ok && program.Ordinal == d.Campaign {
		return true
	}
	reward := v.Document(d.Parent)
	return reward != nil && reward.ID == within
}

// Assignment returns a reward assignment.
func (ly *Loyalty) Assignment(ctx context.Context, c core.Call, within, id string) (*wire.RewardAssignment, error) {
	d, err := ly.findAssignment(ctx, &c, within, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return ly.renderAssignment(ly.core.Catalog.View(), d), nil
}

// AssignedReward reads the reward of an assignment.
func (ly *Loyalty) AssignedReward(ctx context.Context, c core.Call, program, id string) (*wire.Reward, error) {
	d, err := ly.findAssignment(ctx, &c, program, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return ly.Reward(ctx, c, ly.core.Catalog.View().Document(d.Parent).ID)
}

// Assignments lists the assignments of a program or reward.
func (ly *Loyalty) Assignments(ctx context.Context, c core.Call, within string, p queries.Page) (*wire.List[wire.RewardAssignment], error) {
	v := ly.core.Catalog.View()
	return lists.ListDocuments(ctx, ly.lists, &c, assignKind, p, wire.ListData, func(d *catalog.Document) bool { return ly.isWithin(v, d, within) },
		func(v catalog.View, d *catalog.Document) wire.RewardAssignment { return *ly.renderAssignment(v, d) })
}

// DeleteAssignment removes a reward from a program.
func (ly *Loyalty) DeleteAssignment(ctx context.Context, c core.Call, within, id string) error {
	if _, err := ly.findAssignment(ctx, &c, within, id, core.RoleUser); err != nil {
		return err
	}
	return ly.core.DeleteDocument(ctx, &c, assignKind, id)
}

func (ly *Loyalty) renderAssignment(v catalog.View, d *catalog.Document) *wire.RewardAssignment {
	out := &wire.RewardAssignment{ID: d.ID, RelatedObjectType: wire.ObjectCampaign, CreatedAt: wire.Time(d.Created), UpdatedAt: domain.ChangedAt(d), Object: "reward_assignment"}
	if r, ok := ly.domain.Rewards.Of(d); ok && r.Points > 0 {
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
func (ly *Loyalty) MemberRewards(ctx context.Context, c core.Call, member string, affordable bool, p queries.Page) (*wire.List[wire.MemberReward], error) {
	l, err := ly.vouchers.FindMember(ctx, &c, "", member)
	if err != nil {
		return nil, err
	}
	has, err := ly.redemption.PooledPoints(ctx, &c, &l.View)
	if err != nil {
		return nil, err
	}
	tier, err := ly.tierOf(ctx, &c, &l.View, nil)
	if err != nil {
		return nil, err
	}
	v := ly.core.Catalog.View()
	return lists.ListDocuments(ctx, ly.lists, &c, assignKind, p, wire.ListData, func(d *catalog.Document) bool {
		r, ok := ly.domain.Rewards.Of(d)
		return ok && d.Campaign == l.View.Campaign && (!affordable || max(tier.Costs(v, d, r.Points), 1) <= has)
	}, func(v catalog.View, d *catalog.Document) wire.MemberReward {
		return ly.renderTierReward(v, tier, d, "loyalty_reward")
	})
}
