package pricing

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

const exampleTime = 1_800_000_000_000

type exampleOffer struct {
	Sale, Promotion, Code, Card string

	Gives, From, Budget, Reported string
	Units                         int64

	Exclusive, Ended bool
	NotOnSaleItems   bool `yaml:"not_on_sale_items"`
}

// input does what the loader of package redemption does, for a guest in a project without products.
func (e example) input(t *testing.T) *Input {
	rules := wire.DefaultStackingRules()
	rules.ApplicableLimit, rules.GiftCards = wire.RedeemablesMax, wire.CardsLast

	in := &Input{Purpose: ForPayment, Partial: true, IsStacked: true, Stacking: &selection.Policy{StackingRules: &rules}, Order: new(wire.Order)}
	in.View, in.Decoded = catalog.New().View(), emptyCatalog{}
	in.Project = &catalog.Project{Currency: "USD", Evaluation: wire.Evaluation3}
	in.Now, in.Facts, in.Secret = exampleTime, guest{}, coupon.NewSecret([coupon.SecretBytes]byte{})

	for _, line := range e.Cart {
		in.Order.Items = append(in.Order.Items, parseLine(t, line))
	}

	var promotions []*Offer

	for i, described := range e.Offers {
		offer := described.load(t, uint32(i+1))
		if offer.IsReported() {
			in.Purpose = ForReport
		}

		if offer.IsAutomatic() {
			promotions, in.Promotions = append(promotions, offer), AllPromotions
		} else {
			in.Offers = append(in.Offers, offer)
		}
	}

	in.Offers, in.Candidates = append(in.Offers, promotions...), len(promotions)
	for i, offer := range in.Offers {
		offer.Index = i
	}

	return in
}

func (o exampleOffer) load(t *testing.T, ordinal uint32) *Offer {
	name := cmp.Or(o.Sale, o.Promotion, o.Code, o.Card)

	offer := &Offer{Exists: true, IsPromotion: o.Sale+o.Promotion != "", Requested: &wire.Redeemable{ID: name}, Facts: shard.AllowAll()}
	offer.Campaign = &catalog.Campaign{ID: name, Ordinal: ordinal, Automatic: offer.IsPromotion, Sale: o.Sale != "", Exclusive: o.Exclusive}
	offer.Facts.Now, offer.Facts.Needs = exampleTime, true
	offer.Look = &shard.Look{View: tables.CodeView{
		Found: true, Ordinal: ordinal, Campaign: ordinal, Limit: tables.Unlimited, From: tables.AlwaysFrom, Until: tables.AlwaysUntil,
	}}

	if card := &offer.Look.View; o.Card != "" {
		const dollars = 840
		card.IsGift, card.Balance, card.Currency = true, parseAmount(t, o.Gives), dollars
	} else {
		offer.Discount = parseDiscount(t, o.Gives)
		offer.Discount.ExcludeSaleItems = o.NotOnSaleItems
	}

	if o.Sale != "" {
		offer.Discount = offer.Discount.AsSale()
	}

	if o.Reported != "" {
		offer.Report = &Report{Amount: parseAmount(t, o.Reported)}
	}

	o.addConditions(t, offer)

	return offer
}

func (o exampleOffer) addConditions(t *testing.T, offer *Offer) {
	if o.Ended {
		offer.Facts.CampaignUntil = exampleTime
	}

	if o.Budget != "" {
		addLimit(offer, journal.MeasureDiscount, parseAmount(t, o.Budget))
	}

	if o.Units != 0 {
		addLimit(offer, journal.MeasureUnits, o.Units)
	}

	if o.From == "" {
		return
	}

	minimum := fmt.Sprintf(`{"1":{"name":"order.amount","conditions":{"$more_than_or_equal":[%d]}}}`, parseAmount(t, o.From))

	rules, err := discount.ReadRules(wire.Raw(minimum), discount.Message{})
	if err != nil {
		t.Fatal(err)
	}

	offer.Rules = []Rule{{Rules: rules}}
}

