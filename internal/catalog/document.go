package catalog

import (
	"encoding/json"
	"math"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// Document is a project object with an opaque body, such as a product, segment or promotion tier.
// The catalog provides its ID, unique key, parent, version and listing.
type Document struct {
	ID      string       `json:"id"`
	Ordinal uint32       `json:"ordinal"`
	Project uint32       `json:"project"`
	Kind    DocumentKind `json:"kind"`
	// Key is an optional caller-defined name, such as a source ID, unique within the kind.
	Key string `json:"key,omitempty"`
	// Parent and Campaign are the owning document and campaign, or 0. Deletion cascades from
	// either.
	Parent   uint32          `json:"parent,omitempty"`
	Campaign uint32          `json:"campaign,omitempty"`
	Body     json.RawMessage `json:"body"`
	Created  int64           `json:"created"`
	Updated  int64           `json:"updated"`
	Version  uint64          `json:"version"`
}

// DocumentKind is the type of a document. The values are part of the log format.
type DocumentKind uint8

// To add a kind, append a number here and its row below.
const (
	DocumentProduct     DocumentKind = 1
	DocumentSKU         DocumentKind = 2
	DocumentCollection  DocumentKind = 3
	DocumentSegment     DocumentKind = 4
	DocumentCategory    DocumentKind = 5
	DocumentSchema      DocumentKind = 6 // of metadata
	DocumentTier        DocumentKind = 7 // of a promotion
	DocumentStack       DocumentKind = 8 // of promotion tiers
	DocumentReward      DocumentKind = 9
	DocumentEarningRule DocumentKind = 10
	DocumentAssignment  DocumentKind = 11 // of a reward to a campaign
	DocumentMembers     DocumentKind = 12 // a page of a segment's or collection's members
	DocumentTerms       DocumentKind = 13 // a validation rule and a schedule of a single code
	DocumentReferral    DocumentKind = 15 // referral reward progress of a campaign
	DocumentExport      DocumentKind = 14 // an export's parameters and progress
	DocumentBackup      DocumentKind = 17 // time of the last backup
	DocumentEarnings    DocumentKind = 16 // scan progress: orders for points, erasures for gift cards
	DocumentReferee     DocumentKind = 18 // a customer reported as referred
	DocumentFormer      DocumentKind = 19 // the name of a product collection that was deleted
	DocumentNode        DocumentKind = 20 // a node of the cluster

	DocumentStaff        DocumentKind = 21 // a team member
	DocumentStaffSession DocumentKind = 22 // a team member's session

	DocumentMail     DocumentKind = 23 // a queued email
	DocumentMailText DocumentKind = 24 // email templates for one language

	DocumentPortalEnds DocumentKind = 25 // revoked portal sessions and used links

	DocumentSavedFilter  DocumentKind = 26 // of a list in the console
	DocumentKeyUse       DocumentKind = 27 // last use of an API key
	DocumentWebhook      DocumentKind = 28 // a webhook endpoint
	DocumentWebhookState DocumentKind = 29 // its position and recent deliveries
	DocumentFormerStaff  DocumentKind = 30 // a former team member, by ordinal
	DocumentSink         DocumentKind = 31 // an outbound event queue
	DocumentSinkState    DocumentKind = 32 // its position
	DocumentSource       DocumentKind = 33 // an inbound command queue
	DocumentSourceState  DocumentKind = 34 // its position
	DocumentDeadLetter   DocumentKind = 35 // an invalid inbound message
	DocumentDueState     DocumentKind = 36 // progress of a project's scheduled tasks
	DocumentTimer        DocumentKind = 37 // a scheduled task of an order
	DocumentCardSales    DocumentKind = 38 // today's gift card sales of a key or member
	DocumentAutomations  DocumentKind = 39 // a project's automations
	DocumentLoyaltyTier  DocumentKind = 40 // of a loyalty program
	DocumentImportAnswer DocumentKind = 41 // a saved choice for an import column
	DocumentBeyondLimit  DocumentKind = 42 // a discount granted for a code that could not be redeemed
	DocumentRequest      DocumentKind = 43 // an approval request
	DocumentKept         DocumentKind = 44 // files for which a campaign reserves codes

	DocumentBranch DocumentKind = 50 // a store
	DocumentTill   DocumentKind = 51 // a register, with its keys and cashiers

	DocumentBacktest       DocumentKind = 60 // a backtest's parameters and progress
	DocumentBacktestReport DocumentKind = 61 // a chunk of its report

	DocumentPlan     DocumentKind = 62 // staged changes to promotions; see ApplyPlan
	DocumentPlanPage DocumentKind = 63 // a chunk of their content, or of an approval request's edit
)

// documentKinds holds each kind's ID prefix and journal name. quiet, if nonzero, is the log version
// from which the kind is not journaled, because its automatic writes would displace other records.
var documentKinds = [...]struct {
	prefix, name string
	quiet        uint32
}{
	DocumentProduct:      {prefix: coupon.PrefixProduct, name: "product"},
	DocumentSKU:          {prefix: coupon.PrefixSKU, name: "sku"},
	DocumentCollection:   {prefix: coupon.PrefixCollection, name: "product_collection"},
	DocumentSegment:      {prefix: coupon.PrefixSegment, name: "segment"},
	DocumentCategory:     {prefix: coupon.PrefixCategory, name: "category"},
	DocumentSchema:       {prefix: coupon.PrefixSchema, name: "metadata_schema"},
	DocumentTier:         {prefix: coupon.PrefixTier, name: "promotion_tier"},
	DocumentStack:        {prefix: coupon.PrefixStack, name: "promotion_stack"},
	DocumentReward:       {prefix: coupon.PrefixReward, name: "reward"},
	DocumentEarningRule:  {prefix: coupon.PrefixEarningRule, name: "earning_rule"},
	DocumentAssignment:   {prefix: coupon.PrefixRewardAssignment, name: "reward_assignment"},
	DocumentMembers:      {prefix: coupon.PrefixMembers, name: "members"},
	DocumentTerms:        {prefix: coupon.PrefixRuleAssignment, name: "voucher_terms"},
	DocumentReferral:     {prefix: coupon.PrefixReferral, name: "referral", quiet: auditVersion},
	DocumentExport:       {prefix: coupon.PrefixExport, name: "export"},
	DocumentBackup:       {prefix: coupon.PrefixBackup, name: "backup", quiet: auditVersion},
	DocumentEarnings:     {prefix: coupon.PrefixEarnings, name: "earnings", quiet: auditVersion},
	DocumentReferee:      {prefix: coupon.PrefixHolder, name: "referee"},
	DocumentFormer:       {prefix: coupon.PrefixCollection, name: "former_collection"},
	DocumentNode:         {prefix: coupon.PrefixNode, name: "node"},
	DocumentStaff:        {prefix: coupon.PrefixStaff, name: "staff_member"},
	DocumentStaffSession: {prefix: coupon.PrefixStaffSession, name: "staff_session"},
	DocumentMail:         {prefix: coupon.PrefixMail, name: "mail", quiet: 1},
	DocumentMailText:     {prefix: coupon.PrefixMailText, name: "mail_text"},
	DocumentPortalEnds:   {prefix: coupon.PrefixPortalEnds, name: "customer_sessions_ended", quiet: 1},
	DocumentSavedFilter:  {prefix: coupon.PrefixSavedFilter, name: "saved_filter", quiet: 1},
	DocumentKeyUse:       {prefix: coupon.PrefixKeyUse, name: "key_use", quiet: 1},
	DocumentWebhook:      {prefix: coupon.PrefixWebhook, name: "webhook"},
	DocumentWebhookState: {prefix: coupon.PrefixWebhookState, name: "webhook_state", quiet: 1},
	DocumentFormerStaff:  {prefix: coupon.PrefixStaff, name: "former_staff_member", quiet: 1},
	DocumentSink:         {prefix: coupon.PrefixSink, name: "sink"},
	DocumentSinkState:    {prefix: coupon.PrefixSinkState, name: "sink_state", quiet: 1},
	DocumentSource:       {prefix: coupon.PrefixSource, name: "source"},
	DocumentSourceState:  {prefix: coupon.PrefixSourceState, name: "source_state", quiet: 1},
	DocumentDeadLetter:   {prefix: coupon.PrefixDeadLetter, name: "dead_letter", quiet: 1},
	DocumentDueState:     {prefix: coupon.PrefixDue, name: "due_state", quiet: 1},
	DocumentTimer:        {prefix: coupon.PrefixDue, name: "timer", quiet: 1},
	DocumentCardSales:    {prefix: coupon.PrefixDue, name: "card_sales", quiet: 1},
	DocumentAutomations:  {prefix: coupon.PrefixDue, name: "automations"},
	DocumentLoyaltyTier:  {prefix: coupon.PrefixLoyaltyTier, name: "loyalty_tier"},
	DocumentImportAnswer: {prefix: coupon.PrefixImportAnswer, name: "import_answer"},
	DocumentBeyondLimit:  {prefix: coupon.PrefixBeyondLimit, name: "sold_beyond_limit", quiet: 1},
	DocumentRequest:      {prefix: coupon.PrefixAsked, name: "request"},
	DocumentKept:         {prefix: coupon.PrefixKept, name: "kept_codes"},
	DocumentBranch:       {prefix: coupon.PrefixBranch, name: "branch"},
	DocumentTill:         {prefix: coupon.PrefixTill, name: "till"},

	DocumentBacktest:       {prefix: "bt_", name: "backtest", quiet: 1},
	DocumentBacktestReport: {prefix: "btr_", name: "backtest_report", quiet: 1},

	DocumentPlan:     {prefix: "plan_", name: "promotion_plan", quiet: 1},
	DocumentPlanPage: {prefix: "plnp_", name: "promotion_plan_page", quiet: 1},
}

func (k DocumentKind) known() bool { return int(k) < len(documentKinds) && documentKinds[k].name != "" }

// String is the name in the journal.
func (k DocumentKind) String() string {
	if !k.known() {
		return "unknown"
	}
	return documentKinds[k].name
}

// PutDocument creates or replaces a document. It returns DuplicateFound if Key is taken within the
// kind.
type PutDocument struct {
	Project uint32       `json:"project"`
	Kind    DocumentKind `json:"kind"`
	// Document is the ordinal to replace, or 0 to create. Basis is its expected version; a mismatch
	// returns Reevaluate. Parents cannot change.
	Document uint32          `json:"document,omitempty"`
	Basis    uint64          `json:"basis,omitempty"`
	Key      string          `json:"key,omitempty"`
	Parent   uint32          `json:"parent,omitempty"`
	Campaign uint32          `json:"campaign,omitempty"`
	Body     json.RawMessage `json:"body"`
	// Fence selects the redemptions that must observe the change.
	Fence FenceScope `json:"fence,omitempty"`
}

// DeleteDocument deletes a document and its descendants.
type DeleteDocument struct {
	Project  uint32       `json:"project"`
	Kind     DocumentKind `json:"kind"`
	Document uint32       `json:"document"`
	Fence    FenceScope   `json:"fence,omitempty"`
}

func (*PutDocument) kind() Kind    { return KindPutDocument }
func (*DeleteDocument) kind() Kind { return KindDeleteDocument }

func (b *PutDocument) scope() (uint32, string)    { return b.Project, string(rune(b.Kind)) }
func (b *DeleteDocument) scope() (uint32, string) { return b.Project, string(rune(b.Kind)) }

func (b *PutDocument) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.require(b.Kind.known(), "kind", "unknown")
	c.text("key", b.Key, 0, RefBytesMax)
	c.require(len(b.Body) > 0, "body", "missing")
	c.raw("body", b.Body, RawBytesMax)
	c.require(b.Fence <= CampaignFence, "fence", "unknown scope")
	return c.err
}

