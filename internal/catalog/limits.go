package catalog

import "github.com/scrip-engine/scrip/internal/coupon"

// Catalog limits (P10). Counts are checked in Apply, where replicas agree. Lengths are checked by
// Encode and Decode. Lowering a limit would make committed commands unreadable, so limits may only
// grow, with a new command version.
//
// From format 6, the counts exclude products and the history; see usage.go.
const (
	// ProjectsMax bounds the tenants and environments of one organization.
	ProjectsMax = 1_000
	// KeysMax bounds the unrevoked keys.
	KeysMax = 10_000
	// CampaignsMax bounds the live campaigns. At 1 KiB each, they total 100 MB and take a second to
	// snapshot.
	CampaignsMax = 100_000
	// LiveTiersMax bounds a project's running and scheduled promotion tiers, and thus the offer index
	// and the work for a cart that matches every tier. Rows that are Listing.Newest count only
	// against CampaignsMax.
	LiveTiersMax = 10_000
	// ProductsMax bounds the products and SKUs together, and ProductBytesMax their encoded size.
	ProductsMax     = 1_000_000
	ProductBytesMax = 1 << 30
	// historyBytesMax is enough for 30 years of 2,000 promotions a week. It also keeps campaign
	// ordinals within the 24 bits that the shards store.
	historyBytesMax = 4 << 30
	// RulesMax bounds the live validation rules. One for each campaign is enough.
	RulesMax = CampaignsMax
	// RuleVersionsMax bounds a rule's earlier versions: enough for weekly changes during a return
	// period.
	RuleVersionsMax = 8
	// DocumentsMax bounds the live documents.
	DocumentsMax = 100_000
	// documentIDsMax and its reserve keep document ordinals below campaignBit and ActorStaff.
	documentIDsMax = 1_750_000_000
	// CampaignRulesMax bounds a campaign's validation rules, all of which run on every redemption.
	CampaignRulesMax = 5
	// JobsMax bounds retained jobs; the oldest finished one is evicted. JobsActiveMax bounds
	// unfinished jobs, which each hold a spool file and share one low-priority lane.
	JobsMax       = 10_000
	JobsActiveMax = 256
	// StateBytesMax bounds all live objects together, in encoded bytes: every
	// node holds them in memory and a snapshot writes them whole.
	StateBytesMax = 256 << 20
	// JournalMax is how many records stay readable; the oldest is dropped after
	// that and a reader sees the gap (C8). At about 300 bytes each: 6 MB.
	JournalMax = 20_000
	// ReceiptsMax bounds client idempotency keys before format 6: over one change per second for a day.
	ReceiptsMax = 100_000
	// dailyReceiptsMax replaces it from format 6, so that every product can be written once a day.
	dailyReceiptsMax = ProductsMax
	// MintedReceiptsMax bounds generated keys. They serve only internal retries, so the oldest is
	// evicted.
	MintedReceiptsMax = 10_000
	// LimitsMax bounds a campaign's limits, each a counter charged per redemption. It covers uses
	// and budget per code, customer and campaign, daily and in total.
	LimitsMax = 16
	// CategoriesMax bounds each category list of the stacking rules.
	CategoriesMax = 64
	// NotGoodsMax bounds Project.Shipping and Project.Fees.
	NotGoodsMax = 100
	// OriginsMax bounds the origins allowed to use a project's public keys.
	OriginsMax = 100
	// PageMax is the maximum page size.
	PageMax = 1_000
)

const (
	// ReceiptMillis is the retention required by P3 plus the largest clock jump, so that one jump
	// cannot shorten the 24 hours.
	ReceiptMillis = coupon.KeyMemoryMillis + coupon.StampJumpMillisMax
	// MintedReceiptMillis is the retention of generated keys.
	MintedReceiptMillis = coupon.MintedKeyMillis
	// receiptsSweptPerCommand exceeds the one receipt that a command adds, so the table drains at a
	// bounded cost.
	receiptsSweptPerCommand = 2
)

const (
	// CommandBytesMax holds the largest job result with room to spare and stays
	// far below an entry's bound.
	CommandBytesMax = 256 << 10
	// RefBytesMax bounds names, app ids and spool names.
	RefBytesMax = coupon.NameBytesMax
	// WordBytesMax bounds enum values such as roles, types, currencies and reasons.
	WordBytesMax = 64
	// DescriptionBytesMax bounds descriptions to about a paragraph.
	DescriptionBytesMax = 4 << 10
	// RawBytesMax bounds each piece of opaque JSON or bytes: a code configuration,
	// an encoded discount, a job's parameters. Metadata has coupon.MetadataBytesMax.
	RawBytesMax = 16 << 10
	// RawDepthMax keeps opaque JSON far from the nesting at which encoding/json
	// gives up (10,000): a record must decode wherever it is nested.
	RawDepthMax = coupon.JSONDepthMax
	// ScopesMax is how many scopes a key may carry, and how many networks.
	ScopesMax = 32
	// FailuresMax is how many failures of a job are kept as a sample; the counts
	// are exact, the full list is a file.
	FailuresMax = 100
	// FailureCodeBytesMax bounds Failure.Code. A full sample, escaped at six bytes per byte, must
	// fit in a command, or the job could not finish.
	FailureCodeBytesMax = 256
	// frameBytesMax bounds one object in a snapshot: the largest is a job with a
	// full sample of failures, some of it escaped.
	frameBytesMax = 4 << 20
)
