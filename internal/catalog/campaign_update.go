package catalog

import (
	"encoding/json"
	"maps"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// UpdateCampaign patches a campaign, so concurrent edits to different fields both succeed. null
// clears a field. Metadata is merged by key, and null removes a key.
type UpdateCampaign struct {
	Project  uint32 `json:"project"`
	Campaign uint32 `json:"campaign"`
	// Basis, if nonzero, is the expected version, for checks that span fields. A mismatch returns
	// Reevaluate.
	Basis uint64 `json:"basis,omitempty"`
	// Dated records the previous terms and the time of the change. Older commands lack it and
	// replay unchanged (C1).
	Dated       bool                   `json:"dated,omitempty"`
	Name        Patch[string]          `json:"name,omitzero"`
	Description Patch[string]          `json:"description,omitzero"`
	SourceID    Patch[string]          `json:"source_id,omitzero"`
	Type        Patch[string]          `json:"type,omitzero"`
	Category    Patch[string]          `json:"category,omitzero"`
	CategoryID  Patch[string]          `json:"category_id,omitzero"`
	Start       Patch[int64]           `json:"start,omitzero"`
	End         Patch[int64]           `json:"end,omitzero"`
	Protected   Patch[bool]            `json:"protected,omitzero"`
	Metadata    Patch[json.RawMessage] `json:"metadata,omitzero"`
	Voucher     VoucherPatch           `json:"voucher,omitzero"`
	// Limits is replaced as a whole. A limit with the same identity keeps its usage; see
	// Limit.AppendIdentity.
	Limits         Patch[[]Limit] `json:"limits,omitzero"`
	TimeZone       Patch[string]  `json:"time_zone,omitzero"`
	SessionSeconds Patch[int64]   `json:"session_seconds,omitzero"`
	// Schedule is replaced as a whole.
	Schedule     Patch[json.RawMessage] `json:"schedule,omitzero"`
	PublicCodes  Patch[bool]            `json:"public_codes,omitzero"`
	AskPIN       Patch[string]          `json:"ask_pin,omitzero"`
	Branches     Patch[[]string]        `json:"branch_ids,omitzero"`
	JoinOnce     Patch[bool]            `json:"join_once,omitzero"`
	AutoJoin     Patch[bool]            `json:"auto_join,omitzero"`
	Tiers        Patch[json.RawMessage] `json:"tiers,omitzero"`
	Claimable    Patch[bool]            `json:"claimable,omitzero"`
	PublishedFor Patch[string]          `json:"published_for,omitzero"`
	DisplayName  Patch[string]          `json:"display_name,omitzero"`
	DisplayNames Patch[json.RawMessage] `json:"display_names,omitzero"`
	Exclusive    Patch[bool]            `json:"exclusive,omitzero"`
	InStore      Patch[bool]            `json:"in_store,omitzero"`
	Archived     Patch[bool]            `json:"archived,omitzero"`
	Automatic    Patch[bool]            `json:"automatic,omitzero"`
	Sale         Patch[bool]            `json:"sale,omitzero"`
	JoinBy       Patch[int64]           `json:"join_by,omitzero"`
	// KeepsCards leaves existing gift cards their expiration if End is earlier; see EarlierEnd.
	KeepsCards bool `json:"keeps_cards,omitempty" since:"9"`

	OneCodePerOrder Patch[bool] `json:"one_code_per_order,omitzero" since:"9"`
	// Rules replaces the assigned validation rules, by ordinal.
	Rules Patch[[]uint32] `json:"rules,omitzero"`
}

// VoucherPatch changes a campaign's code template. It affects new codes and the values that
// existing codes inherit.
type VoucherPatch struct {
	Discount    Patch[[]byte]          `json:"discount,omitzero"`
	GiftAmount  Patch[int64]           `json:"gift_amount,omitzero"`
	GiftEffect  Patch[string]          `json:"gift_effect,omitzero"`
	Currency    Patch[string]          `json:"currency,omitzero"`
	Quantity    Patch[int64]           `json:"quantity,omitzero"` // cleared: Unlimited
	PerCustomer Patch[int64]           `json:"per_customer,omitzero"`
	HolderOnly  Patch[bool]            `json:"holder_only,omitzero"`
	CodeConfig  Patch[json.RawMessage] `json:"code_config,omitzero"`
	PointsEnd   Patch[json.RawMessage] `json:"points_end,omitzero"`
}

func (*UpdateCampaign) kind() Kind { return KindUpdateCampaign }

func (b *UpdateCampaign) scope() (uint32, string) { return b.Project, "" }

func (b *UpdateCampaign) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("campaign", b.Campaign)
	if name, ok := b.Name.Get(); ok {
		c.text("name", name, 1, RefBytesMax)
	}
	if campaignType, ok := b.Type.Get(); ok {
		c.word("type", campaignType)
	}
	c.require(!b.Name.IsClear(), "name", "cannot be cleared")
	c.require(!b.Type.IsClear(), "type", "cannot be cleared")
	c.text("description", b.Description.value, 0, DescriptionBytesMax)
	c.text("source_id", b.SourceID.value, 0, RefBytesMax)
	c.text("category", b.Category.value, 0, RefBytesMax)
	c.text("category_id", b.CategoryID.value, 0, RefBytesMax)
	c.atLeast("start", b.Start.value, 0)
	c.atLeast("end", b.End.value, 0)
	c.atLeast("join_by", b.JoinBy.value, 0)
	c.raw("metadata", b.Metadata.value, coupon.MetadataBytesMax)
	b.Voucher.check(&c)
	c.limits("limits", b.Limits.value)
	c.wordOrNone("time_zone", b.TimeZone.value)
	c.atLeast("session_seconds", b.SessionSeconds.value, 0)
	c.raw("schedule", b.Schedule.value, RawBytesMax)
	c.wordOrNone("published_for", b.PublishedFor.value)
	c.text("display_name", b.DisplayName.value, 0, DescriptionBytesMax)
	c.raw("display_names", b.DisplayNames.value, RawBytesMax)
	c.raw("tiers", b.Tiers.value, RawBytesMax)
	c.require(len(b.Rules.value) <= CampaignRulesMax, "rules", "too many")
	return c.err
}

