package shopsim

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/wire"
)

// season is the part of a shop's catalog that changes between a sale and its refund. It has its own
// random stream (G4). Every object is named after its campaign.
type season struct {
	dice
	hasPromotions bool
	hasSales      bool
	limitsSales   bool // a cart may cost more than its page
	hasVariants   bool // featuring a product also makes it a variant
	editsLists    bool // static collections are edited instead of recreated

	running []*seasonalOffer // the code comes first
	serial  int
	pending []Operation
}

// seasonalOffer is a campaign with one code, or with automatic tiers.
type seasonalOffer struct {
	name  string
	build func(*seasonalOffer) // also builds its successor

	tiers      []string // names
	rules      []assignedRule
	collection string // placeholder; empty without one
	isStatic   bool   // the collection lists its products
	isPerUnit  bool   // it started as a sale, and may become one again
}

type assignedRule struct {
	id    string // placeholder
	owner string // path of the campaign or tier
}

func (o *seasonalOffer) path() string { return "/v1/campaigns/" + o.name }

func tierPath(name string) string { return "/v1/promotions/tiers/" + placeholder(name) }

func (s *shop) addSeason(d dice, hasSales bool) {
	n := &season{dice: d, hasPromotions: d.chance(65) || hasSales, hasSales: hasSales}
	s.season = n

	for _, p := range sample(d, 3, products) {
		n.feature(p, true)
	}

	builders := []func(*seasonalOffer){n.buildCode}
	if n.hasPromotions {
		builders = append(builders, n.buildLadder, n.buildMarkdown, n.buildMultiBuy)
	}

	if hasSales {
		n.limitsSales = d.chance(40)
		builders = append(builders, n.buildSale, n.buildSale, n.buildFullPriceOffer)
	}

	for _, build := range builders {
		n.running = append(n.running, n.start(build))
	}

	for _, op := range n.take() {
		op.Kind = kindSetUp
		s.setup = append(s.setup, op)
	}
}

// maybeAddCode returns the redeemables of a request, sometimes with the season's current code.
func (n *season) maybeAddCode(redeemables []redeemable) []redeemable {
	if !n.chance(25) {
		return redeemables
	}

	return append(slices.Clone(redeemables), voucher(n.running[0].name))
}

func (n *season) add(kind Kind, r Request) {
	n.pending = append(n.pending, Operation{Kind: kind, Request: r})
}

// create adds an object with a server-assigned ID, and returns the ID's placeholder.
func (n *season) create(kind Kind, name string, r Request) string {
	n.pending = append(n.pending, Operation{Kind: kind, Request: r, Binds: name})

	return placeholder(name)
}

func (n *season) take() []Operation {
	taken := n.pending
	n.pending = nil

	return taken
}

func (n *season) uniqueName(prefix string) string {
	n.serial++

	return fmt.Sprint(prefix, n.serial)
}

func (n *season) start(build func(*seasonalOffer)) *seasonalOffer {
	o := &seasonalOffer{name: n.uniqueName("SALE"), build: build}
	build(o)

	return o
}

func (n *season) buildCode(o *seasonalOffer) {
	discount, rule := pick(n.dice, amountOff, percentOff)(n.dice), n.minimum()

	switch {
	case n.chance(35):
		discount = n.collectionDiscount(o)
	case n.chance(50):
		condition := object{"name": "order.items.any", "conditions": object{"$is": n.addCollection(o)}}
		rule = object{"rules": object{"1": condition}}
	}

	if n.hasSales && n.chance(50) {
		discount["exclude_sale_items"] = true
	}

	body := object{"name": o.name, "voucher": reusable(discount), "validation_rules": n.addRule(o, o.path(), rule)}
	n.add(kindPrepare, post("/v1/campaigns", body))
	n.add(kindPrepare, post(o.path()+"/vouchers/"+o.name, object{}))
}

