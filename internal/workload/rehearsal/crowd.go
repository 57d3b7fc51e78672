package rehearsal

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

const (
	// PeopleMax bounds the visits in memory, at about 150 bytes each.
	PeopleMax = 5_000_000

	// returnInterval makes every tenth shopper come back for more, which tests the limits per customer.
	returnInterval = 10

	// probesMax is the number of carts of which at least one must get the sale.
	probesMax = 500
)

// Config describes a crowd.
type Config struct {
	People int64
	// Codes is the number of codes to generate for a campaign that has none.
	Codes int64
	// AwaitCodes waits until the lists, which lag, have a number of codes of a campaign.
	AwaitCodes func(campaign string, count int64) error
	// OrdersFile is the path of an order export, with its mapping entries. Without one, carts are generated.
	OrdersFile string
	OrdersMap  []string
	// Prefix starts the IDs of customers, and must not need escaping in JSON.
	Prefix string
	Seed   uint64
}

// Crowd is the shoppers of a sale, numbered from 0. It implements shopload.Source.
type Crowd struct {
	*Sale
	Currency string
	// Visits has an element for each shopper. Only the connection that serves a shopper may write theirs.
	Visits []Visit
	// Points is what the paid orders have earned. Audit sets it.
	Points int64

	prefix      string
	carts       []string // the lines of each, as JSON
	codes       []code   // empty for automatic promotions
	identifiers []string // the names that limits require, as JSON
	offers      map[string]offer
	limits      [][]*limit // by campaign
	codeStock   *limit     // what all codes have left together; nil if that is unlimited
	before      []*wire.CampaignSummary
	programs    []program
}

// offer identifies a promotion tier, or the codes of a campaign.
type offer struct {
	campaign int
	tier     string
}

// Gather prepares a crowd. It fails if no cart gets the sale.
func (s *Sale) Gather(ctx context.Context, api *client.Client, cfg Config) (*Crowd, error) {
	if cfg.People < 1 || cfg.People > PeopleMax {
		return nil, fmt.Errorf("people: %d is not between 1 and %d", cfg.People, PeopleMax)
	}

	project, err := api.Project(ctx)
	if err != nil {
		return nil, err
	}

	c := &Crowd{Sale: s, Currency: project.Currency, Visits: make([]Visit, cfg.People), prefix: cfg.Prefix, offers: map[string]offer{}}

	for i, campaign := range s.campaigns {
		for _, tier := range campaign.tiers {
			c.offers[tier.ID] = offer{campaign: i, tier: tier.ID}
		}
	}

	steps := []func(context.Context, *client.Client, Config) error{c.readCodes, c.readCarts, c.readLimits, c.readPrograms, c.probe}
	for _, step := range steps {
		if err := step(ctx, api, cfg); err != nil {
			return nil, err
		}
	}

	return c, nil
}

// String implements shopload.Source.
func (c *Crowd) String() string { return "a rehearsal of " + c.Name }

// isReturning reports whether a shopper has the customer and code of an earlier one.
func isReturning(shopper int) bool { return shopper%returnInterval == returnInterval-1 }

// personOf numbers the distinct people. A returning shopper is the one who came half as long after the start: shoppers
// 0 to 8 are people 0 to 8, shopper 9 is person 4 again, and shopper 10 is person 9.
func personOf(shopper int) int {
	earlierPeople := shopper - shopper/returnInterval
	if isReturning(shopper) {
		return earlierPeople / 2
	}

	return earlierPeople
}

// codeOf returns the index of a shopper's code, or -1.
func (c *Crowd) codeOf(shopper int) int {
	if len(c.codes) == 0 {
		return -1
	}

	return personOf(shopper) % len(c.codes)
}

// holderOf returns the ID of the customer to whom a shopper's code is assigned, if any.
func (c *Crowd) holderOf(shopper int) string {
	if i := c.codeOf(shopper); i >= 0 {
		return c.codes[i].holder
	}

	return ""
}

