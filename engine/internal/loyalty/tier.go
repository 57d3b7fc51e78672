package loyalty

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/lists"
	"github.com/scrip-engine/scrip/engine/internal/vouchers"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/wire"
)

// Tiers are documents of their program. Package domain determines membership, since reward prices
// depend on it.

var tierKind = core.DocumentKind{Kind: catalog.DocumentLoyaltyTier, Name: "loyalty tier", Op: core.OpLoyaltyTier, Invalid: wire.KeyInvalidPayload, Fence: catalog.CampaignFence}

const (
	// tiersMax is per program. All tiers are checked whenever a member earns or spends.
	tiersMax = 20
	// multiplierMax is 1000×, in hundredths.
	multiplierMax = 1000 * 100
)

// CreateLoyaltyTiers adds tiers to a program, effective immediately.
func (ly *Loyalty) CreateLoyaltyTiers(ctx context.Context, c core.Call, program string, req []wire.LoyaltyTierCreate) ([]wire.LoyaltyTier, error) {
	found, err := ly.vouchers.FindProgram(ctx, &c, program, core.RoleUser)
	if err != nil {
		return nil, err
	}
	if len(req) == 0 {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "", "The body must list at least one tier")
	}
	contents := make([]*domain.LoyaltyTierContent, len(req))
	for i := range req {
		if contents[i], err = ly.tierContent(&c, found, "["+strconv.Itoa(i)+"].", &req[i]); err != nil {
			return nil, err
		}
	}
	clash := ly.checkTierConflicts(&c, found, contents)
	out := make([]wire.LoyaltyTier, 0, len(req))
	for i, content := range contents {
		item := callOfItem(c, i)
		input := struct {
			Program string
			Tiers   []wire.LoyaltyTierCreate
		}{found.ID, req}
		body, err := json.Marshal(content)
		if err != nil {
			return nil, core.AsWire(&c, err)
		}
		put := &catalog.PutDocument{Project: found.Project, Kind: tierKind.Kind, Key: found.ID + "/" + content.Name, Campaign: found.Ordinal, Body: body}
		if clash != nil && i == 0 { // unless this is a retry, which conflicts with its own tiers
			if _, err := ly.core.ReplayOrReject(ctx, clash, &item, tierKind.Op, input, put); err != nil {
				return nil, err
			}
		}
		d, err := ly.core.CreateDocument(ctx, &item, tierKind, input, put)
		if err != nil {
			return nil, err
		}
		out = append(out, ly.renderTier(ly.core.Catalog.View(), d))
	}
	return out, nil
}

// tierContent validates one tier in isolation. at is its field path.
func (ly *Loyalty) tierContent(c *core.Call, program *catalog.Campaign, at string, req *wire.LoyaltyTierCreate) (t *domain.LoyaltyTierContent, err error) {
	t = &domain.LoyaltyTierContent{Name: req.Name, Points: req.Points, Metadata: req.Metadata}
	switch from, set := req.Points.From.Get(); {
	case req.Name == "":
		return nil, core.Field(c, wire.KeyInvalidPayload, at+"name", "is required")
	case !set:
		return nil, core.Field(c, wire.KeyInvalidPayload, at+"points.from", "is required")
	case req.Points.To.Or(from) < from:
		return nil, core.Field(c, wire.KeyInvalidPayload, at+"points.to", "must not be below points.from")
	}
	v := ly.core.Catalog.View()
	t.EarningRules, err = readMappings(c, at+"earning_rules", req.EarningRules, func(id string) string {
		if d, ok := v.DocumentByRef(program.Project, catalog.DocumentEarningRule, id); !ok || d.Campaign != program.Ordinal {
			return "is not an earning rule of the program"
		}
		return ""
	})
	if err != nil {
		return nil, err
	}
	if t.Rewards, err = readMappings(c, at+"rewards", req.Rewards, func(id string) string { return ly.checkRewardID(v, program, id) }); err != nil {
		return nil, err
	}
	return t, core.CheckBytes(c, wire.KeyInvalidPayload, at+"metadata", len(req.Metadata), coupon.MetadataBytesMax)
}

// checkRewardID returns "" if id is a fixed-price reward or assignment of the program, otherwise the
// reason.
func (ly *Loyalty) checkRewardID(v catalog.View, program *catalog.Campaign, id string) string {
	d, ok := v.DocumentByRef(program.Project, catalog.DocumentAssignment, domain.AssignmentKey(id, program.ID))
	if !ok {
		d, ok = v.DocumentByRef(program.Project, catalog.DocumentAssignment, id)
		ok = ok && d.ID == id
	}
	if !ok || d.Campaign != program.Ordinal {
		return "is not a reward of the program"
	}
	if ly.isCoin(v.Document(d.Parent)) {
		return "is a pay-with-points reward, whose value cannot vary by tier"
	}
	return ""
}