func (p *VoucherPatch) check(c *checker) {
	c.require(len(p.Discount.value) <= RawBytesMax, "voucher.discount", "too long")
	c.atLeast("voucher.gift_amount", p.GiftAmount.value, 0)
	c.wordOrNone("voucher.gift_effect", p.GiftEffect.value)
	c.wordOrNone("voucher.currency", p.Currency.value)
	if quantity, ok := p.Quantity.Get(); ok {
		c.require(quantity == Unlimited || quantity >= 1, "voucher.quantity", "neither positive nor unlimited")
	}
	c.atLeast("voucher.per_customer", p.PerCustomer.value, 0)
	c.raw("voucher.code_config", p.CodeConfig.value, RawBytesMax)
	c.raw("voucher.points_end", p.PointsEnd.value, RawBytesMax)
}

func (b *UpdateCampaign) apply(x *txn) Reply {
	old := x.campaign(b.Project, b.Campaign)
	if old == nil {
		return reject(coupon.ResourceNotFound)
	}
	if b.Basis != 0 && b.Basis != old.Version {
		return reject(coupon.Reevaluate)
	}
	if name, ok := b.Name.Get(); ok && name != old.Name {
		if _, taken := x.next.campaignNames.Get(keyName(b.Project, name)); taken {
			return reject(coupon.DuplicateFound)
		}
	}
	if id := b.SourceID.value; id != old.SourceID && x.isSourceTaken(b.Project, id) {
		return reject(coupon.DuplicateFound)
	}
	m := *old
	changed := b.applyTo(&m)
	if !b.Rules.IsZero() {
		var outcome coupon.Outcome
		if m.Rules, outcome = x.replaceRules(old, b.Rules.value); outcome != coupon.OK {
			return reject(outcome)
		}
		changed = append(changed, "validation_rules")
	}
	if len(m.Metadata) > coupon.MetadataBytesMax {
		return reject(coupon.CapacityExceeded)
	}
	m.ownEditedDates(old)
	if b.KeepsCards {
		m.keepEarlierEnd(old, x.next.now)
	}
	m.Updated, m.Version = x.next.now, x.next.index
	if b.Dated {
		m.recordTermsChange(old, x.next.now, x.next.index)
	}
	x.retainProgram(old, &m)
	x.next.putCampaign(old, &m)
	x.raiseFence(CampaignFence, m.Ordinal)
	x.record("campaign.updated", m.Project, m.ID, summary{Name: m.Name, Changed: changed})
	return x.doneIfFits(m.ID, m.Ordinal)
}

