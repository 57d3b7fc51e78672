package campaigns

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

var stackKind = core.DocumentKind{Kind: catalog.DocumentStack, Name: "promotion stack", Op: core.OpStack,
	Invalid: wire.KeyInvalidPayload, Fence: catalog.CampaignFence}

// stackTiersMin ensures that a stack is always a multi-code redemption, which idempotency relies
// on.
const stackTiersMin = 2

// stacksMax bounds the stacks of a campaign, which are listed on one page.
const stacksMax = 200

// CreatePromotionStack groups tiers of a campaign under one ID.
func (svc *Service) CreatePromotionStack(ctx context.Context, c core.Call, campaign string, req *wire.PromotionStackCreate) (*wire.PromotionStack, error) {
	found, err := svc.findPromotion(ctx, &c, campaign, core.RoleUser)
	if err != nil {
		return nil, err
	}
	if len(svc.domain.StacksOf(svc.core.Catalog.View(), found.Ordinal)) >= stacksMax {
		return nil, core.Fail(&c, wire.KeyInvalidPayload, fmt.Sprintf("A campaign can have at most %d stacks", stacksMax))
	}
	body := &domain.StackBody{Name: req.Name}
	if req.Tiers != nil {
		body.Tiers = req.Tiers.IDs
	}
	text, err := svc.compileStack(&c, found.Ordinal, body)
	if err != nil {
		return nil, err
	}
	requested := struct {
		Campaign string
		*wire.PromotionStackCreate
	}{found.ID, req}
	d, err := svc.core.CreateDocument(ctx, &c, stackKind, requested, &catalog.PutDocument{Campaign: found.Ordinal, Body: text})
	if err != nil {
		return nil, err
	}
	return svc.render.Stack(svc.core.Catalog.View(), d), nil
}

func (svc *Service) compileStack(c *core.Call, campaign uint32, body *domain.StackBody) (json.RawMessage, error) {
	switch n := len(body.Tiers); {
	case body.Name == "":
		return nil, core.Field(c, wire.KeyInvalidPayload, "name", "is required")
	case n < stackTiersMin || n > wire.RedeemablesMax:
		return nil, core.Field(c, wire.KeyInvalidPayload, "tiers.ids", fmt.Sprintf("must have from %d to %d ids", stackTiersMin, wire.RedeemablesMax))
	}
	v := svc.core.Catalog.View()
	for i, id := range body.Tiers {
		field := fmt.Sprintf("tiers.ids[%d]", i)
		if d, ok := v.DocumentByRef(c.Caller.Project, catalog.DocumentTier, id); !ok || d.Campaign != campaign {
			return nil, core.Field(c, wire.KeyInvalidPayload, field, "is not a tier of the campaign")
		}
		if slices.Index(body.Tiers, id) < i {
			return nil, core.Field(c, wire.KeyInvalidPayload, field, "is listed twice")
		}
	}
	text, err := json.Marshal(body)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	return text, nil
}

func (svc *Service) findStack(ctx context.Context, c *core.Call, campaign, id, role string) (*catalog.Document, error) {
	found, err := svc.findPromotion(ctx, c, campaign, role)
	if err != nil {
		return nil, err
	}
	d, ok := svc.core.Catalog.View().DocumentByRef(c.Caller.Project, catalog.DocumentStack, id)
	if !ok || d.Campaign != found.Ordinal {
		return nil, core.Missing(c, stackKind.Name, id)
	}
	return d, nil
}

// PromotionStack returns a stack. The read is linearizable.
func (svc *Service) PromotionStack(ctx context.Context, c core.Call, campaign, id string) (*wire.PromotionStack, error) {
	d, err := svc.findStack(ctx, &c, campaign, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return svc.render.Stack(svc.core.Catalog.View(), d), nil
}

// UpdatePromotionStack applies a partial update, which is in effect when it returns (P7).
func (svc *Service) UpdatePromotionStack(ctx context.Context, c core.Call, campaign, id string, req *wire.PromotionStackUpdate) (*wire.PromotionStack, error) {
	if _, err := svc.findStack(ctx, &c, campaign, id, core.RoleUser); err != nil {
		return nil, err
	}
	d, err := svc.core.EditDocument(ctx, &c, stackKind, id, req, func(old *catalog.Document) (string, json.RawMessage, error) {
		now, ok := svc.domain.Stacks.Of(old)
		if !ok {
			return "", nil, core.Fail(&c, wire.KeyNotSupported, "The stack was written by a newer version and cannot be read")
		}
		changed := *now
		patchField(&changed.Name, req.Name)
		if req.Tiers != nil {
			changed.Tiers = req.Tiers.IDs
		}
		text, err := svc.compileStack(&c, old.Campaign, &changed)
		return "", text, err
	})
	if err != nil {
		return nil, err
	}
	return svc.render.Stack(svc.core.Catalog.View(), d), nil
}

// DeletePromotionStack deletes a stack but not its tiers.
func (svc *Service) DeletePromotionStack(ctx context.Context, c core.Call, campaign, id string) error {
	if _, err := svc.findStack(ctx, &c, campaign, id, core.RoleUser); err != nil {
		return err
	}
	return svc.core.DeleteDocument(ctx, &c, stackKind, id)
}

// PromotionStacks lists the stacks of all campaigns in the order of creation.
func (svc *Service) PromotionStacks(ctx context.Context, c core.Call, p queries.Page) (*wire.List[wire.PromotionStack], error) {
	return lists.ListDocuments(ctx, svc.lists, &c, stackKind, p, wire.ListData, nil,
		func(v catalog.View, d *catalog.Document) wire.PromotionStack { return *svc.render.Stack(v, d) })
}

// CampaignStacks lists all stacks of a campaign.
func (svc *Service) CampaignStacks(ctx context.Context, c core.Call, campaign string) (*wire.List[wire.PromotionStack], error) {
	found, err := svc.findPromotion(ctx, &c, campaign, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	out := lists.EmptyList[wire.PromotionStack](wire.ListData)
	v := svc.core.Catalog.View()
	for _, d := range svc.domain.StacksOf(v, found.Ordinal) {
		out.Data = append(out.Data, *svc.render.Stack(v, d))
	}
	out.Total = int64(len(out.Data))
	return out, nil
}
