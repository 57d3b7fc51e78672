package shopsim

import "github.com/scrip-engine/scrip/wire"

// mailing assigns a campaign's three codes, and repeats the requests later, when the codes may be retired.
func mailing(name string) scenario {
	ann, bo, cy := name+"-ann", name+"-bo", name+"-cy"
	first, second, third := name+"-1", name+"-2", name+"-3"

	singleUse := object{"type": "DISCOUNT_VOUCHER", "discount": tenPercent(), "redemption": object{"quantity": 1}}

	var setup shop
	setup.setUp(post("/v1/campaigns", object{"name": name, "voucher": singleUse}))

	for _, code := range []string{first, second, third} {
		setup.addCode(name, code)
	}

	publish := func(customer string, body object, want fields) Operation {
		body["customer"] = object{"source_id": customer}

		return expecting(post("/v1/publications", body), want)
	}

	gets := func(code string) fields { return fields{"voucher.code": code} }

	joinOnce := publish(ann, object{"campaign": name, "join_once": true}, gets(first))
	bySource := publish(bo, object{"campaign": name, "source_id": "letter"}, gets(second))

	parts := [][]Operation{
		{
			publish(ann, object{"voucher": first}, gets(first)),
			publish(bo, object{"voucher": second, "source_id": "letter"}, gets(second)),
		},
		{joinOnce, publish(cy, object{"campaign": name, "source_id": "letter"}, fields{"key": wire.KeyDuplicateFound})},
		{bySource, publish(cy, object{"campaign": name}, gets(third))},
		{joinOnce, bySource, publish(ann, object{"campaign": name}, fields{"key": wire.KeyNoVoucherSuitableForPublishing})},
	}

	return scenario{name: name, kind: kindMailing, setup: setup.setup, parts: parts, audit: setup.audit}
}
