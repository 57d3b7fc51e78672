package saleterms

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/pricing/productindex"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/wire"
)

// Catalog is the source of the versions that records refer to, and of today's products.
type Catalog struct {
	Decoded Decoded
	View    catalog.View // at least as recent as the records
	Project *catalog.Project
}

// Decoded supplies the decoded forms of catalog data, which are cached between requests.
type Decoded interface {
	ZoneOf(p *catalog.Project, c *catalog.Campaign) *time.Location
	ZoneOfProject(p *catalog.Project) *time.Location
	ProductsAt(v catalog.View, project uint32) *productindex.Index
}

// Sale is a stored request that has recorded its terms.
type Sale struct {
	Terms    []byte           // an encoded Record
	Items    []wire.OrderItem // as stored
	Currency string
	Children []journal.Record
}

// Terms are the terms on which an order was sold. They are immutable.
type Terms struct {
	// At is that of the order's first request with a record, or 0; see Record.
	At int64

	// IsReported is set if any active request is; see Record.
	IsReported bool

	// Project has the stacking rules of that time.
	Project *catalog.Project

	// Alternatives are the tiers that the customer could have had with other goods, oldest campaign
	// first.
	Alternatives []*Offer

	catalog  Catalog
	settings uint64
	redeemed map[coupon.ID]*Offer // by redemption
	requests []*request           // in order of precedence
	mentions Record               // the collections and fields of all requests
}

// request is a record with the lines that it describes.
type request struct {
	*Record
	items []wire.OrderItem
}

// Offer is a code or tier as it was sold.
type Offer struct {
	OfferRef

	Rules []*discount.Rules
	Zone  *time.Location

	// Only an alternative has these. A redemption stores its own name and discount.
	TierID, Name string
	Discount     *discount.Discount // in the order's currency, with its scopes, gifts, unit limit and discount.Use

	request *request // nil if the offer is inferred
}

// Read returns the terms of an order's active requests. Those that changes have replaced contribute
// only the lines that have left the order since. Both lists are oldest first.
func Read(c Catalog, active, replaced []Sale) (*Terms, error) {
	t := &Terms{Project: c.Project, catalog: c, redeemed: map[coupon.ID]*Offer{}}

	for _, sale := range active {
		if err := t.add(sale, true); err != nil {
			return nil, fmt.Errorf("terms of a sale: %w", err)
		}
	}

	for _, sale := range slices.Backward(replaced) {
		if err := t.add(sale, false); err != nil {
			return nil, fmt.Errorf("terms of a replaced sale: %w", err)
		}
	}

	slices.SortStableFunc(t.Alternatives, func(a, b *Offer) int {
		return cmp.Or(cmp.Compare(a.Campaign, b.Campaign), cmp.Compare(a.Tier, b.Tier))
	})
	t.Alternatives = slices.CompactFunc(t.Alternatives, func(a, b *Offer) bool { return a.Code == b.Code })

	return t, nil
}

// Of returns the recorded terms of one of the order's redemptions, or nil; see Infer.
func (t *Terms) Of(rec *journal.Record) *Offer { return t.redeemed[rec.ID] }

// IsConfined reports whether the order has recorded a ConfinedRow for a tier.
func (t *Terms) IsConfined(tier uint32) bool {
	return slices.ContainsFunc(t.requests, func(r *request) bool { return r.confinedRow(tier) != nil })
}

// IsRecorded reports whether any active request of the order has a record.
func (t *Terms) IsRecorded() bool { return t.At != 0 }

// Continue starts the record of an order change with the settings and mentions of the sale.
func (t *Terms) Continue(r *Record) {
	if t.IsRecorded() {
		r.At, r.Settings = t.At, t.settings
	}

	r.mentionAll(&t.mentions)
}

// WithoutOffers returns the record of an order change that has no offer, and so keeps only the settings.
func (t *Terms) WithoutOffers() *Record {
	return &Record{At: t.At, Settings: t.settings}
}

func (r *Record) mentionAll(other *Record) {
	for _, m := range other.Collections {
		r.Mention(m.Name, m.IsText)
	}

	r.MentionFields(other.Fields)
	r.HasFamilies = r.HasFamilies || other.HasFamilies
}

func (t *Terms) add(sale Sale, isActive bool) error {
	record, err := decodeRecord(sale.Terms, sale.Items)
	if err != nil {
		return err
	}

	req := &request{record, sale.Items}
	t.requests = append(t.requests, req)

	if !isActive {
		return nil
	}

	t.mentions.mentionAll(record)
	t.IsReported = t.IsReported || record.IsReported

	if !t.IsRecorded() {
		t.At, t.settings = record.At, record.Settings

		if t.Project, err = t.catalog.projectAt(record.Settings); err != nil {
			return err
		}
	}

	return t.addOffers(req, sale)
}

func (t *Terms) addOffers(req *request, sale Sale) error {
	for _, ref := range req.Offers {
		offer := &Offer{OfferRef: ref, request: req}
		if err := t.catalog.resolve(offer, sale.Currency); err != nil {
			return err
		}

		if offer.Discount != nil {
			t.Alternatives = append(t.Alternatives, offer)
		}

		for i := range sale.Children {
			if rec := &sale.Children[i]; !ref.IsAlternative && ref.Code == (Code{rec.ID.Slot, rec.Ordinal}) {
				t.redeemed[rec.ID] = offer
			}
		}
	}

	return nil
}
