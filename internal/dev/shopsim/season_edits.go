package shopsim

import "slices"

// maybeEdit sometimes returns an edit of a running offer.
func (n *season) maybeEdit() []Operation {
	if !n.chance(3) {
		return nil
	}

	o := pick(n.dice, n.running...)

	edits := []func(*seasonalOffer){n.endCampaign, n.deleteCampaign}
	if len(o.rules) > 0 {
		edits = append(edits, n.editRule, n.replaceRule, n.deleteRule)
	}
	if len(o.tiers) > 0 {
		edits = append(edits, n.editTier, n.withdrawTier)
	}
	if o.isPerUnit {
		edits = append(edits, n.editSaleFlag, n.editSaleFlag)
	}
	if o.collection != "" {
		edits = append(edits, n.editMembers, n.editMembers, n.editMembers, n.deleteCollection)
	}

	pick(n.dice, edits...)(o)

	return n.take()
}

// withdraw adds the request that ends or deletes the named campaign or tier.
func (n *season) withdraw(name string, r Request) {
	n.pending = append(n.pending, Operation{Kind: kindWithdraw, Request: r, ends: name})
}

func (n *season) endCampaign(o *seasonalOffer) {
	n.withdraw(o.name, put(o.path(), object{"end_now": true}))
	*o = *n.start(o.build)
}

func (n *season) deleteCampaign(o *seasonalOffer) {
	job := o.name + ".deletion"

	n.pending = append(n.pending, Operation{
		Kind:    kindWithdraw,
		Request: remove(o.path()),
		Binds:   job,
		Job:     new(get("/v1/async-actions/" + placeholder(job))),
		ends:    o.name,
	})

	*o = *n.start(o.build)
}

func (n *season) editRule(o *seasonalOffer) {
	n.add(kindEditRule, put("/v1/validation-rules/"+pick(n.dice, o.rules...).id, n.minimum()))
}

func (n *season) replaceRule(o *seasonalOffer) {
	old := pick(n.dice, o.rules...)
	o.forgetRule(old.owner)

	n.add(kindEditRule, put(old.owner, object{"validation_rules": n.addRule(o, old.owner, n.minimum())}))
}

func (n *season) deleteRule(o *seasonalOffer) {
	old := pick(n.dice, o.rules...)
	o.forgetRule(old.owner)

	n.add(kindEditRule, put(old.owner, object{"validation_rules": []string{}}))
	n.add(kindEditRule, remove("/v1/validation-rules/"+old.id))
}

func (o *seasonalOffer) forgetRule(owner string) {
	o.rules = slices.DeleteFunc(o.rules, func(r assignedRule) bool { return r.owner == owner })
}

func (n *season) editTier(o *seasonalOffer) {
	discount := pick(n.dice, amountOff, percentOff)(n.dice)
	if o.isPerUnit {
		discount = unitDiscount(n.dice)
	}

	// An edit keeps the fields that it omits, and another effect may not allow them.
	for _, field := range []string{"applicable_to", "aggregated_quantity_limit", "buy"} {
		if _, isSet := discount[field]; !isSet {
			discount[field] = nil
		}
	}

	n.add(kindEditTier, put(tierPath(pick(n.dice, o.tiers...)), object{"action": object{"discount": discount}}))
}

func (n *season) withdrawTier(o *seasonalOffer) {
	i := n.IntN(len(o.tiers))
	path := tierPath(o.tiers[i])
	n.withdraw(o.tiers[i], pick(n.dice, remove(path), post(path+"/disable", object{})))

	o.tiers = slices.Delete(o.tiers, i, i+1)
	o.forgetRule(path)

	if len(o.tiers) == 0 {
		n.endCampaign(o)
	}
}

func (n *season) editMembers(o *seasonalOffer) {
	switch {
	case o.isStatic && !n.editsLists:
		n.deleteCollection(o)
		o.collection = n.create(kindEditCollection, o.name+".collection", post("/v1/product-collections", n.collectionBody(o)))
	case o.isStatic, n.chance(25):
		n.add(kindEditCollection, put("/v1/product-collections/"+o.collection, n.collectionBody(o)))
	default:
		n.feature(pick(n.dice, products...), n.chance(50))
	}
}

func (n *season) deleteCollection(o *seasonalOffer) {
	n.add(kindEditCollection, remove("/v1/product-collections/"+o.collection))
	o.collection = ""
}
