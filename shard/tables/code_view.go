package tables

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
)

// CodeView is a consistent view of a code and its counters, with campaign defaults applied.
type CodeView struct {
	Found    bool
	Slot     uint16
	Ordinal  uint32
	ID       coupon.ID // see Shard.CodeID
	Version  uint32
	Project  uint32
	Campaign uint32
	// CampaignCreatedIndex is the catalog index that created the campaign. Evaluators wait for it
	// instead of reporting the campaign missing.
	CampaignCreatedIndex uint64
	Referral             bool   // everybody but the holder may redeem it
	Created              int64  // unix milliseconds
	Updated              int64  // 0: never
	IssueSeq             uint64 // journal sequence of the record that issued it
	Disabled             bool
	Deleted              bool
	Limit                int64 // Unlimited for none
	Used                 int64
	Reserved             int64 // uses reserved by other sessions
	PerCustomer          int64 // 0 for none
	CustomerUses         int64 // by the queried customer
	CustomerReserved     int64 // the same, reserved
	IsGift               bool
	Balance              int64
	ReservedBalance      int64 // reserved by other sessions
	OwnReserved          int64 // uses reserved by the queried session: 0 or 1
	OwnReservedBalance   int64 // reserved by the queried session
	Issued               int64
	Currency             uint16
	From, Until          int64 // the code's own; AlwaysFrom and AlwaysUntil for none
	Holder               coupon.ID
	Mask                 SpecMask // fields that override the campaign
	// Fence is the catalog index below which an evaluation is stale.
	Fence uint64
	// Code is the text as issued, set only for readers. The byte fields alias the arena inside
	// Apply; readers get copies in their Look.
	Code, Discount, Metadata, Info, Category []byte
	// Terms is the version of the code's own discount and limits, or 0 if they never changed.
	Terms uint32
	// PIN is zero if the code has none. Attempts are locked out until PINWait, in replicated time.
	PIN     coupon.PIN
	PINWait int64

	// Ended is the amount that has expired but has no record yet. Balance and Issued exclude it.
	Ended int64
	// EndedByClock reports whether some of it expired only according to Query.Clock.
	EndedByClock bool
	// Come is the amount of pending points that have activated but have no record yet.
	Come int64
	// Debt is repaid from later credits before they can be spent. Balance is zero while it lasts.
	Debt int64

	history termsHistory // for readers: see At
	lots    journal.Lots
	pending Pendings
	counted uint64 // first record counted per customer; see CodeView.countsPerCustomer
}

// InPoints reports whether v is a loyalty card. The shard treats it as a gift card denominated in
// points, which do not count as payment.
func (v *CodeView) InPoints() bool { return v.IsGift && v.Currency == money.Points.Numeric() }

// Unreserved returns the balance not reserved by other sessions. It is clamped because reserved points
// can expire.
func Unreserved(v *CodeView) int64 { return max(v.Balance-v.ReservedBalance, 0) }

// Spare returns the points that can be spent or transferred at time now.
func (v *CodeView) Spare(now int64) int64 {
	isEnabled := v.Found && !v.Deleted && !v.Disabled
	isCurrent := now >= v.From && now < v.Until

	if !isEnabled || !isCurrent || !v.InPoints() {
		return 0
	}

	return Unreserved(v)
}

// Read fills v with the code and its campaign's defaults, as of replicated time. It leaves the text,
// the customer's uses and the reserved amounts zero.
func (c Code) Read(v *CodeView) {
	row, issue := c.row, c.issue()
	slot, ordinal := c.place.Slot, c.place.Ordinal

	// A literal with these values would be built on the stack, and then copied.
	*v = CodeView{}
	v.Found, v.Slot, v.Ordinal = true, slot, ordinal
	v.ID, v.Version = codeID(c.place, issue.generation()), row.version()
	v.Project, v.Campaign = issue.project(), issue.campaign()
	v.Created, v.IssueSeq = issue.stamp(), issue.seq()
	v.Disabled, v.Deleted = row.has(flagDisabled|flagWithdrawn), row.has(flagDeleted)
	v.Limit, v.From, v.Until = 1, AlwaysFrom, AlwaysUntil

	v.Fence = c.table.campaigns.ProjectFence(v.Project)
	if campaign := c.table.campaigns.row(v.Campaign); campaign != nil {
		v.applyCampaign(campaign)
	}

	if row.has(flagUsed) {
		v.Used = 1
	}

	if c.HasExtra() {
		v.applyExtra(c.extra())
	}

	if HasTimedPoints(v) {
		v.advanceTo(c.table.clock.Now())
	}
}

// IsGift returns the field of the code's view, without reading the rest.
func (c Code) IsGift() bool {
	if c.HasExtra() && c.extra().mask()&SpecGift != 0 {
		return true
	}

	campaign := c.table.campaigns.row(c.issue().campaign())

	return campaign != nil && campaign.IsGift
}

func (v *CodeView) applyCampaign(c *campaignRow) {
	v.CampaignCreatedIndex, v.Referral = c.CreatedIndex, c.Referral
	v.Limit, v.PerCustomer, v.counted = c.Limit, c.PerCustomer, c.countedFrom
	v.IsGift, v.Currency = c.IsGift, c.Currency
	v.Fence = max(v.Fence, c.fence)
	v.Deleted = v.Deleted || c.Ended
}

func (v *CodeView) applyExtra(b extraBlock) {
	mask, campaign := b.mask(), v.counted
	v.Mask, v.Used, v.Updated = mask&^specHistory, b.i64(extraUsed), b.i64(extraUpdated)

	if mask&SpecLimit != 0 {
		v.Limit = b.i64(extraLimit)
	}

	if mask&SpecPerCustomer != 0 {
		v.PerCustomer, v.counted = b.i64(extraPerCustomer), 0
	}

	if history := b.history(); len(history) > 0 {
		v.applyHistory(history, campaign)
	}

	if mask&SpecGift != 0 {
		v.IsGift, v.Currency, v.Issued, v.Balance = true, b.currency(), b.i64(extraIssued), b.i64(extraBalance)
		if b.owes() {
			v.Debt = b.debt()
		}
	}

	if mask&SpecFrom != 0 {
		v.From = b.i64(extraFrom)
	}

	if mask&SpecUntil != 0 {
		v.Until = b.i64(extraUntil)
	}

	if pin := b.pin(); pin != nil {
		hash, tries := pin.read()
		v.PIN, v.PINWait = hash, tries.Until
	}

	v.lots, v.pending, v.Holder = b.lots(), b.pendings(), b.holder()
	if mask&SpecDiscount != 0 {
		v.Discount = b.blob(0)
	}

	if mask&SpecMetadata != 0 {
		v.Metadata = b.blob(1)
	}

	if mask&SpecInfo != 0 {
		v.Info = b.blob(2)
	}

	if mask&SpecCategory != 0 {
		v.Category = b.blob(3)
	}
}

// Detach copies the fields of v that alias a table into buf, and returns the buffer for reuse.
func Detach(v *CodeView, buf []byte) []byte {
	buf = buf[:0]
	fields := [...]*[]byte{
		&v.Code, &v.Discount, &v.Metadata, &v.Info, &v.Category,
		(*[]byte)(&v.history), (*[]byte)(&v.lots), (*[]byte)(&v.pending),
	}

	for _, field := range &fields {
		if n := len(*field); n > 0 {
			buf = append(buf, *field...)
			*field = slices.Clip(buf[len(buf)-n:])
		}
	}

	return buf
}
