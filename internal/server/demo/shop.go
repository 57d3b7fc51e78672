package demo

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/sys/clock"
	"github.com/scrip-engine/scrip/wire"
)

//go:embed data/shop.json
var demoShopText []byte

// demoOffers is the schema of shop.json. In its request bodies, "day 4" is relative to today, and
// rule and collection names are replaced by IDs.
type demoOffers struct {
	Name        string                     `json:"name"`
	Products    []json.RawMessage          `json:"products"`
	Collections map[string]string          `json:"collections"` // collection name to product group
	Rules       map[string]json.RawMessage `json:"rules"`
	Campaigns   []json.RawMessage          `json:"campaigns"`
	Codes       map[string]string          `json:"codes"` // campaign name to shared code
	Earning     json.RawMessage            `json:"earning"`
	Consents    json.RawMessage            `json:"consents"`
	People      struct {
		First []string `json:"first"`
		Last  []string `json:"last"`
	} `json:"people"`
}

// demoShop simulates a shop on a fake clock.
type demoShop struct {
	demoOffers
	e        *engine.Engine
	services *engine.Services // of a standalone engine, which needs no read barrier
	call     engine.Call
	clock    *clock.Fake
	now      time.Time // end of the simulation
	rng      *rand.Rand
	steps    []demoStep // pending, in time order

	products  []demoProduct
	customers []*demoPerson
	leaflets  []string // example codes available to simulated customers
	tier      string   // ID of the tier of big-tour
	reward    string   // loyalty reward ID
	orders    int
}

type demoStep struct {
	at time.Time
	do func(ctx context.Context) error
}

// Days is the length of the simulated history.
const Days = 21

// Seed simulates the shop in an empty engine, advancing its clock, past, to now.
func Seed(ctx context.Context, e *engine.Engine, past *clock.Fake, now time.Time) error {
	// A fixed seed keeps the demo consistent with the documentation.
	s := &demoShop{e: e, services: e.Services(), call: e.Default(), clock: past, now: now, rng: rand.New(rand.NewPCG(3, 21))}
	return s.simulate(ctx)
}

// at schedules do, unless when is past the end of the simulation.
func (s *demoShop) at(when time.Time, do func(ctx context.Context) error) {
	if !when.Before(s.now.Add(-time.Minute)) {
		return
	}
	i, _ := slices.BinarySearchFunc(s.steps, when, func(step demoStep, t time.Time) int {
		if step.at.After(t) {
			return 1
		}
		return -1 // FIFO among equal times
	})
	s.steps = slices.Insert(s.steps, i, demoStep{when, do})
}

func (s *demoShop) simulate(ctx context.Context) error {
	if err := s.open(ctx); err != nil {
		return err
	}
	s.plan()
	s.planProductSales()
	s.planCardSales()
	s.schedulePlans()
	s.scheduleAutomaticSales()
	s.scheduleReferrals()
	for len(s.steps) > 0 {
		next := s.steps[0]
		s.steps = s.steps[1:]
		s.clock.Set(next.at)
		if err := next.do(ctx); err != nil {
			return fmt.Errorf("%s: %w", next.at.Format(time.DateTime), err)
		}
	}
	s.clock.Set(s.now)
	// Write once at the current time, or startup would warn of a clock gap.
	if err := s.issueCard(ctx); err != nil {
		return err
	}
	// Add earning rules last; simulated points were awarded explicitly.
	var rules []wire.EarningRuleCreate
	if err := wire.Decode(s.Earning, &rules); err != nil {
		return err
	}
	created, err := s.services.Loyalty.CreateEarningRules(ctx, s.call, "spokes-club", rules)
	if err != nil {
		return err
	}
	return s.createLoyaltyTiers(ctx, created[0].ID)
}

var demoDate = regexp.MustCompile(`"day (-?\d+)"`)

