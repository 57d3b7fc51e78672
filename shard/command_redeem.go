package shard

import (
	"encoding/binary"
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Decoded bodies alias the command. Hand-written encoders and decoders must list the same fields.

// Redeem requests one use of the code at (Header.Slot, Ordinal). The proposer evaluates the
// amounts; the shard checks limits, balance, holder and dates.
type Redeem struct {
	Ordinal  uint32
	Project  uint32
	Campaign uint32 // 0: standalone code
	Currency uint16 // of the order, ISO 4217 numeric; 0 when there is no order amount
	// Order, Discount and Applied are the order amount, order-level discount and total discount, in
	// minor units up to money.AmountMax.
	Order, Discount, Applied int64
	// GiftMax is the maximum debit from a card. GiftAsked is the explicitly requested amount, or 0.
	// It may exceed the order's needs, and a card with less is declined.
	GiftMax, GiftAsked int64
	Customer           coupon.ID
	// NewCustomer creates the customer in the same step when its source is unknown.
	// Only for a customer whose slot this shard owns.
	NewCustomer *Customer
	Lines       []int64 // discount per order line; at most 1,000
	Details     []byte  // see AppendDetail
}

const (
	redeemCreates = 1 << 0
)

// AppendRedeem appends the body to dst.
func AppendRedeem(dst []byte, r *Redeem) []byte {
	le := binary.LittleEndian
	var flags byte
	if r.NewCustomer != nil {
		flags |= redeemCreates
	}
	dst = append(dst, flags)
	dst = le.AppendUint32(dst, r.Ordinal)
	dst = le.AppendUint32(dst, r.Project)
	dst = le.AppendUint32(dst, r.Campaign)
	dst = le.AppendUint16(dst, r.Currency)
	dst = binary.AppendVarint(dst, r.Order)
	dst = binary.AppendVarint(dst, r.Discount)
	dst = binary.AppendVarint(dst, r.Applied)
	dst = binary.AppendVarint(dst, r.GiftMax)
	dst = binary.AppendVarint(dst, r.GiftAsked)
	dst = le.AppendUint64(dst, codec.PackID(r.Customer))
	dst = journal.AppendLines(dst, r.Lines)
	dst = codec.AppendBytes(dst, r.Details)
	if r.NewCustomer != nil {
		dst = AppendCustomer(dst, r.NewCustomer)
	}
	return dst
}

// decodeRedeem decodes a Redeem, reusing customer and r.Lines.
func decodeRedeem(b []byte, r *Redeem, customer *Customer) error {
	creates, err := readRedeem(b, r, customer, true)
	if creates {
		r.NewCustomer = customer
	}
	return err
}

// verifyRedeem runs before every proposal, so it discards the lines to avoid allocating.
func verifyRedeem(b []byte) error {
	var r Redeem
	var customer Customer
	_, err := readRedeem(b, &r, &customer, false)
	return err
}

// readRedeem leaves NewCustomer to its caller, so that none of its arguments escapes.
func readRedeem(b []byte, r *Redeem, customer *Customer, keepLines bool) (creates bool, err error) {
	c := codec.NewCursor(b)
	lines := r.Lines[:0]
	flags := c.U8()
	*r = Redeem{
		Ordinal: c.U32(), Project: c.U32(), Campaign: c.U32(), Currency: c.U16(),
		Order: c.Varint(), Discount: c.Varint(), Applied: c.Varint(), GiftMax: c.Varint(), GiftAsked: c.Varint(),
		Customer: c.ID(),
	}
	r.Lines = journal.ReadLines(&c, lines, keepLines)
	r.Details = c.Bytes(longDetailsMax)
	if creates = flags&redeemCreates != 0; creates {
		readCustomer(&c, customer)
	}
	for _, v := range [...]int64{r.Order, r.Discount, r.Applied, r.GiftMax, r.GiftAsked} {
		if money.CheckAmount(v) != nil {
			c.Fail("amount of a redemption")
		}
	}
	if creates && customer.Source.IsZero() {
		c.Fail("new customer without source")
	}
	return creates, c.End()
}

// Rollback reverses a redemption. Gift card payments may be refunded in part.
type Rollback struct {
	Redemption coupon.ID // its slot is Header.Slot
	Project    uint32
	Amount     int64 // minor units, or RollbackAll
	Details    []byte
	// Archived is the redemption's record if it came from the history, and Back its newest
	// rollback. Both are encoded by AppendArchived.
	Archived, Back []byte
}

// RollbackAll refunds the entire remaining amount.
const RollbackAll = int64(-1)

// AppendRollback appends the body to dst.
func AppendRollback(dst []byte, r *Rollback) []byte {
	dst = binary.LittleEndian.AppendUint64(dst, codec.PackID(r.Redemption))
	dst = binary.LittleEndian.AppendUint32(dst, r.Project)
	dst = binary.AppendVarint(dst, r.Amount)
	dst = codec.AppendBytes(dst, r.Details)
	return codec.AppendBytes(codec.AppendBytes(dst, r.Archived), r.Back)
}

func decodeRollback(b []byte, r *Rollback) error {
	c := codec.NewCursor(b)
	readRollback(&c, r, false)
	if err := c.End(); err != nil {
		return err
	}
	return r.verifyArchived()
}

// readRollback decodes a Rollback. The amount may be zero in a return.
func readRollback(c *codec.Cursor, r *Rollback, isReturn bool) {
	*r = Rollback{Redemption: c.ID(), Project: c.U32(), Amount: c.Varint(), Details: c.Bytes(coupon.TailBytesMax + journal.RefundFieldsBytesMax)}
	r.Archived, r.Back = c.Bytes(journal.ArchivedBytesMax), c.Bytes(journal.ArchivedBytesMax)
	if r.Amount < RollbackAll || r.Amount == 0 && !isReturn || r.Amount == RollbackAll && isReturn || r.Amount > money.AmountMax {
		c.Fail("amount of a rollback")
	}
}

// Create issues one code.
type Create struct {
	Project  uint32
	Campaign uint32 // 0: standalone
	Rules    coupon.CodeRules
	Code     tables.NewCode
	Details  []byte
}

func (r *Create) fields(c *codec.Coder) *codec.Coder {
	ownerFields(c, &r.Project, &r.Campaign, &r.Rules)
	newCodeFields(c, &r.Code)
	c.Bytes(&r.Details, coupon.TailBytesMax)
	return c
}

// AppendCreate appends the body to dst.
func AppendCreate(dst []byte, r *Create) []byte { return r.fields(codec.NewEncoder(dst)).Out }

func newCodeFields(c *codec.Coder, n *tables.NewCode) {
	c.Hash(&n.Hash)
	c.Bytes(&n.Issued, coupon.CodeBytesMax)
	specFields(c, &n.Spec)
	c.Check(len(n.Issued) > 0, "empty code")
}

func ownerFields(c *codec.Coder, project, campaign *uint32, rules *coupon.CodeRules) {
	c.U32(project, campaign)
	rulesFields(c, rules)
	c.Check(*project < tables.ProjectsMax, "project of codes")
}

func rulesFields(c *codec.Coder, rules *coupon.CodeRules) {
	c.U8(&rules.Version)
	c.Bool(&rules.Fold)
	c.Check(rules.Version == coupon.CodeRulesVersion, "rules of codes")
}

// verifyArchived checks that the attached records belong to the redemption.
func (r *Rollback) verifyArchived() error {
	return r.verifyAttached(journal.KindRedeem, journal.KindRollback)
}

func (r *Rollback) verifyAttached(redemption, rollback journal.Kind) error {
	var rec journal.Record
	if len(r.Archived) > 0 {
		if err := journal.DecodeRecord(r.Archived, &rec); err != nil {
			return err
		}
		if rec.Kind != redemption || rec.ID != r.Redemption {
			return fmt.Errorf("archived record of a redemption: %w", codec.ErrFormat)
		}
	}
	if len(r.Back) > 0 {
		if err := journal.DecodeRecord(r.Back, &rec); err != nil {
			return err
		}
		if rec.Kind != rollback || rec.Ref != r.Redemption || len(r.Archived) == 0 {
			return fmt.Errorf("archived record of a rollback: %w", codec.ErrFormat)
		}
	}
	return nil
}
