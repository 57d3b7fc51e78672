package redemption_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// sized is orderOf for the order "o", with items such as "1*shirt-m@4000" that can have a size.
func sized(lines string) string {
	return regexp.MustCompile(`\{"source_id":"(\w+)-(\w+)"`).ReplaceAllString(orderOf("o", lines), `{"product_id":"$1","sku_id":"$1-$2"`)
}

func (s termsShop) ladder(discounts map[int]string) {
	s.Campaign(jsonObject(`"name":"ladder","campaign_type":"PROMOTION","automatic":true`, campaignLimit("discount_amount", 100000)))

	for _, minimum := range slices.Sorted(maps.Keys(discounts)) {
		s.addTier("ladder", fmt.Sprint("from", minimum), discounts[minimum], s.minimum(minimum))
	}
}

// perform runs one step after a sale, and returns the amount due or an empty string.
func (s termsShop) perform(sale *wire.RedeemResponse, step string) string {
	s.Helper()

	switch action, argument, _ := strings.Cut(step, " "); action {
	case wire.PolicyKeep, wire.PolicyRecompute:
		req := &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: argument}}, Policy: action}
		out, err := s.Orders.Return(s.Context(), s.Keyed(s.newName()), sale.Parent.ID, req)
		s.OK(err)

		return fmt.Sprint(-out.Amount)
	case "change", "select":
		option := fmt.Sprintf(`"options":{"automatic_promotions":%t}`, action == "select")
		out, err := s.changeOrder("o", sized(argument), option, `"reason":"`+s.newName()+`"`)
		s.OK(err)

		return fmt.Sprint(out.DifferenceDue.Value)
	case "end":
		s.Advance(time.Second)
		s.editPromotion(argument, `"end_now":true`)
	case "delete":
		s.must(s.Campaigns.DeleteCampaign(s.Context(), s.Call, argument))
	case "mark", "unmark":
		s.editPromotion(argument, fmt.Sprintf(`"sale":%t`, action == "mark"))
	case "halve":
		s.promotion("half", percentOffItems(50, argument))
	default:
		s.Fatalf("unknown step %q", step)
	}

	return ""
}

// wantDueAfter sells a cart, and compares the amounts due after each step.
func (s termsShop) wantDueAfter(cart, steps, want string) {
	s.Helper()

	sale, err := s.checkout(automatically, sized(cart))
	s.OK(err)
	s.PutOrder(`{"source_id":"o","status":"PAID"}`)

	var due []string
	for step := range strings.SplitSeq(steps, "; ") {
		due = append(due, strings.Fields(s.perform(sale, step))...)
	}

	if got := strings.Join(due, " "); got != want {
		s.Errorf("due = %s, want %s", got, want)
	}
}

