package shopsim

import (
	"fmt"
	"slices"
	"time"
)

const (
	homeCurrency   = "USD"
	secondCurrency = "EUR"

	offersPerShop = 7
	probeCode     = "PROBE"
)

type product struct {
	id    string
	price int
}

var (
	// products have prices that do not divide evenly, to exercise rounding.
	products = []product{{"cap", 995}, {"shirt", 2001}, {"shoes", 4999}, {"jacket", 6000}}
	shipping = product{"prod_5h1pp1ng", 495}

	customers  = []string{"ann", "bob", "cem", "dia", "eli", "fay"}
	categories = []string{"seasonal", "partner", "staff"}
)

// redeemable is a code, card or promotion tier that an order can name.
type redeemable struct {
	id       string // a code, or the placeholder of a tier
	entry    object // in a request's redeemables
	features []Feature
	payment  bool
}

func voucher(code string, features ...Feature) redeemable {
	return redeemable{id: code, entry: object{"object": "voucher", "id": code}, features: features}
}

// campaign is a discount campaign that staff may edit.
type campaign struct {
	name     string
	discount *variant // nil for a promotion, whose tier has the discount
	limit    *variant // nil without a limit
}

// shop is a generated catalog, and the operations that create and audit it.
type shop struct {
	dice
	variations dice // the second stream (G4)
	stock      dice // see varyStock
	layout     dice // varies lines, and selects the accountant's probes
	season     *season
	enabled    []Feature

	campaigns []campaign
	offers    []redeemable
	cards     []redeemable
	points    map[string]redeemable // by customer

	setup []Operation
	audit []Operation

	// Automatic promotions are kept out of the lists from which the main stream picks.
	automatic      []campaign
	automaticAudit []Operation

	hasExclusiveCategories bool
}

func newShop(seed uint64) *shop {
	d := newDice(seed, mainStream)
	s := &shop{dice: d, variations: newDice(seed, variationStream), stock: newDice(seed, stockStream), points: map[string]redeemable{}}
	s.layout = newDice(seed, layoutStream)
	s.enabled = sample(d, d.between(4, len(optionalFeatures)), optionalFeatures)

	s.configureProject()
	for i := range offersPerShop {
		s.addOffer(fmt.Sprint("OFFER", i))
	}

	if s.has(featureCards) {
		s.addGiftCards()
	}
	if s.has(featurePoints) || s.has(featureReferrals) {
		s.addEarningsBarrier()
	}
	if s.has(featurePoints) {
		s.addLoyaltyProgram()
	}
	if s.has(featureReferrals) {
		s.addReferralProgram()
	}
	s.addAutomaticPromotions()
	s.addSeason(newDice(seed, seasonStream), hasSales(seed))

	if seed >= FirstGrocerSeed {
		s.addGrocerOffers()
		s.season.editsLists = true
	}

	return s
}

func (s *shop) has(f Feature) bool { return slices.Contains(s.enabled, f) }

// sometimes reports whether to use an optional feature this time.
func (s *shop) sometimes(f Feature, percent int) bool { return s.has(f) && s.chance(percent) }

func (s *shop) setUp(r Request) {
	s.setup = append(s.setup, Operation{Kind: kindSetUp, Request: r})
}

// create is setUp for an object with a server-assigned ID. It returns the ID's placeholder.
func (s *shop) create(name string, r Request) string {
	s.setup = append(s.setup, Operation{Kind: kindSetUp, Request: r, Binds: name})

	return placeholder(name)
}

func (s *shop) addCode(campaign, code string) {
	s.setUp(post("/v1/campaigns/"+campaign+"/vouchers/"+code, object{}))
	s.audit = append(s.audit, Operation{Kind: kindRead, Request: get("/v1/vouchers/" + code)})
}

// auditReport adds an eventually consistent read to the audit.
func (s *shop) auditReport(path string) {
	s.audit = append(s.audit, report(path))
}

func report(path string) Operation {
	return Operation{Kind: kindRead, Request: get(path), Eventual: true}
}

