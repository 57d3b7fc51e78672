package discount

// Mentions lists what discounts and rules read from the product catalog. Entries can repeat.
type Mentions struct {
	Collections []string // IDs or names
	Texts       []string // each names a product, a SKU or a collection; see RuleContext.IsCollection
	Fields      []string // keys of product metadata
}

// AddDiscount adds the collections of a discount and its scopes.
func (m *Mentions) AddDiscount(d *Discount) {
	m.addTargets(d.ApplicableTo)
	m.addTargets(d.Buy.Of)

	for i := range d.bundle {
		m.addTargets(d.bundle[i].targets)
	}

	for i := range d.Scopes {
		m.addTargets(d.Scopes[i].Excluded)

		for _, selection := range d.Scopes[i].Included {
			m.addTargets(selection.Of)
		}
	}
}

// AddRules adds what the conditions of r read. Its scope belongs to the discount.
func (m *Mentions) AddRules(r *Rules) {
	for i := range r.conditions {
		for c := &r.conditions[i]; c != nil; c = c.lines.meet {
			m.addLines(&c.lines.among)
			m.addLines(&c.lines.from)

			if c.subject == productMetadata {
				m.Fields = append(m.Fields, c.property)
			}
		}
	}
}

func (m *Mentions) addLines(set *lineSet) {
	m.addTargets(set.targets)
	m.Collections = append(m.Collections, set.collections...)
	m.Texts = append(m.Texts, set.texts...)
}

func (m *Mentions) addTargets(targets []Target) {
	for i := range targets {
		if targets[i].Collection {
			m.Collections = append(m.Collections, targets[i].ID)
		}
	}
}
