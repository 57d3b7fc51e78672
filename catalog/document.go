package catalog

import (
	"encoding/json"
	"math"

	"github.com/scrip-engine/scrip/coupon"
)

// Document is an object of a project whose content the catalog stores and never looks
// into: a product, a segment, a promotion tier. What all of them need is written once:
// ids, a key that is unique among those of a kind, a parent, versions and lists.
type Document struct {
	ID      string       `json:"id"`
	Ordinal uint32       `json:"ordinal"`
	Project uint32       `json:"project"`
	Kind    DocumentKind `json:"kind"`
	// Key is the name by which the caller knows it, such as a source id; empty is none.
	Key string `json:"key,omitempty"`
	// Parent is the document that it belongs to, Campaign the campaign; 0 is none. It is
	// deleted with either.
	Parent   uint32          `json:"parent,omitempty"`
	Campaign uint32          `json:"campaign,omitempty"`
	Body     json.RawMessage `json:"body"`
	Created  int64           `json:"created"`
	Updated  int64           `json:"updated"`
	Version  uint64          `json:"version"`
}

// DocumentKind says what a document is. The numbers are part of the log format.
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
	DocumentMembers     DocumentKind = 12 // a part of the list of a segment or a collection
	DocumentTerms       DocumentKind = 13 // a validation rule and a schedule of a single code
	DocumentReferral    DocumentKind = 15 // how far the redemptions of a campaign were rewarded
	DocumentExport      DocumentKind = 14 // what was asked for, and how far it is
	DocumentBackup      DocumentKind = 17 // when the newest backup was made
	DocumentEarnings    DocumentKind = 16 // how far the orders of a project were looked at for points, and erased customers for gift cards
	DocumentReferee     DocumentKind = 18 // a customer who was said to be brought by a referral code
	DocumentFormer      DocumentKind = 19 // the name of a product collection that was deleted
	DocumentNode        DocumentKind = 20 // a node of the cluster

	DocumentStaff        DocumentKind = 21 // somebody who works with the offers
	DocumentStaffSession DocumentKind = 22 // of hers

	DocumentMail     DocumentKind = 23 // that is to be sent
	DocumentMailText DocumentKind = 24 // what the mails of a project say, in a language

	DocumentPortalEnds DocumentKind = 25 // sessions of customers that were ended, and links that were used

	DocumentSavedFilter  DocumentKind = 26 // of a list in the console
	DocumentKeyUse       DocumentKind = 27 // when a key was used last
	DocumentWebhook      DocumentKind = 28 // where events are sent
	DocumentWebhookState DocumentKind = 29 // of it: up to where, and what came of the last ones
	DocumentFormerStaff  DocumentKind = 30 // who somebody was who has left the team, by her ordinal
	DocumentSink         DocumentKind = 31 // a queue that events go to
	DocumentSinkState    DocumentKind = 32 // up to where
	DocumentSource       DocumentKind = 33 // a queue that commands come from
	DocumentSourceState  DocumentKind = 34 // up to where
	DocumentDeadLetter   DocumentKind = 35 // a message of it that is no command
	DocumentDueState     DocumentKind = 36 // how far the server has come with what is due in a project
	DocumentTimer        DocumentKind = 37 // when an order has something due
	DocumentCardSales    DocumentKind = 38 // what a key or a member has sold in gift cards today
	DocumentAutomations  DocumentKind = 39 // what happens by itself in a project
	DocumentLoyaltyTier  DocumentKind = 40 // of a loyalty program
	DocumentImportAnswer DocumentKind = 41 // what somebody has said of a column of a list
	DocumentBeyondLimit  DocumentKind = 42 // what a shop has given for a code that could not be redeemed
	DocumentRequest      DocumentKind = 43 // what one person has asked for, and another one decides
	DocumentKept         DocumentKind = 44 // the files for which a campaign keeps codes

	DocumentBranch DocumentKind = 50 // a store of the shop
	DocumentTill   DocumentKind = 51 // of a branch, with its keys and cashiers
)

// documentKinds has the prefix of the ids, and the name in the catalog's journal. quiet is the active
// version of the log since which a kind leaves no record there: there is so much of it, and nobody's
// doing, that it would push out all others. 0 is never.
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
}

func (k DocumentKind) known() bool { return int(k) < len(documentKinds) && documentKinds[k].name != "" }

