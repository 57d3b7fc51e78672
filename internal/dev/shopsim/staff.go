package shopsim

// staffAction generates something that the shop's staff do while customers check out.
func (s *shop) staffAction() []Operation {
	switch {
	case s.chance(12):
		path := "/v1/customers/" + pick(s.dice, customers...) + "/permanent-deletion"

		return []Operation{{Kind: kindErase, Request: post(path, object{})}}
	case s.sometimes(featureCards, 20):
		path := "/v1/vouchers/" + pick(s.dice, s.cards...).id + "/balance"

		return []Operation{{Kind: kindTopUp, Request: post(path, object{"amount": s.between(1000, 20_000)})}}
	case s.chance(50):
		return s.editCampaign(pick(s.dice, s.campaigns...))
	default:
		return sample(s.dice, 2, s.audit)
	}
}

// editCampaign replaces a campaign's limit or discount, or pauses it briefly.
func (s *shop) editCampaign(c campaign) []Operation {
	path := "/v1/campaigns/" + c.name

	switch {
	case c.limit != nil && s.chance(40):
		body := object{"limits": []object{c.limit.generate(s.dice)}}

		return []Operation{{Kind: kindEdit, Request: put(path, body)}}
	case c.discount != nil && s.chance(60):
		return []Operation{s.editDiscount(c)}
	default:
		return []Operation{
			{Kind: kindEdit, Request: post(path+"/disable", object{}), ends: c.name},
			{Kind: kindEdit, Request: post(path+"/enable", object{}), resumes: c.name},
		}
	}
}

func (s *shop) editDiscount(c campaign) Operation {
	body := object{"voucher": object{"discount": c.discount.generate(s.dice)}}

	return Operation{Kind: kindEdit, Request: put("/v1/campaigns/"+c.name, body)}
}
