package catalog

import (
	"encoding/hex"
	"encoding/json"
	"fmt"

	"github.com/scrip-engine/scrip/coupon"
)

// Everything below is immutable once a View shows it: a change publishes a new
// object and leaves the old one to whoever still reads it (C5). Callers must not
// write into objects, nor into the slices they hold.
//
// Times are unix milliseconds, stamped by the log. An Ordinal is small, starts at
// 1, is never reused and is what shard records store; 0 means none. Version is
// the catalog index of the last change, and the basis an update may ask for.

// Cluster is what was fixed when the data directory was made.
type Cluster struct {
	ID string `json:"id"`
	// Secret keys the slots, the filters and the public ids. It is never rotated
	// and never leaves the cluster; do not log a Cluster.
	Secret   Secret `json:"secret"`
	Slots    uint32 `json:"slots"`
	Shards   uint32 `json:"shards"`
	Currency string `json:"currency"` // default of new projects, ISO 4217
	Created  int64  `json:"created"`
	// Generation goes into the ids that are given out now; 0 before the first
	// restore from a backup.
	Generation uint16 `json:"generation,omitempty"`
	// SigningKey signs bearer tokens. SecretSignsUntil is until when those that Secret
	// has signed are accepted, as it did before there was a key for them.
	SigningKey       Secret `json:"signing_key,omitzero"`
	SecretSignsUntil int64  `json:"secret_signs_until,omitempty"`
	// FormerShards is how many logs the directory had before a restore made one of them; 0 if none did.
	FormerShards uint32 `json:"former_shards,omitempty"`

	derived *coupon.Secret
}

// Derived returns the keys made from Secret, prepared once; it is what hashes,
// places and formats ids.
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
	// EmailIdentity says when two e-mail addresses are one customer: "mailbox" when mail
	// to both ends up in one, else when they are the same but for letter case.
	EmailIdentity string `json:"email_identity,omitempty"`
	// IdempotencySource is where the key of a redemption comes from when no
	// header gives one: "header", "tracking_id" or "order.source_id".
	IdempotencySource string `json:"idempotency_source"`
	// RollbackWindow in milliseconds; 0 is none: a rollback is never too late.
	RollbackWindow int64 `json:"rollback_window"`
	// TimeZone is an IANA name that was known to whoever proposed it. What it means on
	// which day is not for a replica to decide. Empty is UTC.
	TimeZone string `json:"time_zone,omitempty"`
	// WholeDays: a start or an end without a time is a whole day. It is fixed at the creation, and
	// projects of earlier releases do not have it.
	WholeDays bool `json:"whole_days,omitempty"`
	// SessionsPerCustomer is how many reservations a customer may have; 0 was not said.
	SessionsPerCustomer int64         `json:"sessions_per_customer,omitempty"`
	Stacking            StackingRules `json:"stacking_rules,omitzero"`
	// CancelRollsBack: an order that is cancelled gives back what was redeemed on it.
	CancelRollsBack bool `json:"cancel_rolls_back,omitempty"`
	// GoodwillADay is how much a member of support may put on gift cards in a day; 0 is nothing.
	GoodwillADay int64 `json:"goodwill_a_day,omitempty" since:"2"`
	// CardSalesADay is for how much each key or member may sell gift cards in a day who may not change balances; 0 is nothing.
	CardSalesADay int64 `json:"card_sales_a_day,omitempty" since:"3"`
	// QuestionsStop: a list with open questions is not imported.
	QuestionsStop bool `json:"questions_stop_imports,omitempty" since:"3"`
	// DisplayName is what people call the shop.
	DisplayName string `json:"display_name,omitempty" since:"3"`
	// SessionsTakeOver: a session takes over what others of the same customer have reserved.
	SessionsTakeOver bool     `json:"sessions_take_over,omitempty" since:"3"`
	Releases         Releases `json:"releases,omitzero" since:"3"`
	// Evaluation is by which rules new discounts are computed, where they do not say it; 0 is 1.
	Evaluation uint8 `json:"evaluation,omitempty" since:"3"`
	// Defaults says whose defaults hold where a request says nothing, in the API's word; empty is Scrip's.
	Defaults string `json:"defaults,omitempty" since:"3"`
	// Compatibility is the release whose behaviour an administrator has chosen. Empty means the
	// one that the engine determined from the data.
	Compatibility string `json:"compatibility,omitempty" since:"4"`
	// Shipping and Fees name lines of orders that are no goods.
	Shipping []string `json:"shipping,omitempty" since:"3"`
	Fees     []string `json:"fees,omitempty" since:"3"`
	// PublicKeys says what shoppers' browsers may do with keys of the class ClientKey.
	PublicKeys PublicKeys `json:"public_keys,omitzero"`
	Active     bool       `json:"active"`
	Created    int64      `json:"created"`
	Updated    int64      `json:"updated"`
	Version    uint64     `json:"version"`
}