func (c *Crowd) appendPerson(dst []byte, shopper int) []byte {
	return strconv.AppendInt(append(append(dst, c.prefix...), 'c'), int64(personOf(shopper)), 10)
}

// AppendCart implements shopload.Source. It also appends the shopper's code.
func (c *Crowd) AppendCart(dst []byte, v *shopload.Visit) []byte {
	shopper := int(v.Number)

	if i := c.codeOf(shopper); i >= 0 {
		dst = append(append(append(dst, `"redeemables":[`...), c.codes[i].redeemable...), `],`...)
	}

	if len(c.identifiers) > 0 {
		dst = append(dst, `"identifiers":{`...)

		for _, name := range c.identifiers {
			dst = append(c.appendPerson(append(append(dst, name...), `:"`...), shopper), `",`...)
		}

		dst = append(dst[:len(dst)-1], `},`...)
	}

	if holder := c.holderOf(shopper); holder != "" {
		dst = append(append(dst, `"customer":{"id":"`...), holder...)
	} else {
		dst = c.appendPerson(append(dst, `"customer":{"source_id":"`...), shopper)
		dst = append(c.appendPerson(append(dst, `","email":"`...), shopper), "@shop.example"...)
	}

	dst = append(append(dst, `"},"order":{"source_id":"`...), v.ID...)

	return append(append(append(dst, `","items":`...), c.carts[shopper%len(c.carts)]...), '}')
}

// probe prices the first carts without reserving anything, so that a sale that cannot apply fails before the load.
func (c *Crowd) probe(ctx context.Context, api *client.Client, cfg Config) error {
	shop, reasons := shopload.FromSource(c.prefix, c), map[string]int{}

	for shopper := range min(len(c.Visits), probesMax) {
		var req wire.RedeemRequest
		if err := req.Decode(shop.AppendBody(nil, shopload.Price, &shopload.Visit{Number: uint64(shopper), ID: []byte(c.prefix + "probe")})); err != nil {
			return fmt.Errorf("cart %d: %w", shopper+1, err)
		}

		quote, err := api.Validate(ctx, &req)

		var rejected *wire.Error

		switch {
		case errors.As(err, &rejected):
			reasons[rejected.Error()]++
		case err != nil:
			return err
		case !quote.Valid:
			reasons[declineOf(quote)]++
		case slices.ContainsFunc(quote.Order.Offers, c.isOwn):
			return nil
		default:
			reasons["it does not apply to them, has sold out, or loses to other offers"]++
		}
	}

	commonest := slices.MaxFunc(slices.Sorted(maps.Keys(reasons)), func(a, b string) int { return reasons[a] - reasons[b] })

	advice := "Pass --orders with carts that qualify"
	if cfg.OrdersFile != "" {
		advice = "Check that the file's product IDs are those of the catalog"
	}

	return fmt.Errorf("none of the first %d carts gets %s: %s. %s", min(len(c.Visits), probesMax), c.Name, commonest, advice)
}

func declineOf(quote *wire.ValidationResponse) string {
	for _, result := range slices.Concat(quote.Redeemables, quote.Inapplicable) {
		if result.Result.Error != nil {
			return result.Result.Error.Error()
		}
	}

	return "it is declined"
}

func (c *Crowd) isOwn(applied wire.AppliedOffer) bool {
	_, isTier := c.offers[applied.ID]

	return isTier || applied.Object == wire.ObjectVoucher
}

// ReservationOf returns how long a quote reserves the sale if it asks for a duration, or for the default with 0.
func (c *Crowd) ReservationOf(requested time.Duration) time.Duration {
	const standard = 15 * time.Minute

	longest := time.Duration(c.campaigns[0].SessionTTLMax.Or(int64(standard/time.Second))) * time.Second
	if requested == 0 {
		return longest
	}

	return min(requested, longest)
}
