package catalog

import (
	"encoding/json"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// CreateCampaign creates a campaign. An optional Job is created atomically with it, so a crash
// cannot leave it without codes.
type CreateCampaign struct {
	Project       uint32          `json:"project"`
	Name          string          `json:"name"`
	Description   string          `json:"description,omitempty"`
	SourceID      string          `json:"source_id,omitempty"`
	CampaignType  string          `json:"campaign_type"`
	Type          string          `json:"type"`
	Category      string          `json:"category,omitempty"`
	CategoryID    string          `json:"category_id,omitempty"`
	Start         int64           `json:"start,omitempty"`
	End           int64           `json:"end,omitempty"`
	Inactive      bool            `json:"inactive,omitempty"`
	Protected     bool            `json:"protected,omitempty"`
	Metadata      json.RawMessage `json:"metadata,omitempty"`
	Voucher       VoucherSpec     `json:"voucher"`
	VouchersCount int64           `json:"vouchers_count,omitempty"`
	Job           *NewJob         `json:"job,omitempty"`

	Limits         []Limit `json:"limits,omitempty"`
	TimeZone       string  `json:"time_zone,omitempty"`
	SessionSeconds int64   `json:"session_seconds,omitempty"`

	Schedule    json.RawMessage `json:"schedule,omitempty"`
	PublicCodes bool            `json:"public_codes,omitempty"`
	AskPIN      string          `json:"ask_pin,omitempty"`
	Branches    []string        `json:"branch_ids,omitempty"`
	Publishing
	DisplayName  string          `json:"display_name,omitempty"`
	DisplayNames json.RawMessage `json:"display_names,omitempty"`
	Exclusive    bool            `json:"exclusive,omitempty"`
	InStore      bool            `json:"in_store,omitempty"`
	Automatic    bool            `json:"automatic,omitempty"`
	Sale         bool            `json:"sale,omitempty"`
	JoinBy       int64           `json:"join_by,omitempty"`
	// OneCodePerOrder is as in Campaign.
	OneCodePerOrder bool `json:"one_code_per_order,omitempty" since:"9"`
	// Draft marks the campaign as a draft, inactive until SetCampaignEnabled.
	Draft bool `json:"draft,omitempty"`
	// Rule is the ordinal of a validation rule to assign, or 0.
	Rule uint32 `json:"rule,omitempty"`
	// MoreRules are additional rules.
	MoreRules []uint32 `json:"more_rules,omitempty"`
}

// SetCampaignEnabled enables or disables a campaign. It raises the fence even without a change,
// since an earlier identical command may be unacknowledged (P7).
type SetCampaignEnabled struct {
	Project  uint32 `json:"project"`
	Campaign uint32 `json:"campaign"`
	Enabled  bool   `json:"enabled"`
	// Basis, if nonzero, is the expected version. A mismatch returns Reevaluate.
	Basis uint64 `json:"basis,omitempty"`
}

// DeleteCampaign leaves a tombstone, freeing the name but never the ID or ordinal. An optional Job
// deletes the codes.
type DeleteCampaign struct {
	Project  uint32  `json:"project"`
	Campaign uint32  `json:"campaign"`
	Job      *NewJob `json:"job,omitempty"`
	// DraftOnly returns Reevaluate if the campaign has been launched.
	DraftOnly bool `json:"draft_only,omitempty"`
}

func (*CreateCampaign) kind() Kind     { return KindCreateCampaign }
func (*SetCampaignEnabled) kind() Kind { return KindSetCampaignEnabled }
func (*DeleteCampaign) kind() Kind     { return KindDeleteCampaign }

func (b *CreateCampaign) scope() (uint32, string) { return b.Project, b.Name }
func (b *DeleteCampaign) scope() (uint32, string) { return b.Project, "" }

// scope gives enabling and disabling separate key scopes.
func (b *SetCampaignEnabled) scope() (uint32, string) {
	return b.Project, toggleEvent("campaign", b.Enabled)
}

func (b *CreateCampaign) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.text("name", b.Name, 1, RefBytesMax)
	c.text("description", b.Description, 0, DescriptionBytesMax)
	c.text("source_id", b.SourceID, 0, RefBytesMax)
	c.word("campaign_type", b.CampaignType)
	c.word("type", b.Type)
	c.text("category", b.Category, 0, RefBytesMax)
	c.text("category_id", b.CategoryID, 0, RefBytesMax)
	c.atLeast("start", b.Start, 0)
	c.atLeast("end", b.End, 0)
	c.atLeast("join_by", b.JoinBy, 0)
	c.raw("metadata", b.Metadata, coupon.MetadataBytesMax)
	c.atLeast("vouchers_count", b.VouchersCount, 0)
	b.Voucher.check(&c)
	b.Job.check(&c)
	c.limits("limits", b.Limits)
	c.wordOrNone("time_zone", b.TimeZone)
	c.atLeast("session_seconds", b.SessionSeconds, 0)
	c.raw("schedule", b.Schedule, RawBytesMax)
	c.wordOrNone("published_for", b.PublishedFor)
	c.text("display_name", b.DisplayName, 0, DescriptionBytesMax)
	c.raw("display_names", b.DisplayNames, RawBytesMax)
	c.raw("referral", b.Referral, RawBytesMax)
	c.raw("tiers", b.Tiers, RawBytesMax)
	c.require(len(b.MoreRules) < CampaignRulesMax, "more_rules", "too many")
	return c.err
}