// applyTo writes the patch into m and returns the names of the fields it touched.
func (b *UpdateCampaign) applyTo(m *Campaign) []string {
	var changed []string
	b.Name.applyTo(&m.Name, "name", &changed)
	b.SourceID.applyTo(&m.SourceID, "source_id", &changed)
	b.Description.applyTo(&m.Description, "description", &changed)
	b.DisplayName.applyTo(&m.DisplayName, "display_name", &changed)
	b.DisplayNames.applyTo(&m.DisplayNames, "display_names", &changed)
	b.Type.applyTo(&m.Type, "type", &changed)
	b.Category.applyTo(&m.Category, "category", &changed)
	b.CategoryID.applyTo(&m.CategoryID, "category_id", &changed)
	b.Start.applyTo(&m.Start, "start", &changed)
	b.End.applyTo(&m.End, "end", &changed)
	b.Protected.applyTo(&m.Protected, "protected", &changed)
	if merge, ok := b.Metadata.Get(); ok {
		Set(mergeObjects(m.Metadata, merge)).applyTo(&m.Metadata, "metadata", &changed)
	} else {
		b.Metadata.applyTo(&m.Metadata, "metadata", &changed)
	}
	b.Voucher.applyTo(&m.Voucher, &changed)
	b.Limits.applyTo(&m.Limits, "limits", &changed)
	b.TimeZone.applyTo(&m.TimeZone, "time_zone", &changed)
	b.SessionSeconds.applyTo(&m.SessionSeconds, "session_seconds", &changed)
	b.Schedule.applyTo(&m.Schedule, "schedule", &changed)
	b.PublicCodes.applyTo(&m.PublicCodes, "public_codes", &changed)
	b.AskPIN.applyTo(&m.AskPIN, "ask_pin", &changed)
	b.Exclusive.applyTo(&m.Exclusive, "exclusive", &changed)
	b.OneCodePerOrder.applyTo(&m.OneCodePerOrder, "one_code_per_order", &changed)
	b.InStore.applyTo(&m.InStore, "in_store", &changed)
	b.Automatic.applyTo(&m.Automatic, "automatic", &changed)
	b.Sale.applyTo(&m.Sale, "sale", &changed)
	b.JoinBy.applyTo(&m.JoinBy, "join_by", &changed)
	b.Archived.applyTo(&m.Archived, "archived", &changed)
	b.Branches.applyTo(&m.Branches, "branch_ids", &changed)
	b.JoinOnce.applyTo(&m.JoinOnce, "join_once", &changed)
	b.AutoJoin.applyTo(&m.AutoJoin, "auto_join", &changed)
	b.Tiers.applyTo(&m.Tiers, "loyalty_tiers_expiration", &changed)
	b.Claimable.applyTo(&m.Claimable, "claimable", &changed)
	b.PublishedFor.applyTo(&m.PublishedFor, "activity_duration_after_publishing", &changed)
	return changed
}

func (p *VoucherPatch) applyTo(s *VoucherSpec, changed *[]string) {
	p.Discount.applyTo(&s.Discount, "voucher.discount", changed)
	p.GiftAmount.applyTo(&s.GiftAmount, "voucher.gift_amount", changed)
	p.GiftEffect.applyTo(&s.GiftEffect, "voucher.gift_effect", changed)
	p.Currency.applyTo(&s.Currency, "voucher.currency", changed)
	quantity := p.Quantity
	if quantity.IsClear() {
		quantity = Set[int64](Unlimited)
	}
	quantity.applyTo(&s.Quantity, "voucher.quantity", changed)
	p.PerCustomer.applyTo(&s.PerCustomer, "voucher.per_customer", changed)
	p.HolderOnly.applyTo(&s.HolderOnly, "voucher.holder_only", changed)
	p.CodeConfig.applyTo(&s.CodeConfig, "voucher.code_config", changed)
	p.PointsEnd.applyTo(&s.PointsEnd, "voucher.points_end", changed)
}

// mergeObjects shallowly merges two validated JSON objects. Keys are sorted, null removes a key,
// and values are copied verbatim.
func mergeObjects(into, merge json.RawMessage) json.RawMessage {
	merged := map[string]json.RawMessage{}
	for _, object := range []json.RawMessage{into, merge} {
		if len(object) == 0 {
			continue
		}
		var fields map[string]json.RawMessage
		if err := json.Unmarshal(object, &fields); err != nil {
			panic("C4: validated metadata is not an object: " + err.Error())
		}
		maps.Copy(merged, fields)
	}
	maps.DeleteFunc(merged, func(_ string, value json.RawMessage) bool { return string(value) == "null" })
	if len(merged) == 0 {
		return nil
	}
	out, err := marshal(merged)
	if err != nil {
		panic("C4: metadata that was read cannot be written: " + err.Error())
	}
	return out
}