// buildLadder adds order discounts that grow with the amount spent.
func (n *season) buildLadder(o *seasonalOffer) {
	n.addPromotion(o)

	step, isPercentage := n.between(4_000, 9_000), n.chance(50)

	for i := range n.between(2, 3) {
		rung := i + 1

		discount := object{"type": wire.DiscountAmount, "amount_off": rung * rung * 400}
		if isPercentage {
			discount = object{"type": wire.DiscountPercent, "percent_off": rung * 7}
		}

		n.addTier(o, discount, minimumAmount(rung*step))
	}
}

// buildMarkdown and buildMultiBuy add item promotions that compete for the same units.
func (n *season) buildMarkdown(o *seasonalOffer) {
	n.addPromotion(o)
	n.addTier(o, n.collectionDiscount(o), nil)
}

func (n *season) buildMultiBuy(o *seasonalOffer) {
	n.addPromotion(o)
	n.addTier(o, pick(n.dice, buyXGetY, buyXGetY, bundle)(n.dice), pick(n.dice, nil, n.minimum()))
}

func (n *season) addPromotion(o *seasonalOffer) {
	n.add(kindPrepare, post("/v1/campaigns", object{"name": o.name, "campaign_type": "PROMOTION", "automatic": true}))
}

// addTier starts a promotion. The rule may be nil.
func (n *season) addTier(o *seasonalOffer, discount, rule object) {
	name := n.uniqueName(o.name + ".tier")
	o.tiers = append(o.tiers, name)

	body := object{"name": name, "action": object{"discount": discount}}
	if rule != nil {
		body["validation_rules"] = n.addRule(o, tierPath(name), rule)
	}

	n.create(kindStartOffer, name, post("/v1/promotions/"+o.name+"/tiers", body))
}

// addRule creates a rule, and returns the validation_rules that assign it to its owner.
func (n *season) addRule(o *seasonalOffer, owner string, rule object) []string {
	name := n.uniqueName(o.name + ".rule")
	rule["name"] = name

	id := n.create(kindPrepare, name, post("/v1/validation-rules", rule))
	o.rules = append(o.rules, assignedRule{id, owner})

	return []string{id}
}

func (n *season) minimum() object { return minimumAmount(n.between(3_000, 16_000)) }

func minimumAmount(amount int) object {
	condition := object{"name": "order.amount", "conditions": object{"$more_than_or_equal": []int{amount}}}

	return object{"rules": object{"1": condition}}
}

func (n *season) collectionDiscount(o *seasonalOffer) object {
	return object{
		"type":          wire.DiscountPercent,
		"percent_off":   n.between(10, 40),
		"effect":        wire.EffectApplyToItems,
		"applicable_to": n.addCollection(o),
	}
}

// addCollection creates a collection, and returns it as a list of targets.
func (n *season) addCollection(o *seasonalOffer) []object {
	o.isStatic = n.chance(35)
	o.collection = n.create(kindPrepare, o.name+".collection", post("/v1/product-collections", n.collectionBody(o)))

	return []object{{"object": "products_collection", "id": o.collection}}
}

func (n *season) collectionBody(o *seasonalOffer) object {
	if !o.isStatic {
		condition := object{"conditions": object{"$is": []bool{n.chance(80)}}}

		return object{"name": o.name, "type": "AUTO_UPDATE", "filter": object{"metadata.featured": condition}}
	}

	var members []object
	for _, p := range sample(n.dice, n.between(2, 3), products) {
		members = append(members, object{"object": "product", "id": p.id})
	}

	return object{"name": o.name, "type": "STATIC", "products": members}
}

// feature makes a product join or leave the filtered collections.
func (n *season) feature(p product, isFeatured bool) {
	metadata := object{"featured": isFeatured}

	switch {
	case n.hasVariants && isFeatured:
		metadata["variant_of"] = parentProduct
	case n.hasVariants:
		metadata["variant_of"] = nil
	}

	n.add(kindEditProduct, put("/v1/products/"+p.id, object{"metadata": metadata}))
}