func (b *DeleteDocument) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("document", b.Document)
	c.require(b.Kind.known(), "kind", "unknown")
	c.require(b.Fence <= CampaignFence, "fence", "unknown scope")
	return c.err
}

func (b *PutDocument) apply(x *txn) Reply {
	if x.project(b.Project) == nil {
		return reject(coupon.ResourceNotFound)
	}
	d, old, outcome := x.prepareDocument(b)
	if outcome != coupon.OK {
		return reject(outcome)
	}
	x.retainTier(old, d)
	x.retainProgramDocument(old, d)
	x.next.putDocument(old, d)
	x.raiseForDocument(b.Fence, d)
	change := ".updated"
	if old == nil {
		change = ".created"
	}
	x.recordDocument(d, change)
	return x.doneIfFits(d.ID, d.Ordinal)
}

func (x *txn) prepareDocument(b *PutDocument) (d, old *Document, outcome coupon.Outcome) {
	holder, taken := x.next.documentKeys.Get(documentKey(b.Project, b.Kind, b.Key))
	if taken && b.Key != "" && holder.Ordinal != b.Document {
		return nil, nil, coupon.DuplicateFound
	}
	if d, old, outcome = x.newDocument(b); outcome == coupon.OK {
		d.Key, d.Body, d.Updated, d.Version = b.Key, b.Body, x.next.now, x.next.index
	}
	return d, old, outcome
}