// readMappings parses a tier's overrides. The callback returns the reason an ID is invalid, or "".
func readMappings(c *core.Call, field string, input wire.Raw, checkID func(id string) string) (map[string]wire.TierMapping, error) {
	var members map[string]json.RawMessage
	if len(input) > 0 && json.Unmarshal(input, &members) != nil {
		return nil, core.Field(c, wire.KeyInvalidPayload, field, "must be an object")
	}
	out := map[string]wire.TierMapping{}
	for _, id := range slices.Sorted(maps.Keys(members)) {
		var m wire.TierMapping
		reason := checkID(id)
		switch err := wire.Decode(members[id], &m); {
		case reason != "":
		case err != nil:
			reason = "is not a valid mapping: " + err.Error()
		case m.Type == wire.MappingMultiply && m.Multiplier.Set && m.Multiplier.Value <= multiplierMax && !m.Points.Set:
		case m.Type == wire.MappingCustom && m.Points.Set && money.CheckAmount(m.Points.Value) == nil && !m.Multiplier.Set:
		default:
			reason = "must have the type MULTIPLY and a multiplier of 1,000 at most, or the type CUSTOM and points"
		}
		if reason != "" {
			return nil, core.Field(c, wire.KeyInvalidPayload, field+"."+id, reason)
		}
		out[id] = m
	}
	return out, nil
}

// checkTierConflicts rejects excess tiers, duplicate names and overlapping ranges.
func (ly *Loyalty) checkTierConflicts(c *core.Call, program *catalog.Campaign, fresh []*domain.LoyaltyTierContent) error {
	var all []*domain.LoyaltyTierContent
	for _, t := range ly.domain.LoyaltyTiersOf(ly.core.Catalog.View(), program.Ordinal) {
		all = append(all, t.LoyaltyTierContent)
	}
	if len(all)+len(fresh) > tiersMax {
		return core.Fail(c, wire.KeyInvalidPayload, "A program can have at most "+strconv.Itoa(tiersMax)+" tiers")
	}
	for i, t := range fresh {
		for _, other := range all {
			switch at := "[" + strconv.Itoa(i) + "]."; {
			case other.Name == t.Name:
				return core.Field(c, wire.KeyDuplicateFound, at+"name", "is already used by another tier of the program")
			case other.Has(t.Points.From.Value) || t.Has(other.Points.From.Value):
				return core.Field(c, wire.KeyInvalidPayload, at+"points", "overlap with those of the tier "+other.Name)
			}
		}
		all = append(all, t)
	}
	return nil
}

func (ly *Loyalty) findTier(ctx context.Context, c *core.Call, program, id, role string) (*domain.LoyaltyTier, error) {
	found, err := ly.vouchers.FindProgram(ctx, c, program, role)
	if err != nil {
		return nil, err
	}
	for _, t := range ly.domain.LoyaltyTiersOf(ly.core.Catalog.View(), found.Ordinal) {
		if t.ID == id {
			return t, nil
		}
	}
	return nil, core.Missing(c, tierKind.Name, id)
}

// LoyaltyTier reads a tier of a program.
func (ly *Loyalty) LoyaltyTier(ctx context.Context, c core.Call, program, id string) (*wire.LoyaltyTier, error) {
	t, err := ly.findTier(ctx, &c, program, id, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	out := ly.renderTier(ly.core.Catalog.View(), t.Document)
	return &out, nil
}

// LoyaltyTiers lists the tiers of a program.
func (ly *Loyalty) LoyaltyTiers(ctx context.Context, c core.Call, program string, p queries.Page) (*wire.List[wire.LoyaltyTier], error) {
	found, err := ly.vouchers.FindProgram(ctx, &c, program, core.RoleViewer)
	if err != nil {
		return nil, err
	}
	return lists.ListDocuments(ctx, ly.lists, &c, tierKind, p, wire.ListData, func(d *catalog.Document) bool { return d.Campaign == found.Ordinal }, ly.renderTier)
}

// DeleteLoyaltyTier deletes a tier. Points already earned are unaffected.
func (ly *Loyalty) DeleteLoyaltyTier(ctx context.Context, c core.Call, program, id string) error {
	if _, err := ly.findTier(ctx, &c, program, id, core.RoleUser); err != nil {
		return err
	}
	if err := vouchers.AuthorizeCardIssue(&c, true); err != nil { // its members may earn more without it
		return err
	}
	return ly.core.DeleteDocument(ctx, &c, tierKind, id)
}

func (ly *Loyalty) renderTier(v catalog.View, d *catalog.Document) wire.LoyaltyTier {
	t, ok := ly.domain.LoyaltyTiers.Of(d)
	if !ok {
		t = new(domain.LoyaltyTierContent)
	}
	out := wire.LoyaltyTier{ID: d.ID, Name: t.Name, Points: t.Points, Config: wire.TierConfig{Points: t.Points}, EarningRules: renderMappings(t.EarningRules),
		Rewards: renderMappings(t.Rewards), Metadata: domain.MetadataOr(t.Metadata), CreatedAt: wire.Time(d.Created), Object: "loyalty_tier"}
	if program := v.Campaign(d.Campaign); program != nil {
		out.CampaignID = program.ID
	}
	return out
}

func renderMappings(mappings map[string]wire.TierMapping) wire.Raw {
	if len(mappings) == 0 {
		return domain.MetadataOr(nil)
	}
	text, err := json.Marshal(mappings)
	if err != nil {
		panic("re-encode JSON: " + err.Error())
	}
	return text
}