func TestRepricing(t *testing.T) {
	t.Parallel()

	fifth := func(s termsShop) { s.ladder(map[int]string{10000: percentOffOrder(20)}) }
	twenty := func(s termsShop) { s.promotion("twenty", amountOffOrder(2000)) }
	amounts := func(s termsShop) { s.ladder(map[int]string{5000: amountOffOrder(500), 10000: amountOffOrder(1500)}) }
	percents := func(s termsShop) { s.ladder(map[int]string{10000: percentOffOrder(15), 20000: percentOffOrder(20)}) }
	competing := func(s termsShop) {
		s.promotion("thirty", percentOffItems(30, "a"))
		s.promotion("multibuy", cheapestFreeOf(3))
	}
	exclusive := func(s termsShop) {
		s.promotion("tenth", percentOffItems(10, "a"))
		s.promotion("alone", amountOffOrder(3000), `"exclusive":true`, s.minimum(10000))
	}
	freeSocks := func(s termsShop) {
		amounts(s)
		s.promotion("socks", percentOffItems(100, "socks"))
	}
	gift := func(s termsShop) {
		s.Product(`{"source_id":"mug","name":"Mug","price":800}`)
		s.promotion("gift", oneFree("mug"), s.minimum(5000))
	}
	oneSize := func(s termsShop) {
		s.promotion("m", `{"type":"PERCENT","percent_off":50,"effect":"APPLY_TO_ITEMS","applicable_to":[{"object":"sku","id":"a-m"}]}`)
	}
	secondFree := func(s termsShop) { s.promotion("second", cheapestFreeOf(2)) }
	flash := func(s termsShop) { s.promotion("flash", percentOffItems(50, "a"), campaignLimit("units", 2)) }

	// "select" is a change with automatic_promotions. The results are the amounts due.
	for _, tc := range []struct {
		name        string
		offers      func(termsShop)
		cart, steps string
		want        string
	}{
		{"size after a return", fifth, "1*a-m@6000 1*b@6000", "KEEP b; select 1*a-l@6000", "-4800 0"},
		{"other item after a return", fifth, "1*a@6000 1*b@6000", "KEEP b; change 1*c@6000", "-4800 0"},
		{"bought again and undone", fifth, "2*a@6000", "KEEP a; change 2*a@6000; change 1*a@6000", "-4800 4800 -4800"},
		{"RECOMPUTE after KEEP", fifth, "4*a@3000", "KEEP a; RECOMPUTE a", "-2400 -2400"},
		{"uncollected discount", fifth, "1*a@9500 1*b@500", "RECOMPUTE b; change; KEEP a", "0 0 -8000"},
		{"ended offer", fifth, "3*a@6000", "end ladder; change 2*a@6000; change 4*a@6000", "-4800 10800"},
		{"empty change after a return", twenty, "1*a@5000 1*b@5000", "KEEP a; change", "-4000 0"},
		{"size after a sale starts", twenty, "1*a-m@10000", "halve a; select 1*a-l@10000", "0"},
		{"unit added after a sale starts", twenty, "1*a@10000", "halve a; select 2*a@10000; select 1*a@10000", "5000 -5000"},
		{"ended ladder", amounts, "2*a@6000", "end ladder; select 1*a@6000; change; select 2*a@6000", "-5000 0 5000"},
		{"deleted ladder", amounts, "2*a@6000", "delete ladder; select 1*a@6000; change; KEEP a", "-5000 0 -5500"},
		{"down two tiers", amounts, "3*a@4000", "RECOMPUTE a; change; RECOMPUTE a", "-3000 0 -3500"},
		{"free item voids a minimum", freeSocks, "1*a@9500 1*socks@1000 1*b@2000", "select 1*a@9500 1*socks@1000", "-1000"},
		{"ladder by change", percents, "1*a@18000 1*b@3000", "change 1*a@18000", "-1500"},
		{"ladder by return", percents, "1*a@18000 1*b@3000", "RECOMPUTE b", "-1500"},
		{"second best by change", competing, "3*a@3000", "select 2*a@3000; change 3*a@3000", "-1800 1800"},
		{"second best by return", competing, "3*a@3000", "delete thirty; RECOMPUTE a; change; RECOMPUTE a", "-1800 0 -2100"},
		{"free item removed", competing, "1*b@1000 3*c@5000", "change 3*c@5000", "-1000"},
		{"cheaper item added", competing, "3*c@5000", "change 3*c@5000 1*b@1000; RECOMPUTE b", "1000 -1000"},
		{"excluded offer", exclusive, "2*a@6000", "RECOMPUTE a", "-3600"},
		{"lapsed gift", gift, "2*a@3000", "RECOMPUTE a; change; KEEP mug", "-2200 0 -800"},
		{"returned gift", gift, "2*a@3000", "KEEP mug; change 3*a@3000; RECOMPUTE a; RECOMPUTE a", "0 3000 -3000 -3000"},
		{"more of another size", oneSize, "1*a-m@6000", "change 5*a-l@6000", "24000"},
		{"another size, then more", oneSize, "2*a-m@6000", "change 1*a-l@6000; change 2*a-l@6000; change 3*a-l@6000", "-3000 3000 6000"},
		{"free unit earns no other", secondFree, "1*a@6000 1*b@5900", "KEEP a; change 1*b@5900 1*c@5800", "-3025 2925"},
		{"unit limit", flash, "4*a@1000", "RECOMPUTE a; KEEP a; RECOMPUTE a", "-1000 -1000 -500"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s := newTermsShop(t)
			tc.offers(s)
			s.wantDueAfter(tc.cart, tc.steps, tc.want)
		})
	}
}

func TestUndoObservesTheBudget(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	s.promotion("fifth", percentOffOrder(20), campaignLimit("discount_amount", 2000))
	s.sell(8000, automatically, orderOf("o", "2*a@5000"))

	s.wantDue(-4000, orderOf("o", "1*a@5000"))
	s.sell(4000, automatically, orderOf("other", "1*a@5000"))
	s.wantDue(5000, orderOf("o", "2*a@5000"))
	s.wantUsed("fifth", 2000)
}

func TestSecondBestOfferIsChargedOnlyByAChange(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	s.promotion("thirty", percentOffItems(30, "a"), campaignLimit("discount_amount", 10000))
	s.promotion("multibuy", cheapestFreeOf(3), campaignLimit("discount_amount", 10000))

	s.takeBack(1800, s.sell(6000, automatically, orderOf("returned", "3*a@3000")), "a", wire.PolicyRecompute)
	s.wantUsed("thirty", 0)
	s.wantUsed("multibuy", 1800)

	s.sell(6000, automatically, orderOf("o", "3*a@3000"))
	s.wantDue(-1800, orderOf("o", "2*a@3000"))
	s.wantUsed("thirty", 1800)
	s.wantUsed("multibuy", 1800)
}

func TestUndoRestoresTheShopsOwnDiscount(t *testing.T) {
	t.Parallel()

	s := newTermsShop(t)
	both := orderOf("o", "1*a@6000 1*b@4000")
	s.sell(8900, withCodes(s.offer(amountOffOrder(100))), strings.Replace(both, `"items"`, `"amount":9000,"items"`, 1))

	s.wantDue(-3600, orderOf("o", "1*a@6000"))
	s.wantDue(3600, both)
}