func (x *txn) newDocument(b *PutDocument) (d, old *Document, outcome coupon.Outcome) {
	if b.Document != 0 {
		old = x.document(b.Project, b.Kind, b.Document)
		switch {
		case old == nil:
			return nil, nil, coupon.ResourceNotFound
		case old.Version != b.Basis:
			return nil, nil, coupon.Reevaluate
		}
		changed := *old
		return &changed, old, coupon.OK
	}
	if b.Campaign != 0 && x.campaign(b.Project, b.Campaign) == nil {
		return nil, nil, coupon.ResourceNotFound
	}
	if parent, ok := x.next.documents.Get(key32(b.Parent)); b.Parent != 0 && (!ok || parent.Project != b.Project) {
		return nil, nil, coupon.ResourceNotFound
	}
	if x.next.lastDocument == math.MaxUint32 {
		return nil, nil, coupon.CapacityExceeded
	}
	x.next.lastDocument++
	return &Document{ID: x.mint(documentKinds[b.Kind].prefix), Ordinal: x.next.lastDocument, Project: b.Project, Kind: b.Kind,
		Parent: b.Parent, Campaign: b.Campaign, Created: x.next.now}, nil, coupon.OK
}

func (x *txn) raiseForDocument(scope FenceScope, d *Document) {
	switch {
	case scope == CampaignFence && d.Campaign != 0:
		x.raiseFence(CampaignFence, d.Campaign)
	case scope != NoFence:
		x.raiseFence(ProjectFence, d.Project)
	default:
		x.raiseSoftFence(d)
	}
}

func (b *DeleteDocument) apply(x *txn) Reply {
	d := x.document(b.Project, b.Kind, b.Document)
	if d == nil {
		return reject(coupon.ResourceNotFound)
	}
	x.retainTier(d, nil)
	x.retainProgramDocument(d, nil)
	x.next.dropDocument(d)
	x.raiseForDocument(b.Fence, d)
	x.recordDocument(d, ".deleted")
	return x.done(d.ID, d.Ordinal)
}

func (x *txn) recordDocument(d *Document, change string) {
	if quiet := documentKinds[d.Kind].quiet; quiet == 0 || x.version < quiet {
		x.record(d.Kind.String()+change, d.Project, d.ID, summary{Name: d.Key})
	}
}

func (x *txn) document(project uint32, kind DocumentKind, ordinal uint32) *Document {
	d, ok := x.next.documents.Get(key32(ordinal))
	if !ok || d.Project != project || d.Kind != kind {
		return nil
	}
	return d
}