// String is the name in the journal.
func (k DocumentKind) String() string {
	if !k.known() {
		return "unknown"
	}
	return documentKinds[k].name
}

// PutDocument creates a document, or replaces one that exists. The key must be free
// among the documents of the kind: else it is DuplicateFound.
type PutDocument struct {
	Project uint32       `json:"project"`
	Kind    DocumentKind `json:"kind"`
	// Document is what is replaced, 0 for a new one. Basis is the version that the new
	// state was made from; another one is Reevaluate. A document keeps its parents.
	Document uint32          `json:"document,omitempty"`
	Basis    uint64          `json:"basis,omitempty"`
	Key      string          `json:"key,omitempty"`
	Parent   uint32          `json:"parent,omitempty"`
	Campaign uint32          `json:"campaign,omitempty"`
	Body     json.RawMessage `json:"body"`
	// Fence says whose redemptions must not overtake the change: those of Campaign, or of
	// the whole project.
	Fence FenceScope `json:"fence,omitempty"`
}

// DeleteDocument removes a document and all that belong to it.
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
	c.that(b.Kind.known(), "kind", "unknown")
	c.text("key", b.Key, 0, RefBytesMax)
	c.that(len(b.Body) > 0, "body", "missing")
	c.raw("body", b.Body, RawBytesMax)
	c.that(b.Fence <= CampaignFence, "fence", "unknown scope")
	return c.err
}

func (b *DeleteDocument) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.ordinal("document", b.Document)
	c.that(b.Kind.known(), "kind", "unknown")
	c.that(b.Fence <= CampaignFence, "fence", "unknown scope")
	return c.err
}

func (b *PutDocument) apply(x *txn) Reply {
	if x.project(b.Project) == nil {
		return refuse(coupon.ResourceNotFound)
	}
	d, old, refusal := x.fill(b)
	if refusal != coupon.OK {
		return refuse(refusal)
	}
	x.next.putDocument(old, d)
	x.raiseForDocument(b.Fence, d)
	change := ".updated"
	if old == nil {
		change = ".created"
	}
	x.recordDocument(d, change)
	return x.doneIfRoom(d.ID, d.Ordinal)
}

// fill returns the document as the command wants it, and what it replaces.
func (x *txn) fill(b *PutDocument) (d, old *Document, refusal coupon.Outcome) {
	holder, taken := x.next.documentKeys.at(documentKey(b.Project, b.Kind, b.Key))
	if taken && b.Key != "" && holder.Ordinal != b.Document {
		return nil, nil, coupon.DuplicateFound
	}
	if d, old, refusal = x.newDocument(b); refusal == coupon.OK {
		d.Key, d.Body, d.Updated, d.Version = b.Key, b.Body, x.next.now, x.next.index
	}
	return d, old, refusal
}

// newDocument returns the document that the command fills in, and what it replaces.
func (x *txn) newDocument(b *PutDocument) (d, old *Document, refusal coupon.Outcome) {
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
	if parent, ok := x.next.documents.at(key32(b.Parent)); b.Parent != 0 && (!ok || parent.Project != b.Project) {
		return nil, nil, coupon.ResourceNotFound
	}
	if x.next.documents.size() >= DocumentsMax || x.next.lastDocument == math.MaxUint32 {
		return nil, nil, coupon.CapacityExceeded
	}
	x.next.lastDocument++
	return &Document{ID: x.mint(documentKinds[b.Kind].prefix), Ordinal: x.next.lastDocument, Project: b.Project, Kind: b.Kind,
		Parent: b.Parent, Campaign: b.Campaign, Created: x.next.now}, nil, coupon.OK
}

func (x *txn) raiseForDocument(scope FenceScope, d *Document) {
	switch {
	case scope == CampaignFence && d.Campaign != 0:
		x.raise(CampaignFence, d.Campaign)
	case scope != NoFence:
		x.raise(ProjectFence, d.Project)
	}
}

func (b *DeleteDocument) apply(x *txn) Reply {
	d := x.document(b.Project, b.Kind, b.Document)
	if d == nil {
		return refuse(coupon.ResourceNotFound)
	}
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
	d, ok := x.next.documents.at(key32(ordinal))
	if !ok || d.Project != project || d.Kind != kind {
		return nil
	}
	return d
}
