package main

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
	"github.com/scrip-engine/scrip/internal/clock"
	"github.com/scrip-engine/scrip/wire"
)

//go:embed demo/shop.json
var demoShopText []byte

// demoOffers is what shop.json says: bodies of requests, in which "day 4" is that day from now,
// and the name of a rule or a collection stands for its id.
type demoOffers struct {
	Name        string                     `json:"name"`
	Products    []json.RawMessage          `json:"products"`
	Collections map[string]string          `json:"collections"` // their names, and the group of their products
	Rules       map[string]json.RawMessage `json:"rules"`
	Campaigns   []json.RawMessage          `json:"campaigns"`
	Codes       map[string]string          `json:"codes"` // of campaigns with one for all
	Earning     json.RawMessage            `json:"earning"`
	Consents    json.RawMessage            `json:"consents"`
	People      struct {
		First []string `json:"first"`
		Last  []string `json:"last"`
	} `json:"people"`
}

// demoShop lives through its weeks by a clock of its own.
type demoShop struct {
	demoOffers
	e      *engine.Engine
	call   engine.Call
	clock  *clock.Fake
	now    time.Time // when it ends
	chance *rand.Rand
	steps  []demoStep // to come, in the order of their time

	goods     []demoGoods
	customers []*demoPerson
	leaflets  []string // codes of the example campaign that customers have found
	tier      string   // of the offer without a code
	reward    string   // that members of the club get for their points
	orders    int
}

// demoStep is something that happens.
type demoStep struct {
	at time.Time
	do func(ctx context.Context) error
}

func newDemoShop(e *engine.Engine, past *clock.Fake, now time.Time) *demoShop {
	// The same shop each time: what somebody reads about it is there.
	return &demoShop{e: e, call: e.Default(), clock: past, now: now, chance: rand.New(rand.NewPCG(3, 21))}
}

// at has something happen at an instant, unless that lies after the present.
func (s *demoShop) at(when time.Time, do func(ctx context.Context) error) {
	if !when.Before(s.now.Add(-time.Minute)) {
		return
	}
	i, _ := slices.BinarySearchFunc(s.steps, when, func(step demoStep, t time.Time) int {
		if step.at.After(t) {
			return 1
		}
		return -1 // behind those of the same instant
	})
	s.steps = slices.Insert(s.steps, i, demoStep{when, do})
}

// live opens the shop, and lets everything happen in its order.
func (s *demoShop) live(ctx context.Context) error {
	if err := s.open(ctx); err != nil {
		return err
	}
	s.plan()
	s.planShelves()
	for len(s.steps) > 0 {
		next := s.steps[0]
		s.steps = s.steps[1:]
		s.clock.Set(next.at)
		if err := next.do(ctx); err != nil {
			return fmt.Errorf("%s: %w", next.at.Format(time.DateTime), err)
		}
	}
	s.clock.Set(s.now)
	// Somebody buys a card right now: else the start would warn that time stood still since the last order.
	if err := s.sellCard(ctx); err != nil {
		return err
	}
	// Orders earn points by themselves from now on; the club's first points were given by hand.
	var rules []wire.EarningRuleCreate
	if err := wire.Decode(s.Earning, &rules); err != nil {
		return err
	}
	_, err := s.e.CreateEarningRules(ctx, s.call, "spokes-club", rules)
	return err
}

var demoDate = regexp.MustCompile(`"day (-?\d+)"`)

// open makes everything that is there before the first customer comes.
func (s *demoShop) open(ctx context.Context) error {
	text := demoDate.ReplaceAllStringFunc(string(demoShopText), func(day string) string {
		n, _ := strconv.Atoi(demoDate.FindStringSubmatch(day)[1]) // the expression takes only numbers
		return strconv.Quote(s.now.AddDate(0, 0, n).Truncate(24 * time.Hour).Format(time.RFC3339))
	})
	if err := json.Unmarshal([]byte(text), &s.demoOffers); err != nil {
		return err
	}
	if _, err := s.e.UpdateProject(ctx, s.call, &wire.ProjectUpdate{DisplayName: wire.Some(s.Name)}); err != nil {
		return err
	}
	if err := loadDemo(ctx, s.e); err != nil {
		return err
	}
	if _, err := s.e.PutMetadataSchema(ctx, s.call, "", &wire.MetadataSchemaPut{RelatedObject: "customer", Properties: wire.Raw(s.Consents)}); err != nil {
		return err
	}
	ids, err := s.openShelves(ctx)
	if err != nil {
		return err
	}
	for name, body := range s.Rules { // order: they are independent of each other
		var rule wire.ValidationRuleCreate
		if err := wire.Decode(body, &rule); err != nil {
			return err
		}
		made, err := s.e.CreateValidationRule(ctx, s.call, &rule)
		if err != nil {
			return err
		}
		ids = append(ids, strconv.Quote(name), strconv.Quote(made.ID))
	}
	if err := s.openCampaigns(ctx, strings.NewReplacer(ids...)); err != nil {
		return err
	}
	return s.openReward(ctx)
}

func (s *demoShop) openReward(ctx context.Context) error {
	product, err := s.e.Product(ctx, s.call, "bottle")
	if err != nil {
		return err
	}
	made, err := s.e.CreateReward(ctx, s.call, &wire.RewardPut{Name: string(product.Name), Parameters: &wire.RewardParameters{Product: &wire.RewardProduct{ID: product.ID}}})
	if err != nil {
		return err
	}
	s.reward = made.ID
	price := &wire.AssignmentParameters{Loyalty: wire.RewardPrice{Points: wire.Some[int64](demoReward)}}
	_, err = s.e.AssignReward(ctx, s.call, "spokes-club", made.ID, &wire.RewardAssign{Parameters: price})
	return err
}

func (s *demoShop) openCampaigns(ctx context.Context, rules *strings.Replacer) error {
	for _, body := range s.Campaigns {
		var campaign wire.CampaignCreate
		if err := wire.Decode([]byte(rules.Replace(string(body))), &campaign); err != nil {
			return err
		}
		made, err := s.e.CreateCampaign(ctx, s.call, &campaign)
		if err != nil {
			return fmt.Errorf("%s: %w", campaign.Name, err)
		}
		if made.Promotion != nil {
			s.tier = made.Promotion.Tiers[0].ID
		}
		if code := s.Codes[campaign.Name]; code != "" {
			if _, err := s.e.AddVoucher(ctx, s.call, campaign.Name, code, &wire.VoucherCreate{}); err != nil {
				return err
			}
		}
	}
	codes, err := exampleCodes()
	if err != nil {
		return err
	}
	for _, code := range codes[len(codes)/2:] { // the first ones are for who tries the demo
		if strings.HasPrefix(code, "SUN-") {
			s.leaflets = append(s.leaflets, code)
		}
	}
	return nil
}

// refused reports an answer that a shop gets every day: the code cannot be used.
func refused(err error) bool {
	var e *wire.Error
	return errors.As(err, &e) && e.Code < 500 || client.IsNotFound(err)
}
