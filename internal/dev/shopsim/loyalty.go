package shopsim

import "strings"

// ReferralProgram is the name of the referral campaign, in shops that have one.
const ReferralProgram = "Friends"

const (
	membersPerShop   = 3
	memberCardPrefix = "CLUB-"
	referralCode     = "FRIEND"

	// Barriers have their own customer and cards, which no order uses.
	barrierCustomer = "barrier"
	barrierEvent    = "barrier"
	barrierPoints   = "BARRIER-POINTS"
	barrierWallet   = "BARRIER-WALLET"
	barrierReferral = "BARRIER-REFERRAL"
)

func (s *shop) addLoyaltyProgram() {
	card := object{"points": s.between(200, 2000)}
	if s.chance(50) {
		card["expiration_rules"] = object{"period_type": "MONTH", "period_value": s.between(1, 3)}
	}

	basis := pick(s.dice, "amount", "total_amount")
	s.addProgram("Club", card, object{"loyalty": object{
		"type":             "PROPORTIONAL",
		"calculation_type": "ORDER_" + strings.ToUpper(basis),
		"order":            object{basis: object{"every": 100, "points": s.between(1, 3)}},
	}})

	rate := object{"coin": object{"points_ratio": 100, "exchange_ratio": s.between(1, 7)}}
	reward := s.create("reward", post("/v1/rewards", object{"name": "Pay with points", "parameters": rate}))
	s.setUp(post("/v1/loyalties/Club/rewards", []object{{"reward": reward}}))

	for _, member := range customers[:membersPerShop] {
		code := memberCardPrefix + strings.ToUpper(member)
		s.assignCode("Club", code, member)

		points := voucher(code, featurePoints)
		points.entry["reward"] = object{"id": reward}
		points.payment = true
		s.points[member] = points
	}
}

func (s *shop) addProgram(name string, card, earningRule object) {
	template := object{"type": "LOYALTY_CARD", "loyalty_card": card}

	s.setUp(post("/v1/loyalties", object{"name": name, "voucher": template}))
	s.setUp(post("/v1/loyalties/"+name+"/earning-rules", []object{earningRule}))
}

// addReferralProgram rewards the referrer with a new gift card, and the friend with credit.
func (s *shop) addReferralProgram() {
	for _, name := range []string{"Thanks", "Wallet"} {
		s.setUp(post("/v1/campaigns", object{"name": name, "type": "AUTO_UPDATE", "voucher": giftCard(500)}))
		s.auditReport("/v1/liability?campaign=" + name)
	}

	s.setUp(post("/v1/campaigns", object{
		"name":          ReferralProgram,
		"campaign_type": "REFERRAL_PROGRAM",
		"voucher":       reusable(tenPercent()),
		"referral_program": object{
			"referrer_reward": object{"campaign": "Thanks"},
			"referee_reward":  object{"amount": 300, "related_object_parent": object{"name": "Wallet"}},
		},
	}))

	s.assignCode(ReferralProgram, referralCode, customers[0])
	s.assignCode(ReferralProgram, barrierReferral, "barrier-referrer")
	s.assignCode("Wallet", barrierWallet, barrierCustomer)
}

func (s *shop) addEarningsBarrier() {
	onePoint := object{"event": barrierEvent, "loyalty": object{"type": "FIXED", "points": 1}}

	s.addProgram("Barrier", object{"points": 0}, onePoint)
	s.assignCode("Barrier", barrierPoints, barrierCustomer)
}

func (s *shop) assignCode(campaign, code, owner string) {
	s.addCode(campaign, code)
	s.setUp(post("/v1/publications", object{"voucher": code, "customer": object{"source_id": owner}}))
}

func (s *shop) barriers() []Barrier {
	switch {
	case s.has(featureReferrals):
		return []Barrier{referralBarrier(), earningsBarrier()}
	case s.has(featurePoints):
		return []Barrier{earningsBarrier()}
	default:
		return nil
	}
}

func earningsBarrier() Barrier {
	event := object{"event": barrierEvent, "customer": object{"source_id": barrierCustomer}}

	return Barrier{Trigger: post("/v1/events", event), Card: get("/v1/vouchers/" + barrierPoints)}
}

func referralBarrier() Barrier {
	referral := object{
		"redeemables": []object{voucher(barrierReferral).entry},
		"customer":    object{"source_id": barrierCustomer},
		"order":       object{"amount": 1000},
	}

	return Barrier{Trigger: post("/v1/redemptions", referral), Card: get("/v1/vouchers/" + barrierWallet), IsOfReferrals: true}
}
