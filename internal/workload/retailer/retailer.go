package retailer

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"strconv"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// Config selects a retailer. None of its texts may need escaping in JSON or CSV.
type Config struct {
	// Prefix starts every name, code and source ID. The default is "retailer-".
	Prefix string
	// Store is the order metadata that order-level offers and codes require. The default is the
	// prefix. On a server with real orders, use a random value.
	Store string
	Seed  uint64
	// Scale is a fraction of the full size. Zero selects 0.18.
	Scale float64
	// Weeks is the length of the history. With 0, the retailer is in its first week.
	Weeks int
	// SalePrices makes sales of the member prices and of the weekly promotions that are no multibuys.
	SalePrices bool
	// Production adds sale prices, described lines, a loyalty program and an offer
	// on past spend. It needs an unused project, so its build cannot be resumed.
	Production bool
	// OwnsProject is set if the project has no other promotions, so that sales need not check for them.
	OwnsProject bool
}

// Retailer generates the objects and carts for a Config. It is immutable.
type Retailer struct {
	config Config
	size   Size
	carts  []string // the lines of visits, rendered in advance
}

// New returns a retailer, or an error if its scale or age is out of range.
func New(c Config) (*Retailer, error) {
	if c.Weeks < 0 || c.Weeks > WeeksMax {
		return nil, fmt.Errorf("weeks: %d is not between 0 and %d", c.Weeks, WeeksMax)
	}

	c.Prefix = cmp.Or(c.Prefix, "retailer-")
	c.Store = cmp.Or(c.Store, c.Prefix)
	c.SalePrices, c.OwnsProject = c.SalePrices || c.Production, c.OwnsProject || c.Production
	c.Scale = cmp.Or(c.Scale, scaleDefault)
	if inRange := c.Scale >= ScaleMin && c.Scale <= 1; !inRange {
		return nil, fmt.Errorf("scale: %g is not between %g and 1", c.Scale, ScaleMin)
	}

	r := &Retailer{config: c, size: SizeAt(c.Scale, c.Weeks)}
	for i := range visitCarts {
		r.carts = append(r.carts, r.cartLines(r.random(streamCarts, i)))
	}

	return r, nil
}

// Size counts the retailer's objects.
func (r *Retailer) Size() Size { return r.size }

// Shop returns the workload of the retailer's visits.
func (r *Retailer) Shop() *shopload.Shop { return shopload.FromSource(r.config.Prefix, r) }

// String describes the retailer's size.
func (r *Retailer) String() string {
	s := r.size

	return fmt.Sprintf("the retailer at scale %g, in week %d: %d products, %d SKUs, %d collections and %d promotions a week",
		r.config.Scale, s.Weeks+1, s.Products, s.SKUs(), s.Collections(), s.Promotions())
}

// stream identifies a kind of object in the seed of its random numbers.
type stream uint64

const (
	streamProducts stream = iota
	streamWeeks
	streamMemberPrices
	streamCarts
	streamSales
	streamPages
)

// random returns the generator of one object, so that objects can be generated in any order.
func (r *Retailer) random(s stream, object int) *rand.Rand {
	const spread = 0x9e3779b97f4a7c15 // keeps the states of consecutive objects apart

	return rand.New(rand.NewPCG(r.config.Seed, (uint64(s)<<32|uint64(object))*spread))
}

func (r *Retailer) name(kind string, number int) string {
	return r.config.Prefix + kind + strconv.Itoa(number)
}
