package httpapi

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// startClub returns a shop in which ann has 100 points on a card with a PIN. Each reward costs 40.
func startClub(t *testing.T) recommendedShop {
	t.Helper()

	s := startRecommendedShop(t)
	s.admin(post, "/v1/customers", `{"source_id":"bob"}`)
	s.admin(post, "/v1/loyalties", `{"name":"Points","voucher":{"type":"LOYALTY_CARD","loyalty_card":{"points":100}}}`)
	s.ids["POINTS"] = s.admin(post, "/v1/campaigns/Points/vouchers/ANNS", `{"pin":"4711"}`)["id"]
	s.admin(post, "/v1/publications", `{"voucher":"ANNS","customer":{"source_id":"ann"}}`)

	s.ids["PRIZES"] = s.admin(post, "/v1/campaigns", `{"name":"Prizes","type":"AUTO_UPDATE",`+tenPercent+`}`)["id"]
	s.ids["BELL"] = s.admin(post, "/v1/products", `{"source_id":"bell"}`)["id"]

	for name, parameters := range map[string]string{"CODE": `{"campaign":{"id":"{PRIZES}"}}`, "THING": `{"product":{"id":"{BELL}"}}`} {
		s.ids[name] = s.admin(post, "/v1/rewards", `{"name":"`+name+`","parameters":`+parameters+`}`)["id"]
		s.admin(post, "/v1/loyalties/Points/rewards", `[{"reward":"{`+name+`}","parameters":{"loyalty":{"points":40}}}]`)
	}

	return s
}

func (s recommendedShop) buyReward(customer, reward string, points int, key string) jsonFields {
	s.t.Helper()

	body := fmt.Sprintf(`{"voucher_id":"{POINTS}","reward_id":%q,"points":%d}`, reward, points)

	return s.call("", post, "/portal/v1/rewards", body, "Cookie", s.portalCookie(customer), "Idempotency-Key", key)
}

func (s recommendedShop) wantPoints(balance string) {
	s.t.Helper()

	s.has(s.admin(get, "/v1/vouchers/ANNS", ""), jsonFields{"loyalty_card.balance": balance})
}

func TestCustomerBuysARewardOnce(t *testing.T) {
	s := startClub(t)

	bought := s.has(s.buyReward("ann", "{CODE}", 40, "first"), jsonFields{"amount": "40", "reward.voucher.type": wire.VoucherDiscount})
	s.has(s.admin(get, "/v1/vouchers/"+bought["reward.voucher.code"], ""), jsonFields{"holder_id": bought["customer_id"]})

	assignment := s.admin(get, "/v1/rewards/{CODE}/assignments", "")["data.0.id"]
	s.admin(put, "/v1/rewards/{CODE}/assignments/"+assignment, `{"parameters":{"loyalty":{"points":70}}}`)

	s.has(s.buyReward("ann", "{CODE}", 40, "first"), jsonFields{"id": bought["id"], "reward.voucher.id": bought["reward.voucher.id"]})
	s.has(s.buyReward("ann", "{CODE}", 70, "second"), jsonFields{"key": wire.KeyPointsExceeded})
	s.wantPoints("60")
}

func TestPortalDeclinesOtherPurchases(t *testing.T) {
	s := startClub(t)

	for name, c := range map[string]struct {
		customer, reward string
		points           int
		key              string
	}{
		"another's card":  {"bob", "{CODE}", 40, wire.KeyNotFound},
		"lower price":     {"ann", "{CODE}", 39, wire.KeyRedemptionRulesViolated},
		"higher price":    {"ann", "{CODE}", 41, wire.KeyRedemptionRulesViolated},
		"no price":        {"ann", "{CODE}", 0, wire.KeyRedemptionRulesViolated},
		"negative price":  {"ann", "{CODE}", -40, wire.KeyInvalidAmount},
		"physical reward": {"ann", "{THING}", 40, wire.KeyRedemptionRulesViolated},
		"unknown reward":  {"ann", "rew_unknown", 40, wire.KeyRedemptionRulesViolated},
		"no reward":       {"ann", "", 40, wire.KeyInvalidPayload},
	} {
		if got := s.buyReward(c.customer, c.reward, c.points, name)["key"]; got != c.key {
			t.Errorf("%s: key = %q, want %q", name, got, c.key)
		}
	}

	s.wantPoints("100")
}