func (s *shop) configureProject() {
	settings := object{}
	if s.has(featureStacking) {
		settings["stacking_rules"] = object{
			"applicable_redeemables_limit": s.between(2, 5),
			"exclusive_categories":         s.pickExclusiveCategories(),
			"category_hierarchy":           sample(s.dice, len(categories), categories),
			"redeemables_sorting_rule":     pick(s.dice, "REQUESTED_ORDER", "CATEGORY_HIERARCHY"),
			"conflict_rule":                pick(s.dice, "BEST_DEAL", "FIRST"),
			"redeemables_no_effect_rule":   pick(s.dice, "SKIP", "REDEEM_ANYWAY"),
		}
	}
	s.varyStacking(settings)
	s.setUp(put("/v1/project", settings))

	for _, p := range products {
		s.setUp(post("/v1/products", object{"source_id": p.id, "name": p.id, "price": p.price}))
	}
	for _, name := range customers {
		s.setUp(post("/v1/customers", object{"source_id": name, "name": name}))
		s.auditReport("/v1/customers/" + name)
	}

	s.setUp(post("/v1/vouchers/"+probeCode, reusable(tenPercent())))
}

func (s *shop) pickExclusiveCategories() []string {
	picked := sample(s.dice, s.IntN(2), categories)
	s.hasExclusiveCategories = len(picked) > 0

	return picked
}

// addOffer adds a campaign with one shared code or promotion tier.
func (s *shop) addOffer(name string) {
	discount := pick(s.dice, discounts...)
	features := []Feature{discount.feature}
	added := campaign{name: name}
	body := object{"name": name, "category": pick(s.dice, categories...)}

	if s.chance(65) {
		limit := pick(s.dice, discountLimits...)
		added.limit = &limit
		body["limits"] = []object{limit.generate(s.dice)}
		features = append(features, limit.feature)

		if limit.feature == featureSubscription && s.variations.chance(50) {
			body["join_by"] = time.UnixMilli(Epoch).UTC().AddDate(0, 0, s.variations.between(1, 150))
		}
	}

	if s.chance(45) {
		rule := pick(s.dice, rules...)
		definition := rule.generate(s.dice)
		definition["name"] = name
		body["validation_rules"] = []string{s.create(name+".rule", post("/v1/validation-rules", definition))}
		features = append(features, rule.feature)
	}

	if s.sometimes(featureExclusive, 20) {
		body["exclusive"] = true
		features = append(features, featureExclusive)
	}

	if s.sometimes(featurePromotions, 35) {
		body["campaign_type"] = "PROMOTION"
		s.setUp(post("/v1/campaigns", body))
		s.addTier(name, discount.generate(s.dice), features)
	} else {
		added.discount = &discount
		body["voucher"] = reusable(discount.generate(s.dice))
		s.setUp(post("/v1/campaigns", body))
		s.addCode(name, name)
		s.offers = append(s.offers, voucher(name, features...))
	}

	s.campaigns = append(s.campaigns, added)
	s.auditReport("/v1/campaigns/" + name + "/summary")
}

func (s *shop) addTier(campaign string, discount object, features []Feature) {
	tier := object{"name": campaign, "action": object{"discount": discount}}
	id := s.create(campaign+".tier", post("/v1/promotions/"+campaign+"/tiers", tier))

	s.offers = append(s.offers, redeemable{
		id:       id,
		entry:    object{"object": "promotion_tier", "id": id},
		features: append(features, featurePromotions),
	})
}

// addGiftCards adds a card that never runs out, one that soon does, and one with a budget.
func (s *shop) addGiftCards() {
	add := func(code string, balance int, limits []object, features ...Feature) {
		s.setUp(post("/v1/campaigns", object{"name": code, "voucher": giftCard(balance), "limits": limits}))
		s.addCode(code, code)

		card := voucher(code, features...)
		card.payment = true
		s.cards = append(s.cards, card)
	}

	add("CARD-LARGE", 1_000_000_000, nil, featureCards)
	add("CARD-SMALL", s.between(10_000, 40_000), nil, featureCards)
	add("CARD-BUDGET", 1_000_000, []object{cardLimit.generate(s.dice)}, featureCards, cardLimit.feature)

	s.auditReport("/v1/liability")
}

func reusable(discount object) object {
	return object{"type": "DISCOUNT_VOUCHER", "discount": discount, "redemption": object{"quantity": nil}}
}

func giftCard(balance int) object {
	return object{"type": "GIFT_VOUCHER", "gift": object{"amount": balance}}
}

func tenPercent() object { return object{"type": "PERCENT", "percent_off": 10} }

// Probe returns a checkout that succeeds in every shop and affects no other operation's outcome.
func Probe() Request {
	return post("/v1/redemptions", object{
		"redeemables": []object{voucher(probeCode).entry},
		"order":       object{"amount": 1000},
	})
}
