package saleterms

import (
	"fmt"
	"slices"

	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// Record is the stored form of the terms of one request. That of an order change is complete: it
// repeats what it keeps of the requests that it replaces.
type Record struct {
	At       int64  // time of the sale in Unix milliseconds
	Settings uint64 // a catalog index at which the project had the settings of the sale

	IsReported bool // the request is a completed sale, whose lines include its gifts

	Offers []OfferRef

	Lines       []LineFacts // parallel to the request's lines, or empty
	Collections []Membership
	Fields      []string // the keys of product metadata that rules read
	HasFamilies bool     // an offer counts per product, so the lines have their Family

	ConfinedRows []ConfinedRow
}

// ConfinedRow is an offer from a price list that a newer list has kept off some units.
type ConfinedRow struct {
	Tier uint32
	Open []discount.Answer // parallel to Record.Lines; Yes if that is not so for any unit of the line
}

// Code locates a voucher, or the hidden code of a promotion tier.
type Code struct {
	Slot    uint16
	Ordinal uint32
}

// OfferRef refers to the versions of a code or tier that a request saw.
type OfferRef struct {
	Code     Code
	Campaign uint32 // ordinal; 0 for a standalone code
	Tier     uint32 // ordinal; 0 for a voucher
	Index    uint64 // a catalog index at which the tier, rules and project had those versions
	At       int64  // when the order first got the offer, in Unix milliseconds
	RuleRefs []RuleRef

	Class     selection.Class
	ZoneName  string // the campaign's time zone; empty for the project's
	Automatic bool   // the campaign was automatic

	// IsAlternative marks a tier that the order could have had, and did not get. Only those have the
	// remaining fields.
	IsAlternative bool
	Budget        int64  // the most that its limits allowed it to deduct; 0 is unlimited
	Units         int64  // likewise, the units that it could discount
	Gifts         []byte // its unit discount, completed from the products; see discount.AppendDiscount
}

// RuleRef is one of an offer's validation rules.
type RuleRef struct {
	Ordinal       uint32
	Circumstances []discount.Answer // see discount.Rules.Given
}

// LineFacts is what the catalog contributed to a line.
type LineFacts struct {
	Role discount.Role

	Product, SKU Identity
	Family       string // see productindex.Item.Family and Record.HasFamilies

	// The line had its own product.metadata or sku.metadata. Otherwise those are copies of the catalog's.
	OwnsProductMetadata, OwnsSKUMetadata bool

	Metadata wire.Raw        // the catalog's values for Record.Fields
	Price    wire.Opt[int64] // the catalog's, if the line states no unit price

	MinPrice int64 // of a unit, or 0
}

// Identity names a product or SKU of the catalog. It is zero if there was none.
type Identity struct{ ID, SourceID string }

// IdentityOf accepts a nil document.
func IdentityOf(d *catalog.Document) Identity {
	if d == nil {
		return Identity{}
	}

	return Identity{d.ID, d.Key}
}

func (id Identity) is(name string) bool { return name != "" && (id.ID == name || id.SourceID == name) }

// Membership holds the lines of a collection that an offer mentions.
type Membership struct {
	Name   string // the ID or name that the offer uses
	IsText bool   // a rule lists it among products; see discount.Mentions.Texts

	Lines []discount.Answer // parallel to Record.Lines
}

// Reset empties r and keeps its memory.
func (r *Record) Reset() {
	clear(r.Offers)
	clear(r.Lines)
	clear(r.Collections)

	*r = Record{Offers: r.Offers[:0], Lines: r.Lines[:0], Collections: r.Collections[:0]}
}

// Mention adds a collection without lines, unless r has it.
func (r *Record) Mention(name string, isText bool) {
	for i := range r.Collections {
		if m := &r.Collections[i]; m.Name == name {
			m.IsText = m.IsText || isText
			return
		}
	}

	r.Collections = append(r.Collections, Membership{Name: name, IsText: isText})
}

// MentionFields adds the keys that r lacks.
func (r *Record) MentionFields(keys []string) {
	for _, key := range keys {
		if !slices.Contains(r.Fields, key) {
			r.Fields = append(r.Fields, key)
		}
	}
}

// SelectFields returns the members of metadata that are in r.Fields.
func (r *Record) SelectFields(metadata wire.Raw) wire.Raw {
	return objectOf(r.Fields, func(string) wire.Raw { return metadata })
}

// objectOf returns a JSON object that takes each key from its source, or nil if it would be empty.
func objectOf(keys []string, source func(key string) wire.Raw) (object wire.Raw) {
	for _, key := range slices.Sorted(slices.Values(keys)) {
		if value, ok := source(key).Field(key); ok {
			object = fmt.Appendf(object, ",%s:%s", quoteKey(key), value)
		}
	}

	if object == nil {
		return nil
	}

	object[0] = '{'

	return append(object, '}')
}

func quoteKey(key string) []byte {
	var encoder jx.Encoder
	encoder.Str(key)

	return encoder.Bytes()
}