func (s *VoucherSpec) check(c *checker) {
	c.word("voucher.type", s.Type)
	c.require(len(s.Discount) <= RawBytesMax, "voucher.discount", "too long")
	c.atLeast("voucher.gift_amount", s.GiftAmount, 0)
	c.wordOrNone("voucher.gift_effect", s.GiftEffect)
	c.wordOrNone("voucher.currency", s.Currency)
	c.require(s.Quantity == Unlimited || s.Quantity >= 1, "voucher.quantity", "neither positive nor unlimited")
	c.atLeast("voucher.per_customer", s.PerCustomer, 0)
	c.raw("voucher.code_config", s.CodeConfig, RawBytesMax)
	c.raw("voucher.points_end", s.PointsEnd, RawBytesMax)
}

func (b *SetCampaignEnabled) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("campaign", b.Campaign)
	return c.err
}

func (b *DeleteCampaign) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("campaign", b.Campaign)
	b.Job.check(&c)
	return c.err
}

func (b *CreateCampaign) apply(x *txn) Reply {
	m, outcome := x.addCampaign(b, nil, func(prefix string, _ uint32) string { return x.mint(prefix) })
	if outcome != coupon.OK {
		return reject(outcome)
	}
	x.addJob(b.Project, m.Ordinal, b.Job)
	return x.doneIfFits(m.ID, m.Ordinal)
}

// addCampaign creates a campaign. listing may be nil. mint makes its id and that of its assignment.
func (x *txn) addCampaign(b *CreateCampaign, listing *Listing, mint func(prefix string, campaign uint32) string) (*Campaign, coupon.Outcome) {
	if x.project(b.Project) == nil {
		return nil, coupon.ResourceNotFound
	}
	m := b.Campaign()
	m.Listing = listing
	if name, sourceID := (View{&x.next}).TakenIDs(m); name || sourceID {
		return nil, coupon.DuplicateFound
	}
	for _, rule := range b.rules() {
		if x.rule(b.Project, rule) == nil {
			return nil, coupon.ResourceNotFound
		}
	}
	ordinal := uint32(x.next.campaigns.Len()) + 1
	m.ID, m.Ordinal = mint(coupon.PrefixCampaign, ordinal), ordinal
	m.Created, m.Updated = x.next.now, x.next.now
	m.CreatedIndex, m.Version = x.next.index, x.next.index

	for _, rule := range b.rules() {
		added := x.newAssignment(rule, m.Ordinal)
		added.ID = mint(coupon.PrefixRuleAssignment, ordinal)
		m.Rules = append(m.Rules, added)
	}
	x.next.putCampaign(nil, m)
	x.record("campaign.created", m.Project, m.ID, summary{Name: m.Name})
	return m, coupon.OK
}

