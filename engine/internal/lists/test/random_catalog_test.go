package test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
)

func TestMain(m *testing.M) {
	suite.Configure(m)
	m.Run()
}

// randomCatalog creates and edits objects whose texts come from a small vocabulary.
type randomCatalog struct {
	*bootstraptest.World
	rng *rand.Rand

	serial     int
	categoryID string
	deleted    []string // IDs
	products   []string
	rules      []string
	campaigns  []*wire.Campaign
}

// objectsPerKind fills more than one segment, and makes lists use their columns.
const objectsPerKind = 270

func newRandomCatalog(t *testing.T) *randomCatalog {
	s := &randomCatalog{World: bootstraptest.New(t, 1), rng: suite.Rand(t)}
	s.putCategory()

	for range objectsPerKind {
		s.addProduct()
		s.addRule()
		s.addCampaign()
		s.Clock.Advance(time.Millisecond)
	}

	return s
}

func pick[T any](s *randomCatalog, options ...T) T { return options[s.rng.IntN(len(options))] }

func request[T any](s *randomCatalog, format string, args ...any) *T {
	return bootstraptest.Decode[T](s.TB, fmt.Sprintf(format, args...))
}

// must is OK for calls with a result.
func (s *randomCatalog) must(_ any, err error) {
	s.Helper()
	s.OK(err)
}

func (s *randomCatalog) word() string {
	return pick(s, "Tea", "teapot", "Müller", "Mueller", "MULLER", "Straße", "café", `6" pan`, "茶", "a_b", "10")
}

func (s *randomCatalog) name() string {
	s.serial++

	return fmt.Sprint(s.word(), " ", s.serial)
}

func (s *randomCatalog) metadata() string {
	return fmt.Sprintf(pick(s, `{"tag":%q}`, `{"tag":[%q,7]}`, `{"type":%q}`, `{"tag":{"name":%q}}`, `{"ean":%q}`), s.word())
}

func (s *randomCatalog) date(days int) string {
	return s.Clock.Now().AddDate(0, 0, days).UTC().Format(time.RFC3339)
}

func (s *randomCatalog) putCategory() {
	s.serial++

	category, err := s.Campaigns.PutCategory(s.Context(), s.Call, s.categoryID, request[wire.CategoryPut](s, `{"name":"Seasonal","hierarchy":%d}`, s.serial))
	s.OK(err)
	s.categoryID = category.ID
}

func (s *randomCatalog) addProduct() {
	id := s.Product(fmt.Sprintf(`{"name":%q,"source_id":"P%d","price":%d,"metadata":%s}`, s.name(), s.rng.Uint32(), s.rng.IntN(20), s.metadata())).ID
	s.products = append(s.products, id)

	for range s.rng.IntN(3) {
		s.addSKU(id)
	}
}

func (s *randomCatalog) addSKU(product string) {
	s.SKU(product, fmt.Sprintf(`{"source_id":"S%d","sku":%q,"metadata":%s}`, s.rng.Uint64(), s.name(), pick(s, "{}", s.metadata())))
}

func (s *randomCatalog) addRule() {
	rule, err := s.Campaigns.CreateValidationRule(s.Context(), s.Call, request[wire.ValidationRuleCreate](s,
		`{"name":%q,"rules":{"logic":"1","1":{"name":"order.amount","conditions":{"$more_than":[100]}}}}`, s.name()))
	s.OK(err)
	s.rules = append(s.rules, rule.ID)
}

func (s *randomCatalog) addCampaign() {
	const discount, category = `"discount":{"type":"PERCENT","percent_off":10}`, `,"category":"Seasonal"`

	terms := fmt.Sprintf(`"campaign_type":"PROMOTION","automatic":%t,"promotion":{"tiers":[{"name":%q,"action":{%s}%s}]}`,
		pick(s, true, false), s.name(), discount, pick(s, "", `,"category_id":"`+s.categoryID+`"`))
	if len(s.campaigns)%10 == 0 {
		terms = `"type":"AUTO_UPDATE","voucher":{"type":"DISCOUNT_VOUCHER",` + discount + `}`
	}

	terms += pick(s, "", category, `,"exclusive":true`, `,"start_date":"`+s.date(1)+`"`, `,"expiration_date":"`+s.date(2)+`"`)
	s.campaigns = append(s.campaigns, s.Campaign(fmt.Sprintf(`{"name":%q,"metadata":%s,%s}`, s.name(), s.metadata(), terms)))
}

// take removes a random element, so that no two edits affect the same object and hide each other.
func take[T any](s *randomCatalog, from *[]T) T {
	i := s.rng.IntN(len(*from))
	taken := (*from)[i]
	*from = slices.Delete(*from, i, i+1)

	return taken
}

func (s *randomCatalog) takeTier() string {
	for {
		if m := take(s, &s.campaigns); m.Promotion != nil {
			return m.Promotion.Tiers[0].ID
		}
	}
}

// edit makes one change of each kind that can affect a list.
func (s *randomCatalog) edit() {
	ctx, api := s.Context(), s.Campaigns
	s.Advance(25 * time.Hour)
	s.putCategory()

	s.addProduct()
	s.addSKU(take(s, &s.products))
	s.must(api.PutProduct(ctx, s.Call, take(s, &s.products), request[wire.ProductPut](s, `{"name":%q,"price":99,"metadata":%s}`, s.name(), s.metadata())))
	s.OK(api.DeleteProduct(ctx, s.Call, take(s, &s.products)))

	s.addCampaign()
	s.must(api.UpdateCampaign(ctx, s.Call, take(s, &s.campaigns).ID, request[wire.CampaignUpdate](s, `{"expiration_date":%q}`, s.date(9))))
	s.must(api.SetCampaignEnabled(ctx, s.Call, take(s, &s.campaigns).ID, false))

	s.must(api.UpdatePromotionTier(ctx, s.Call, s.takeTier(), request[wire.PromotionTierUpdate](s, `{"name":%q}`, s.name())))
	s.OK(api.DeletePromotionTier(ctx, s.Call, s.takeTier()))

	s.must(api.AssignValidationRule(ctx, s.Call, take(s, &s.rules), request[wire.ValidationRuleAssign](s, `{"related_object_type":"promotion_tier","related_object_id":%q}`, s.takeTier())))

	campaign, rule := take(s, &s.campaigns).ID, take(s, &s.rules)
	s.must(api.DeleteCampaign(ctx, s.Call, campaign))
	s.OK(api.DeleteValidationRule(ctx, s.Call, rule))
	s.deleted = []string{campaign, rule}
}
