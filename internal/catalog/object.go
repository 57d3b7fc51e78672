package catalog

import (
	"encoding/hex"
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Published objects and their slices are immutable; a change publishes a copy (C5).
//
// Times are replicated Unix milliseconds. Ordinals start at 1, are never reused and are stored in
// shard records; 0 means none. Version is the catalog index of the last change, used for
// conditional updates.

// Cluster holds the identity and secrets of a cluster.
type Cluster struct {
	ID string `json:"id"`
	// Secret keys the slots, the filters and the public ids. It is never rotated
	// and never leaves the cluster; do not log a Cluster.
	Secret   Secret `json:"secret"`
	Slots    uint32 `json:"slots"`
	Shards   uint32 `json:"shards"`
	Currency string `json:"currency"` // default of new projects, ISO 4217
	Created  int64  `json:"created"`
	// Generation is embedded in new IDs. It is 0 before the first restore from backup.
	Generation uint16 `json:"generation,omitempty"`
	// SigningKey signs bearer tokens. Older tokens signed with Secret are accepted until
	// SecretSignsUntil.
	SigningKey       Secret `json:"signing_key,omitzero"`
	SecretSignsUntil int64  `json:"secret_signs_until,omitempty"`
	// FormerShards is the number of logs before a restore joined them, or 0.
	FormerShards uint32 `json:"former_shards,omitempty"`

	derived *coupon.Secret
}

// Derived returns the cached keys derived from Secret, for hashing and formatting IDs.
func (c *Cluster) Derived() *coupon.Secret { return c.derived }

// Project is a tenant: codes, campaigns and names are unique inside one.
type Project struct {
	ID       string `json:"id"`
	Ordinal  uint32 `json:"ordinal"`
	Name     string `json:"name"`
	Currency string `json:"currency"`
	// CaseSensitive and CodeVersion (of the normalisation) are fixed at the creation:
	// the slot of every code depends on them.
	CaseSensitive bool  `json:"case_sensitive"`
	CodeVersion   uint8 `json:"code_version"`
	// EmailIdentity selects how email addresses are matched: "mailbox" by destination mailbox,
	// otherwise case-insensitively.
	EmailIdentity string `json:"email_identity,omitempty"`
	// IdempotencySource is where the key of a redemption comes from when no
	// header gives one: "header", "tracking_id" or "order.source_id".
	IdempotencySource string `json:"idempotency_source"`
	// RollbackWindow is in milliseconds; 0 is unlimited.
	RollbackWindow int64 `json:"rollback_window"`
	// TimeZone is an IANA name, or empty for UTC. The proposer validates it; replicas never
	// interpret it.
	TimeZone string `json:"time_zone,omitempty"`
	// WholeDays treats a date without a time as a whole day. It is fixed at creation and unset in
	// projects of earlier releases.
	WholeDays bool `json:"whole_days,omitempty"`
	// SessionsPerCustomer limits a customer's reservations; 0 means unset.
	SessionsPerCustomer int64         `json:"sessions_per_customer,omitempty"`
	Stacking            StackingRules `json:"stacking_rules,omitzero"`
	// CancelRollsBack is a removed setting, which new projects store as true for older nodes.
	CancelRollsBack bool `json:"cancel_rolls_back,omitempty"`
	// GoodwillADay is the daily amount that a support member may credit to gift cards; 0 allows
	// none.
	GoodwillADay int64 `json:"goodwill_a_day,omitempty"`
	// CardSalesADay is the daily gift card sales limit of a key or member without the balances
	// permission; 0 allows none.
	CardSalesADay int64 `json:"card_sales_a_day,omitempty"`
	// QuestionsStop is a removed setting, which new projects store as true for older nodes.
	QuestionsStop bool `json:"questions_stop_imports,omitempty"`
	// DisplayName is the shop's public name.
	DisplayName string `json:"display_name,omitempty"`
	// SessionsTakeOver is a removed setting, which new projects store as true for older nodes.
	SessionsTakeOver bool     `json:"sessions_take_over,omitempty"`
	Releases         Releases `json:"releases,omitzero"`
	// Evaluation is a removed setting, which new projects store as 3 for older nodes; 0 means 1.
	Evaluation uint8 `json:"evaluation,omitempty"`
	// Defaults is the API name of the defaults for omitted request fields. Earlier releases left it empty.
	Defaults string `json:"defaults,omitempty"`
	// Compatibility, PricingCompatibility and ImportCompatibility selected the behaviour of an earlier
	// release. Only the migration reads them.
	Compatibility        string `json:"compatibility,omitempty"`
	PricingCompatibility string `json:"pricing_compatibility,omitempty"`
	ImportCompatibility  string `json:"import_compatibility,omitempty"`
	// Repricing is a removed setting, which new projects store as "as_sold" for older nodes.
	Repricing string `json:"repricing,omitempty"`
	// NewestPriceList is a removed setting. Older nodes need it to rank the lists that this release uploads.
	NewestPriceList bool `json:"newest_price_list,omitempty"`
	// SessionSeconds limits reservations of offers without a maximum of their own; 0 means unset.
	SessionSeconds int64 `json:"session_ttl_max,omitempty"`
	// QuoteTokensRevoked is the time of the last revocation, or 0. A token is valid if it has seen that.
	QuoteTokensRevoked int64 `json:"quote_tokens_revoked,omitempty" since:"9"`
	// Shipping and Fees identify order lines that are not merchandise.
	Shipping []string `json:"shipping,omitempty"`
	Fees     []string `json:"fees,omitempty"`
	// Upgraded is the time from which the removed settings are known not to apply: that of the
	// project's UpgradeProject, or of its creation or choice of defaults in format 9. It may be 0.
	Upgraded int64 `json:"upgraded,omitempty"`
	// HadParcels means that until then, each gift card payment could cover a separate part of its order.
	HadParcels bool `json:"had_parcels,omitempty"`
	// PublicKeys configures browser access with ClientKey keys.
	PublicKeys PublicKeys `json:"public_keys,omitzero"`
	Active     bool       `json:"active"`
	Created    int64      `json:"created"`
	Updated    int64      `json:"updated"`
	Version    uint64     `json:"version"`
}

// Releases selects the changes that require approval: campaigns, and budgets, card values and code
// counts from a threshold. 0 disables a threshold.
type Releases struct {
	Campaigns  bool  `json:"campaigns,omitempty"`
	BudgetFrom int64 `json:"budget_from,omitempty"`
	CardFrom   int64 `json:"card_from,omitempty"`
	CodesFrom  int64 `json:"codes_from,omitempty"`
}

// KeyClass selects the API that a key can access.
type KeyClass uint8

// The numbers are part of the log format.
const (
	ServerKey     KeyClass = 1
	ClientKey     KeyClass = 2
	ManagementKey KeyClass = 3
)

// Campaign is a promotion and the template of its codes.
type Campaign struct {
	ID          string `json:"id"`
	Ordinal     uint32 `json:"ordinal"`
	Project     uint32 `json:"project"`
	Name        string `json:"name"` // unique in the project among campaigns not deleted
	Description string `json:"description,omitempty"`
	// SourceID is the shop's own ID, if any. It is unique like Name.
	SourceID string `json:"source_id,omitempty"`
	// CampaignType and Type are opaque API values.
	CampaignType string `json:"campaign_type"`
	Type         string `json:"type"`
	Category     string `json:"category,omitempty"`
	CategoryID   string `json:"category_id,omitempty"`
	// Start and End are the validity interval [Start, End); 0 is unbounded.
	Start  int64 `json:"start,omitempty"`
	End    int64 `json:"end,omitempty"`
	Active bool  `json:"active"`
	// Draft marks a campaign that has never been active and can be tested.
	Draft bool `json:"draft,omitempty"`
	// Protected prevents deletion. The API layer enforces it.
	Protected bool            `json:"protected,omitempty"`
	Metadata  json.RawMessage `json:"metadata,omitempty"`
	Voucher   VoucherSpec     `json:"voucher"`
	// Former holds previous terms, newest first.
	Former []FormerTerms `json:"former,omitempty"`
	// Terms is the time of the last update that affected redemptions, or 0.
	Terms  int64   `json:"terms,omitempty"`
	Limits []Limit `json:"limits,omitempty"`
	// Schedule restricts validity between Start and End. It is opaque here.
	Schedule json.RawMessage `json:"schedule,omitempty"`
	// Rules are the validation rules, all of which must pass.
	Rules []RuleAssignment `json:"rules,omitempty"`
	// TimeZone applies to limit periods and the schedule. It defaults to the project's.
	TimeZone string `json:"time_zone,omitempty"`
	// SessionSeconds is the maximum reservation duration; 0 means unset.
	SessionSeconds int64 `json:"session_seconds,omitempty"`
	// PublicCodes marks the codes as not secret, so any caller gets the decline reason.
	PublicCodes bool `json:"public_codes,omitempty"`
	// AskPIN is the API value for when a card's PIN is required; empty means unset.
	AskPIN string `json:"ask_pin,omitempty"`
	// Branches lists the IDs of the stores where codes are valid; empty means all.
	Branches []string `json:"branch_ids,omitempty"`
	// DisplayName is shown to customers. DisplayNames holds opaque translations.
	DisplayName  string          `json:"display_name,omitempty"`
	DisplayNames json.RawMessage `json:"display_names,omitempty"`
	// Exclusive prevents combination with other discounts.
	Exclusive bool `json:"exclusive,omitempty"`
	// OneCodePerOrder prevents an order from combining the campaign's discount codes.
	OneCodePerOrder bool `json:"one_code_per_order,omitempty" since:"9"`
	// InStore makes the point of sale apply the promotion automatically.
	InStore bool `json:"in_store,omitempty"`
	// Automatic lets Scrip select the promotion's tiers for requests that opt in.
	Automatic bool `json:"automatic,omitempty"`
	// Sale makes an automatic promotion set the unit prices that all other offers start from.
	Sale bool `json:"sale,omitempty"`
	// Listing is set for a row of a price list.
	Listing *Listing `json:"listing,omitempty"`
	// JoinBy is the time from which only customers who have already joined can redeem, or 0.
	JoinBy int64 `json:"join_by,omitempty"`
	// EarlierEnd is set once the end of a campaign with gift cards has been brought forward.
	EarlierEnd *EarlierEnd `json:"earlier_end,omitempty" since:"9"`
	// Archived hides an ended or disabled campaign from the overview.
	Archived bool `json:"archived,omitempty"`
	Publishing
	// VouchersCount is the count requested at creation. The shards hold the actual count.
	VouchersCount int64 `json:"vouchers_count"`
	Created       int64 `json:"created"`
	Updated       int64 `json:"updated"`
	// Deleted is the deletion time, or 0. A tombstone drops the description, metadata, limits and
	// rules.
	Deleted int64 `json:"deleted,omitempty"`
	// CreatedIndex is the catalog index of the creation: a node that evaluates a code of
	// this campaign waits until it has applied it (P8).
	CreatedIndex uint64 `json:"birth"`
	Version      uint64 `json:"version"`
}

// Publishing configures the assignment of codes to customers.
type Publishing struct {
	// JoinOnce allows one code per customer.
	JoinOnce bool `json:"join_once,omitempty"`
	// AutoJoin issues a card to a customer who earns points without one.
	AutoJoin bool `json:"auto_join,omitempty"`
	// Tiers is the opaque loyalty tier expiration policy.
	Tiers json.RawMessage `json:"tiers,omitempty"`
	// Claimable lets customers claim a code in the customer portal.
	Claimable bool `json:"claimable,omitempty"`
	// PublishedFor is a code's ISO 8601 lifetime after assignment. Empty means the campaign's.
	PublishedFor string `json:"published_for,omitempty"`
	// Referral is the opaque reward configuration of a referral campaign.
	Referral json.RawMessage `json:"referral,omitempty"`
}

// Unlimited is the Quantity of a code that may be redeemed any number of times.
const Unlimited = -1

// VoucherSpec is the template of a campaign's codes.
type VoucherSpec struct {
	Type string `json:"type"`
	// Discount is encoded by package discount and opaque here.
	Discount   []byte `json:"discount,omitempty"`
	GiftAmount int64  `json:"gift_amount,omitempty"` // minor units of Currency, or points of a loyalty card
	GiftEffect string `json:"gift_effect,omitempty"`
	Currency   string `json:"currency,omitempty"`
	// Quantity is the limit of each code, ≥ 1, or Unlimited.
	Quantity int64 `json:"quantity"`
	// PerCustomer is the limit of each customer on each code; 0 is none.
	PerCustomer int64           `json:"per_customer,omitempty"`
	HolderOnly  bool            `json:"holder_only,omitempty"`
	CodeConfig  json.RawMessage `json:"code_config,omitempty"`
	// PointsEnd is the opaque points expiration policy.
	PointsEnd json.RawMessage `json:"points_end,omitempty"`
	// SharesSchema means that the campaign's metadata follows the voucher schema.
	SharesSchema bool `json:"shares_schema,omitempty"`
	// EffectUnsaid means that the discount's effect was defaulted, so responses omit it.
	EffectUnsaid bool `json:"effect_unsaid,omitempty"`
}

// FenceScope selects the evaluations that a fence invalidates.
type FenceScope uint8

// The numbers are part of the log format.
const (
	NoFence       FenceScope = 0
	ProjectFence  FenceScope = 1
	CampaignFence FenceScope = 2
)

// Fence is a pending fence. Its change must not be acknowledged until every shard has raised the
// project's or campaign's fence to Index (P7). The zero value is none.
type Fence struct {
	Scope   FenceScope `json:"scope"`
	Ordinal uint32     `json:"ordinal"`
	Index   uint64     `json:"index"`
}

// Record is an entry of the audit journal.
type Record struct {
	Seq   uint64 `json:"seq"`   // grows by one, starts at 1
	Index uint64 `json:"index"` // catalog index of the change
	// Generation and Seq identify the record uniquely, even across restores.
	Generation uint16 `json:"generation,omitempty"`

	Stamp   int64  `json:"stamp"`
	Kind    string `json:"kind"`            // "campaign.disabled"
	Actor   uint32 `json:"actor,omitempty"` // ordinal of the key, or ActorStaff with a member's; 0 is the node itself
	Project uint32 `json:"project,omitempty"`
	Object  string `json:"object"` // public id
	// Summary is a small JSON object: the name, and which fields changed. Never a
	// secret, never a hash of one.
	Summary json.RawMessage `json:"summary"`

	// By is the actor's name at the time. Chain is a hash of this and all earlier records.
	By      string    `json:"by,omitempty"`
	Changes []Change  `json:"changes,omitempty"`
	Chain   Digest256 `json:"chain,omitzero"`
}

// Secret is the cluster's 32 random bytes.
type Secret [coupon.SecretBytes]byte

// MarshalText writes hex.
func (s Secret) MarshalText() ([]byte, error) { return hexText(s[:]), nil }

// UnmarshalText reads exactly 64 hex digits.
func (s *Secret) UnmarshalText(text []byte) error { return fromHex(s[:], text) }

// String returns a redacted placeholder.
func (s Secret) String() string { return "[secret]" }

// GoString redacts the secret for %#v.
func (s Secret) GoString() string { return "[secret]" }

// Digest256 is a SHA-256 sum: of a token or of a spool file.
type Digest256 [32]byte

// MarshalText writes hex.
func (d Digest256) MarshalText() ([]byte, error) { return hexText(d[:]), nil }

// UnmarshalText reads exactly 64 hex digits.
func (d *Digest256) UnmarshalText(text []byte) error { return fromHex(d[:], text) }

func hexText(raw []byte) []byte { return hex.AppendEncode(nil, raw) }

func fromHex(into, text []byte) error {
	if len(text) != 2*len(into) {
		return fmt.Errorf("%d hex digits, want %d", len(text), 2*len(into))
	}
	_, err := hex.Decode(into, text)
	return err
}
