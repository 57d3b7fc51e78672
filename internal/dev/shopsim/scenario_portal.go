package shopsim

import "github.com/scrip-engine/scrip/wire"

// portalRewards has a member with 100 points buy a reward for 40 in the portal, until they cannot afford it.
func portalRewards(name string) scenario {
	program, codes, card := name+"-club", name+"-codes", name+"-CARD"
	member := object{"source_id": name}

	var setup shop
	campaign := setup.create(codes, post("/v1/campaigns", object{"name": codes, "type": "AUTO_UPDATE", "voucher": reusable(tenPercent())}))
	reward := setup.create(name+"-reward", post("/v1/rewards", object{"name": name, "parameters": object{"campaign": object{"id": campaign}}}))

	setup.setUp(post("/v1/loyalties", object{"name": program, "voucher": object{"type": "LOYALTY_CARD", "loyalty_card": object{"points": 100}}}))
	setup.setUp(post("/v1/loyalties/"+program+"/rewards", []object{{"reward": reward, "parameters": object{"loyalty": object{"points": 40}}}}))

	cardID := setup.create(card, post("/v1/campaigns/"+program+"/vouchers/"+card, object{}))
	setup.setUp(post("/v1/publications", object{"voucher": card, "customer": member}))

	// Each part signs in, because days can pass between two.
	buy := func(points int, want fields) []Operation {
		link := expecting(post("/v1/customers/"+name+"/portal-link", object{"ttl": 3600}), nil)
		link.Binds = name + "-link"

		purchase := post("/portal/v1/rewards", object{"voucher_id": cardID, "reward_id": reward, "points": points})
		purchase.CustomerToken = placeholder(link.Binds + linkToken)

		return []Operation{link, expecting(purchase, want)}
	}

	bought := fields{"amount": "40", "reward.voucher.type": "DISCOUNT_VOUCHER"}

	parts := [][]Operation{
		buy(40, bought),
		buy(30, fields{"key": wire.KeyRedemptionRulesViolated}),
		buy(40, bought),
		buy(40, fields{"key": wire.KeyPointsExceeded}),
	}

	audit := []Operation{
		expecting(get("/v1/vouchers/"+card), fields{"loyalty_card.balance": "20"}),
		expecting(get("/v1/campaigns/"+codes), fields{"vouchers_count": "2"}),
	}

	for i := range audit {
		audit[i].Kind = kindRead
	}

	return scenario{name: name, kind: kindPortalReward, setup: setup.setup, parts: parts, audit: audit}
}