func addLimit(offer *Offer, measure journal.Measure, left int64) {
	meter := coupon.Hash{Hi: uint64(offer.Campaign.Ordinal), Lo: uint64(measure)}

	offer.Limits = append(offer.Limits, &offerterms.Limit{Limit: &catalog.Limit{Most: left}})
	offer.Usages = append(offer.Usages, shard.Take{Meter: meter, Measure: measure, Scope: shard.ScopeCampaign, Limit: left, Until: coupon.ForEver})
	offer.Counters = append(offer.Counters, shard.MeterView{})
}

func parseAmount(t *testing.T, text string) int64 {
	whole, cents, _ := strings.Cut(text, ".")

	amount, err := strconv.ParseInt(whole+cents, 10, 64)
	if err != nil || len(cents) != 2 {
		t.Fatalf("%q is not an amount such as 12.50", text)
	}

	return amount
}

func parseLine(t *testing.T, text string) wire.OrderItem {
	var (
		quantity       int64
		product, price string
	)

	if _, err := fmt.Sscanf(text, "%d %s at %s", &quantity, &product, &price); err != nil {
		t.Fatalf("%q is not a line such as 2 cap at 20.00: %v", text, err)
	}

	return wire.OrderItem{SourceID: product, Quantity: wire.Some(quantity), Price: wire.Some(parseAmount(t, price))}
}

// discountPhrases translate the field "gives" to the API. The first match counts.
var discountPhrases = [][2]string{
	{`(\d+)% off the order`, `"type":"PERCENT","percent_off":$1`},
	{`(\d+)% off (.+)`, `"type":"PERCENT","percent_off":$1,"effect":"APPLY_TO_ITEMS","applicable_to":<$2>`},
	{`(\d+)\.(\d\d) off the order`, `"type":"AMOUNT","amount_off":$1$2`},
	{`(\d+)\.(\d\d) off (.+)`, `"type":"AMOUNT","amount_off":$1$2,"effect":"APPLY_TO_ITEMS_BY_QUANTITY","applicable_to":<$3>`},
	{`(.+) for (\d+)\.(\d\d)`, `"type":"FIXED","fixed_amount":$2$3,"effect":"APPLY_TO_ITEMS","applicable_to":<$1>`},
	{`3 for 2 on (.+)`, `"type":"PERCENT","percent_off":100,"bundle":[{"quantity":2,"of":<$1>,"full_price":true},{"quantity":1,"of":<$1>}]`},
	{`free (.+)`, `"type":"UNIT","unit_off":1,"unit_type":"$1","effect":"ADD_MISSING_ITEMS"`},
}

func parseDiscount(t *testing.T, text string) *discount.Discount {
	expand := strings.NewReplacer("<", `[{"source_id":"`, ", ", `"},{"source_id":"`, ">", `"}]`, ":00", ":", ":0", ":")

	for _, phrase := range discountPhrases {
		pattern := regexp.MustCompile("^" + phrase[0] + "$")
		if !pattern.MatchString(text) {
			continue
		}

		var requested wire.Discount
		if err := json.Unmarshal([]byte(`{"evaluation":3,`+expand.Replace(pattern.ReplaceAllString(text, phrase[1]))+"}"), &requested); err != nil {
			t.Fatalf("%q: %v", text, err)
		}

		discount, err := discount.FromRequest(&requested)
		if err != nil {
			t.Fatalf("%q: %v", text, err)
		}

		return &discount
	}

	t.Fatalf("%q is not a discount; see testdata/README.md", text)

	return nil
}

// emptyCatalog has no products, so pricing must not ask for them.
type emptyCatalog struct{ Decoded }

func (emptyCatalog) ZoneOf(*catalog.Project, *catalog.Campaign) *time.Location { return time.UTC }
func (emptyCatalog) RulesOf(*catalog.ValidationRule) *discount.Rules           { return nil }

// guest has no profile. No example has a rule on the customer, so pricing must not ask for one.
type guest struct{ Facts }

func (guest) Languages() []string { return nil }