// open creates the catalog, rules and campaigns.
func (s *demoShop) open(ctx context.Context) error {
	text := demoDate.ReplaceAllStringFunc(string(demoShopText), func(day string) string {
		n, _ := strconv.Atoi(demoDate.FindStringSubmatch(day)[1]) // the pattern matches only integers
		return strconv.Quote(s.now.AddDate(0, 0, n).Truncate(24 * time.Hour).Format(time.RFC3339))
	})
	if err := json.Unmarshal([]byte(text), &s.demoOffers); err != nil {
		return err
	}
	if _, err := s.services.Access.UpdateProject(ctx, s.call, &wire.ProjectUpdate{DisplayName: wire.Some(s.Name)}); err != nil {
		return err
	}
	if err := LoadExample(ctx, s.e); err != nil {
		return err
	}
	season := &wire.CampaignUpdate{DisplayName: wire.Some("Summer sale"), DisplayNames: wire.Some(wire.Raw(`{"de":"Sommeraktion"}`)),
		ExpirationDate: wire.Some(wire.Time(s.now.AddDate(0, 0, 90).Truncate(24 * time.Hour).UnixMilli()))}
	if _, err := s.services.Campaigns.UpdateCampaign(ctx, s.call, "summer-sale", season); err != nil {
		return err
	}
	if _, err := s.services.Campaigns.PutMetadataSchema(ctx, s.call, "", &wire.MetadataSchemaPut{RelatedObject: "customer", Properties: wire.Raw(s.Consents)}); err != nil {
		return err
	}
	ids, err := s.createProducts(ctx)
	if err != nil {
		return err
	}
	for name, body := range s.Rules { // order: they are independent of each other
		var rule wire.ValidationRuleCreate
		if err := wire.Decode(body, &rule); err != nil {
			return err
		}
		created, err := s.services.Campaigns.CreateValidationRule(ctx, s.call, &rule)
		if err != nil {
			return err
		}
		ids = append(ids, strconv.Quote(name), strconv.Quote(created.ID))
	}
	if err := s.createCampaigns(ctx, strings.NewReplacer(ids...)); err != nil {
		return err
	}
	return errors.Join(s.createReward(ctx), s.createCardProduct(ctx), s.openStores(ctx), createFlashSale(ctx, s.e))
}

func (s *demoShop) createReward(ctx context.Context) error {
	product, err := s.services.Campaigns.Product(ctx, s.call, "bottle")
	if err != nil {
		return err
	}
	created, err := s.services.Loyalty.CreateReward(ctx, s.call, &wire.RewardPut{Name: string(product.Name), Parameters: &wire.RewardParameters{Product: &wire.RewardProduct{ID: product.ID}}})
	if err != nil {
		return err
	}
	s.reward = created.ID
	price := &wire.AssignmentParameters{Loyalty: wire.RewardPrice{Points: wire.Some[int64](demoReward)}}
	_, err = s.services.Loyalty.AssignReward(ctx, s.call, "spokes-club", created.ID, &wire.RewardAssign{Parameters: price})
	return err
}

func (s *demoShop) createCampaigns(ctx context.Context, rules *strings.Replacer) error {
	for _, body := range s.Campaigns {
		var campaign wire.CampaignCreate
		if err := wire.Decode([]byte(rules.Replace(string(body))), &campaign); err != nil {
			return err
		}
		created, err := s.services.Campaigns.CreateCampaign(ctx, s.call, &campaign)
		if err != nil {
			return fmt.Errorf("%s: %w", campaign.Name, err)
		}
		if campaign.Name == "big-tour" {
			s.tier = created.Promotion.Tiers[0].ID
		}
		if code := s.Codes[campaign.Name]; code != "" {
			if _, err := s.services.Vouchers.AddVoucher(ctx, s.call, campaign.Name, code, &wire.VoucherCreate{}); err != nil {
				return err
			}
		}
	}
	codes, err := exampleCodes()
	if err != nil {
		return err
	}
	for _, code := range codes[len(codes)/2:] { // leave the first half for the user
		if strings.HasPrefix(code, "SUN-") {
			s.leaflets = append(s.leaflets, code)
		}
	}
	return nil
}

// isDeclined reports whether err is an ordinary decline.
func isDeclined(err error) bool {
	var e *wire.Error
	return errors.As(err, &e) && e.Code < 500 || client.IsNotFound(err)
}
