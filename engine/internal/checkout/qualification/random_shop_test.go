package qualification_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// randomShop generates offers, edits and carts over a small range of products.
type randomShop struct {
	shop
	rng *rand.Rand

	products, skus, collections []string // every name by which they can be referred to
	campaigns, tiers, rules     []string
}

func newRandomShop(t *testing.T, seed uint64) *randomShop {
	s := &randomShop{shop: newShop(t), rng: rand.New(rand.NewPCG(seed, 57))}
	s.products = []string{"unlisted", "parcel", discount.ShippingSource}
	s.collections = []string{"c0", "c1", "c2", "c3"}

	for i := range 4 {
		product := s.Product(fmt.Sprintf(`{"source_id":"p%d","name":"P","price":%d,"metadata":%s}`, i, 1000*(i+1), s.metadata()))
		sku := s.SKU(product.ID, fmt.Sprintf(`{"source_id":"s%d","sku":"S","metadata":%s}`, i, s.metadata()))

		s.products = append(s.products, product.ID, fmt.Sprint("p", i))
		s.skus = append(s.skus, sku.ID, fmt.Sprint("s", i))
	}

	for _, name := range s.collections {
		s.collections = append(s.collections, s.addCollection(name))
	}

	s.change(&catalog.UpdateProject{Project: s.Call.Caller.Project, Shipping: catalog.Set([]string{"parcel"})})

	for range 14 {
		s.addCampaign()
	}

	return s
}

func (s *randomShop) pick(options ...string) string { return options[s.rng.IntN(len(options))] }

func (s *randomShop) value() string {
	return s.pick(`"a"`, `"b"`, `1.5`, `"1.50"`, `true`, `"TRUE"`, `"2026-01-02"`)
}

func (s *randomShop) metadata() string {
	return s.pick(`{"size":1}`, `{"tag":"2026-01-02T10:00:00Z"}`, `{"tag":`+s.value()+`}`, `{"tag":[`+s.value()+`,`+s.value()+`]}`)
}

func (s *randomShop) addCollection(name string) string {
	tag := `"metadata.tag":{"conditions":{"` + s.pick("$in", "$in", "$is_not") + `":[` + s.value() + `,` + s.value() + `]}}`
	other := s.pick(`"price":{"conditions":{"$more_than":[2500]}}`, `"source_id":{"conditions":{"$in":["p1","s2","unlisted"]}}`)

	content := s.pick(
		fmt.Sprintf(`"products":[{"id":"p%d"},{"object":"sku","id":%q}]`, s.rng.IntN(4), s.pick(s.skus...)),
		`"type":"AUTO_UPDATE","filter":{`+tag+`}`,
		`"type":"AUTO_UPDATE","filter":{"junction":"`+s.pick("and", "or")+`",`+tag+`,`+other+`}`,
	)

	created, err := s.Collection(`{"name":"` + name + `",` + content + `}`)
	s.OK(err)

	return created.ID
}

func (s *randomShop) targets() string {
	target := func() string {
		return s.pick(
			fmt.Sprintf(`{"object":"product",%q:%q}`, s.pick("id", "source_id"), s.pick(s.products...)),
			fmt.Sprintf(`{"object":"sku",%q:%q}`, s.pick("id", "source_id"), s.pick(s.skus...)),
			fmt.Sprintf(`{"object":"products_collection","id":%q}`, s.pick(s.collections...)),
		)
	}

	return "[" + target() + s.pick("", ","+target()) + "]"
}

func (s *randomShop) discount() string {
	percent := `{"type":"PERCENT","percent_off":10`
	gift := `{"type":"UNIT","unit_off":1,"unit_type":"p0","effect":"ADD_MISSING_ITEMS"`
	buy := `,"buy":{"quantity":1,"of":` + s.targets() + `}`
	items := `,"effect":"APPLY_TO_ITEMS","applicable_to":` + s.targets()
	bundle := `{"type":"PERCENT","percent_off":20,"bundle":[{"quantity":1,"of":` + s.targets() + `},{"quantity":1}]`

	return s.pick(percent, percent, percent+buy, percent+items, percent+items, percent+items+buy, gift, gift+buy, bundle) + "}"
}

func (s *randomShop) minimum() string {
	return fmt.Sprintf(`{"name":%q,"conditions":{%q:[%d]}}`, s.pick("order.amount", "order.amount", "order.total_amount"),
		s.pick("$more_than", "$more_than_or_equal"), 3000*(1+s.rng.IntN(4)))
}

func (s *randomShop) condition() string {
	subject := s.pick("any", "any", "every", "none", "cheapest", "most_expensive")
	operator := s.pick("$is", "$is", "$is_not")
	nested := fmt.Sprintf(`{"name":"order.items.%s","conditions":{%q:[2]}}`,
		s.pick("aggregated_quantity", "aggregated_amount", "quantity", "price"), s.pick("$less_than", "$more_than_or_equal"))

	return s.pick(
		s.minimum(),
		fmt.Sprintf(`{"name":"order.items.%s","conditions":{%q:%s}}`, subject, operator, s.targets()),
		fmt.Sprintf(`{"name":"order.items.%s","conditions":{%q:[%q]}}`, subject, s.pick("$is", "$from"), s.pick(s.collections...)),
		fmt.Sprintf(`{"name":"order.items.any","conditions":{"$is":%s},"rules":{"1":%s}}`, s.targets(), nested),
		fmt.Sprintf(`{"name":%q,"property":"tag","conditions":{%q:[%s]}}`, s.pick("product.metadata", "order.items.metadata"), operator, s.value()),
	)
}