// Releases say what a second person has to release: campaigns, and budgets, cards and numbers of codes from a bound on. 0 is none.
type Releases struct {
	Campaigns  bool  `json:"campaigns,omitempty"`
	BudgetFrom int64 `json:"budget_from,omitempty"`
	CardFrom   int64 `json:"card_from,omitempty"`
	CodesFrom  int64 `json:"codes_from,omitempty"`
}

// KeyClass says which surface a key opens.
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
	// CampaignType and Type are the API's words, opaque here.
	CampaignType string `json:"campaign_type"`
	Type         string `json:"type"`
	Category     string `json:"category,omitempty"`
	CategoryID   string `json:"category_id,omitempty"`
	// Start is the first millisecond in which codes work, End the first in which
	// they no longer do; 0 means no such bound.
	Start  int64 `json:"start,omitempty"`
	End    int64 `json:"end,omitempty"`
	Active bool  `json:"active"`
	// Draft is a campaign that has never been active: it may be tried out.
	Draft bool `json:"draft,omitempty"`
	// Protected campaigns are refused deletion by the surface, not by the catalog.
	Protected bool            `json:"protected,omitempty"`
	Metadata  json.RawMessage `json:"metadata,omitempty"`
	Voucher   VoucherSpec     `json:"voucher"`
	// Former are the terms of the codes before they were changed, newest first.
	Former []FormerTerms `json:"former,omitempty"`
	// Terms is when an update last changed what decides about the codes, 0 for never.
	Terms  int64   `json:"terms,omitempty"`
	Limits []Limit `json:"limits,omitempty"`
	// Schedule says when codes work between Start and End, in the API's words, opaque here.
	Schedule json.RawMessage `json:"schedule,omitempty"`
	// Rules are the validation rules that its redemptions must meet, all of them.
	Rules []RuleAssignment `json:"rules,omitempty"`
	// TimeZone is that of the limits' periods and of the schedule, as in Project; empty is
	// the project's.
	TimeZone string `json:"time_zone,omitempty"`
	// SessionSeconds is how long a reservation lasts at most; 0 was not said.
	SessionSeconds int64 `json:"session_seconds,omitempty"`
	// PublicCodes says that its codes are no secret: whoever tries one is told why it is
	// refused.
	PublicCodes bool `json:"public_codes,omitempty"`
	// AskPIN says when its cards with a PIN need that, in the API's words; empty was not said.
	AskPIN string `json:"ask_pin,omitempty"`
	// Branches has the ids of those in which its codes hold; none is everywhere.
	Branches []string `json:"branch_ids,omitempty"`
	// DisplayName is what customers read, and DisplayNames the same by language, opaque here.
	DisplayName  string          `json:"display_name,omitempty"`
	DisplayNames json.RawMessage `json:"display_names,omitempty"`
	// Exclusive: no other discount applies beside one of it.
	Exclusive bool `json:"exclusive,omitempty"`
	Publishing
	// VouchersCount is what was asked for at creation. How many codes there are
	// is counted in the shards.
	VouchersCount int64 `json:"vouchers_count"`
	Created       int64 `json:"created"`
	Updated       int64 `json:"updated"`
	// Deleted is 0 while the campaign lives. A tombstone keeps what redemptions
	// refer to and loses description, metadata, limits and rules.
	Deleted int64 `json:"deleted,omitempty"`
	// CreatedIndex is the catalog index of the creation: a node that evaluates a code of
	// this campaign waits until it has applied it (P8).
	CreatedIndex uint64 `json:"birth"`
	Version      uint64 `json:"version"`
}