// Campaign returns the campaign that the command creates, without its identity, times and rules.
func (b *CreateCampaign) Campaign() *Campaign {
	return &Campaign{
		Project: b.Project, SourceID: b.SourceID,
		Name: b.Name, Description: b.Description, DisplayName: b.DisplayName, DisplayNames: b.DisplayNames, CampaignType: b.CampaignType, Type: b.Type,
		Category: b.Category, CategoryID: b.CategoryID, Start: b.Start, End: b.End, Active: !b.Inactive && !b.Draft, Draft: b.Draft,
		Protected: b.Protected, Metadata: b.Metadata, Voucher: b.Voucher, VouchersCount: b.VouchersCount,
		Limits: b.Limits, TimeZone: b.TimeZone, SessionSeconds: b.SessionSeconds, Schedule: b.Schedule, PublicCodes: b.PublicCodes,
		Automatic: b.Automatic, Sale: b.Sale, JoinBy: b.JoinBy, OneCodePerOrder: b.OneCodePerOrder,
		Exclusive: b.Exclusive, InStore: b.InStore, AskPIN: b.AskPIN, Branches: b.Branches, Publishing: b.Publishing,
	}
}

func (x *txn) isSourceTaken(project uint32, sourceID string) bool {
	_, taken := View{&x.next}.CampaignBySourceID(project, sourceID)

	return taken
}

func (b *CreateCampaign) rules() []uint32 {
	if b.Rule == 0 {
		return nil
	}
	return append([]uint32{b.Rule}, b.MoreRules...)
}

// mintFor derives IDs from the ordinal, for commands that create several campaigns.
func (x *txn) mintFor(prefix string, campaign uint32) string {
	return x.next.cluster.derived.FormatCatalogID(prefix, idNumber(x.next.cluster.Generation, documentNumbers|uint64(campaign)))
}

func (b *SetCampaignEnabled) apply(x *txn) Reply {
	old := x.campaign(b.Project, b.Campaign)
	if old == nil {
		return reject(coupon.ResourceNotFound)
	}
	if b.Basis != 0 && b.Basis != old.Version {
		return reject(coupon.Reevaluate)
	}
	x.raiseFence(CampaignFence, old.Ordinal)
	if old.Active == b.Enabled {
		return x.done(old.ID, old.Ordinal)
	}
	m := *old
	m.Active, m.Updated, m.Version = b.Enabled, x.next.now, x.next.index
	m.Draft = false
	m.Archived = m.Archived && !b.Enabled
	x.retainProgram(old, &m)
	x.next.putCampaign(old, &m)
	x.record(toggleEvent("campaign", b.Enabled), m.Project, m.ID, summary{Name: m.Name})
	if leavesHistory := old.Archived && b.Enabled; leavesHistory && x.version >= Format6 {
		return x.doneIfFits(m.ID, m.Ordinal)
	}
	return x.done(m.ID, m.Ordinal)
}

func (b *DeleteCampaign) apply(x *txn) Reply {
	old := x.campaign(b.Project, b.Campaign)
	if old == nil {
		return reject(coupon.ResourceNotFound)
	}
	if b.DraftOnly && !old.Draft {
		return reject(coupon.Reevaluate)
	}
	m := *old
	m.Description, m.Metadata, m.Limits, m.Rules, m.Active = "", nil, nil, nil, false
	m.Deleted, m.Updated, m.Version = x.next.now, x.next.now, x.next.index
	x.next.putCampaign(old, &m)
	for _, d := range childrenOf(x.next.documentChildren, m.Ordinal|campaignBit) {
		x.retainTier(d, nil)
		x.next.dropDocument(d)
	}
	x.raiseFence(CampaignFence, m.Ordinal)
	x.record("campaign.deleted", m.Project, m.ID, summary{Name: m.Name})
	x.addJob(b.Project, m.Ordinal, b.Job)
	return x.done(m.ID, m.Ordinal)
}