// twoConditions never has two minimums of one amount, since a rule that can never be met is rejected.
func (s *randomShop) twoConditions() string {
	for {
		first, second := s.condition(), s.condition()
		name, _, _ := strings.Cut(first, ",")

		if isMinimum := strings.HasSuffix(name, `amount"`); !isMinimum || !strings.HasPrefix(second, name) {
			return `"1":` + first + `,"2":` + second
		}
	}
}

func (s *randomShop) ruleBody() string {
	logic := s.pick("1 and 2", "1 or 2", "1 and not 2", "not (1 and 2)", "not (1 or 2)", "not (not 1 or not 2)")
	conditions := s.pick(`"1":`+s.minimum(), `"1":`+s.condition(), s.twoConditions()+`,"logic":"`+logic+`"`)
	scope := s.pick("", "", `"included":`+s.targets(), `"excluded":`+s.targets(), `"included_all":true,"included":`+s.targets())

	return `{"name":"R","rules":{` + conditions + `},"applicable_to":{` + scope + `}}`
}

// assignment returns a validation_rules field that has a new rule with the given probability.
func (s *randomShop) assignment(percent int) string {
	if s.rng.IntN(100) >= percent {
		return `"validation_rules":[]`
	}

	rule := s.rule(s.ruleBody())
	s.rules = append(s.rules, rule)

	return `"validation_rules":["` + rule + `"]`
}

func (s *randomShop) addCampaign() {
	s.Advance(time.Duration(s.rng.IntN(2)) * time.Second)

	head := fmt.Sprintf(`{"name":"C%d",%s,`, s.Keys.Add(1), s.assignment(25))
	if s.rng.IntN(4) == 0 {
		codes := s.Campaign(head + `"type":"AUTO_UPDATE","voucher":{"type":"DISCOUNT_VOUCHER","discount":` + s.discount() + `}}`)
		s.campaigns = append(s.campaigns, codes.ID)

		return
	}

	campaign := s.Campaign(head + `"campaign_type":"PROMOTION"}`).ID
	s.campaigns = append(s.campaigns, campaign)

	for range 3 {
		s.tiers = append(s.tiers, s.tier(campaign, `{"name":"T","action":{"discount":`+s.discount()+`},`+s.assignment(80)+`}`))
	}
}

// edit makes one change that can affect the index. It may pick an object that it has deleted before.
func (s *randomShop) edit() {
	var err error

	ctx, manage := s.Context(), s.Campaigns

	switch s.rng.IntN(10) {
	case 0:
		s.addCampaign()
	case 1:
		_, err = manage.SetCampaignEnabled(ctx, s.Call, s.pick(s.campaigns...), s.rng.IntN(3) > 0)
	case 2:
		_, err = manage.SetPromotionTierEnabled(ctx, s.Call, s.pick(s.tiers...), s.rng.IntN(3) > 0)
	case 3:
		err = manage.DeletePromotionTier(ctx, s.Call, s.pick(s.tiers...))
	case 4:
		update := bootstraptest.Decode[wire.PromotionTierUpdate](s, "{"+s.assignment(70)+"}")
		_, err = manage.UpdatePromotionTier(ctx, s.Call, s.pick(s.tiers...), update)
	case 5:
		name := s.pick("c2", "c3")
		s.OK(manage.DeleteProductCollection(ctx, s.Call, name))
		s.addCollection(name)
	case 6:
		noEffect := catalog.Set(s.pick(wire.NoEffectSkip, wire.NoEffectRedeem))
		s.change(&catalog.UpdateProject{Project: s.Call.Caller.Project, Stacking: catalog.StackingPatch{NoEffect: noEffect}})
	case 7:
		_, err = manage.DeleteCampaign(ctx, s.Call, s.pick(s.campaigns...))
	default:
		_, err = manage.UpdateValidationRule(ctx, s.Call, s.pick(s.rules...), bootstraptest.Decode[wire.ValidationRuleUpdate](s, s.ruleBody()))
	}

	if !core.IsKey(err, wire.KeyNotFound) {
		s.OK(err)
	}
}

func (s *randomShop) order() string {
	if s.rng.IntN(15) == 0 {
		return `{"amount":5000}`
	}

	var lines []string

	for range 1 + s.rng.IntN(3) {
		name := s.pick(
			fmt.Sprintf(`%q:%q`, s.pick("product_id", "source_id"), s.pick(s.products...)),
			fmt.Sprintf(`%q:%q`, s.pick("product_id", "source_id"), s.pick(s.products...)),
			fmt.Sprintf(`%q:%q`, s.pick("sku_id", "source_id"), s.pick(s.skus...)),
			fmt.Sprintf(`"product":{"source_id":%q,"metadata":%s}`, s.pick(s.products...), s.metadata()),
			fmt.Sprintf(`"source_id":%q`, wire.SourceOfCollection+s.pick(s.collections...)),
		)

		lines = append(lines, fmt.Sprintf(`{%s,"quantity":%d,"price":%d,"metadata":%s}`,
			name, 1+s.rng.IntN(2), 1000*s.rng.IntN(4), s.pick("{}", s.metadata())))
	}

	return `{"items":[` + strings.Join(lines, ",") + `]}`
}