// Publishing says how codes of a campaign become a customer's.
type Publishing struct {
	// JoinOnce: one code for each customer.
	JoinOnce bool `json:"join_once,omitempty"`
	// AutoJoin: who earns points in a program, and has no card, gets one.
	AutoJoin bool `json:"auto_join,omitempty" since:"3"`
	// Tiers says for how long members of a program keep their tiers, in the API's words, opaque here.
	Tiers json.RawMessage `json:"tiers,omitempty" since:"3"`
	// Claimable: customers may take one for themselves, on their own page.
	Claimable bool `json:"claimable,omitempty" since:"2"`
	// PublishedFor is how long a code lasts from then on, an ISO 8601 duration; empty: as long
	// as the campaign.
	PublishedFor string `json:"published_for,omitempty"`
	// Referral is what referrers get, in the API's words; none for a campaign of another type.
	Referral json.RawMessage `json:"referral,omitempty"`
}

// Unlimited is the Quantity of a code that may be redeemed any number of times.
const Unlimited = -1

// VoucherSpec is what codes of a campaign are made with.
type VoucherSpec struct {
	Type string `json:"type"`
	// Discount is encoded by package promo and never looked into here.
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
	// PointsEnd says when the points of loyalty cards end. The catalog never looks into it.
	PointsEnd json.RawMessage `json:"points_end,omitempty"`
	// SharesSchema: the metadata of the campaign meet the schema of vouchers.
	SharesSchema bool `json:"shares_schema,omitempty" since:"3"`
	// EffectUnsaid: Discount has its effect by default, and answers leave that out.
	EffectUnsaid bool `json:"effect_unsaid,omitempty" since:"3"`
}

// FenceScope says whose evaluations a fence makes stale.
type FenceScope uint8

// The numbers are part of the log format.
const (
	NoFence       FenceScope = 0
	ProjectFence  FenceScope = 1
	CampaignFence FenceScope = 2
)

// Fence is a raise that the shards owe to a change: until every shard has raised
// its fence of this project or campaign to Index, the change must not be
// acknowledged (P7). The zero value is none.
type Fence struct {
	Scope   FenceScope `json:"scope"`
	Ordinal uint32     `json:"ordinal"`
	Index   uint64     `json:"index"`
}

// Record is one entry of the catalog's journal: who changed what, when.
type Record struct {
	Seq   uint64 `json:"seq"`   // grows by one, starts at 1
	Index uint64 `json:"index"` // catalog index of the change
	// Generation was in force when the record was written: with Seq it is a number
	// that no other record of the cluster has, also after a restore.
	Generation uint16 `json:"generation,omitempty"`

	Stamp   int64  `json:"stamp"`
	Kind    string `json:"kind"`            // "campaign.disabled"
	Actor   uint32 `json:"actor,omitempty"` // ordinal of the key, or ActorStaff with a member's; 0 is the node itself
	Project uint32 `json:"project,omitempty"`
	Object  string `json:"object"` // public id
	// Summary is a small JSON object: the name, and which fields changed. Never a
	// secret, never a hash of one.
	Summary json.RawMessage `json:"summary"`

	// By names the actor as it was called then. Chain covers this record and all before it: see audit.go.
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

// String hides the secret from anything that prints by accident.
func (s Secret) String() string { return "[secret]" }

// GoString hides it from %#v.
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
