package catalog

import "github.com/scrip-engine/scrip/internal/coupon"

// Init initializes the cluster and must be the first command. Repeating it returns DuplicateFound.
type Init struct {
	ID       string `json:"id"`
	Secret   Secret `json:"secret"`
	Slots    uint32 `json:"slots"`
	Shards   uint32 `json:"shards"`
	Currency string `json:"currency"`
}

// CreateProject creates a tenant. CaseSensitive and CodeVersion are immutable.
type CreateProject struct {
	Name              string `json:"name"`
	Currency          string `json:"currency"`
	CaseSensitive     bool   `json:"case_sensitive,omitempty"`
	CodeVersion       uint8  `json:"code_version"`
	IdempotencySource string `json:"idempotency_source"`
	RollbackWindow    int64  `json:"rollback_window,omitempty"`
	NoEffect          string `json:"redeemables_no_effect_rule,omitempty"` // see StackingRules
	WholeDays         bool   `json:"whole_days,omitempty"`
	Evaluation        uint8  `json:"evaluation,omitempty"` // see Project
	GiftCards         string `json:"gift_cards,omitempty"` // see StackingRules
	Defaults          string `json:"defaults,omitempty"`   // see Project
	SessionsTakeOver  bool   `json:"sessions_take_over,omitempty"`
	QuestionsStop     bool   `json:"questions_stop_imports,omitempty"`
	Conflict          string `json:"conflict_rule,omitempty"` // see StackingRules
	Repricing         string `json:"repricing,omitempty"`     // see Project
	CancelRollsBack   bool   `json:"cancel_rolls_back,omitempty"`
}

// UpdateProject patches a project's settings and raises its fence.
type UpdateProject struct {
	Project           uint32        `json:"project"`
	Name              Patch[string] `json:"name,omitzero"`
	EmailIdentity     Patch[string] `json:"email_identity,omitzero"`
	IdempotencySource Patch[string] `json:"idempotency_source,omitzero"`
	RollbackWindow    Patch[int64]  `json:"rollback_window,omitzero"`
	Active            Patch[bool]   `json:"active,omitzero"`

	TimeZone            Patch[string]   `json:"time_zone,omitzero"`
	SessionsPerCustomer Patch[int64]    `json:"sessions_per_customer,omitzero"`
	CancelRollsBack     Patch[bool]     `json:"cancel_rolls_back,omitzero"`
	Stacking            StackingPatch   `json:"stacking_rules,omitzero"`
	PublicKeys          PublicKeysPatch `json:"public_keys,omitzero"`
	GoodwillADay        Patch[int64]    `json:"goodwill_a_day,omitzero"`
	Evaluation          Patch[uint8]    `json:"evaluation,omitzero"`
	Shipping            Patch[[]string] `json:"shipping,omitzero"`
	Fees                Patch[[]string] `json:"fees,omitzero"`
	CardSalesADay       Patch[int64]    `json:"card_sales_a_day,omitzero"`
	Defaults            Patch[string]   `json:"defaults,omitzero"`
	QuestionsStop       Patch[bool]     `json:"questions_stop_imports,omitzero"`
	SessionsTakeOver    Patch[bool]     `json:"sessions_take_over,omitzero"`
	Releases            Patch[Releases] `json:"releases,omitzero"`
	DisplayName         Patch[string]   `json:"display_name,omitzero"`
	Compatibility       Patch[string]   `json:"compatibility,omitzero"`
	Repricing           Patch[string]   `json:"repricing,omitzero"`
	SessionSeconds      Patch[int64]    `json:"session_ttl_max,omitzero"`

	PricingCompatibility Patch[string] `json:"pricing_compatibility,omitzero"`
	ImportCompatibility  Patch[string] `json:"import_compatibility,omitzero"`
	NewestPriceList      Patch[bool]   `json:"newest_price_list,omitzero"`

	RevokeQuoteTokens bool `json:"revoke_quote_tokens,omitempty" since:"9"`

	// Currency is rejected with Reevaluate if View.HasData. The proposer checks the shards.
	Currency Patch[string] `json:"currency,omitzero"`
}

func (*Init) kind() Kind          { return KindInit }
func (*CreateProject) kind() Kind { return KindCreateProject }
func (*UpdateProject) kind() Kind { return KindUpdateProject }

func (*Init) scope() (uint32, string)            { return 0, "" }
func (b *CreateProject) scope() (uint32, string) { return 0, b.Name }
func (b *UpdateProject) scope() (uint32, string) { return b.Project, "" }

func (b *Init) check() error {
	var c checker
	c.word("id", b.ID)
	c.require(b.Secret != Secret{}, "secret", "missing")
	c.require(b.Slots > 0, "slots", "missing")
	c.require(b.Shards > 0 && b.Shards <= b.Slots, "shards", "not between 1 and the number of slots")
	c.word("currency", b.Currency)
	return c.err
}

func (b *CreateProject) check() error {
	var c checker
	c.text("name", b.Name, 1, RefBytesMax)
	c.word("currency", b.Currency)
	c.require(b.CodeVersion > 0, "code_version", "missing")
	c.word("idempotency_source", b.IdempotencySource)
	c.atLeast("rollback_window", b.RollbackWindow, 0)
	c.wordOrNone("redeemables_no_effect_rule", b.NoEffect)
	c.wordOrNone("gift_cards", b.GiftCards)
	c.wordOrNone("conflict_rule", b.Conflict)
	c.wordOrNone("defaults", b.Defaults)
	c.wordOrNone("repricing", b.Repricing)
	return c.err
}

func (b *UpdateProject) check() error {
	var c checker
	c.ordinal("project", b.Project)
	if name, ok := b.Name.Get(); ok {
		c.text("name", name, 1, RefBytesMax)
	}
	if source, ok := b.IdempotencySource.Get(); ok {
		c.word("idempotency_source", source)
	}
	if identity, ok := b.EmailIdentity.Get(); ok {
		c.word("email_identity", identity)
	}
	window, _ := b.RollbackWindow.Get()
	c.atLeast("rollback_window", window, 0)
	c.require(!b.Name.IsClear(), "name", "cannot be cleared")
	c.require(!b.IdempotencySource.IsClear(), "idempotency_source", "cannot be cleared")
	c.require(!b.Active.IsClear(), "active", "cannot be cleared")
	if currency, ok := b.Currency.Get(); ok {
		c.word("currency", currency)
	}
	c.require(!b.Currency.IsClear(), "currency", "cannot be cleared")
	c.wordOrNone("time_zone", b.TimeZone.value)
	c.text("display_name", b.DisplayName.value, 0, DescriptionBytesMax)
	c.wordOrNone("defaults", b.Defaults.value)
	c.wordOrNone("repricing", b.Repricing.value)
	c.wordOrNone("compatibility", b.Compatibility.value)
	c.wordOrNone("pricing_compatibility", b.PricingCompatibility.value)
	c.wordOrNone("import_compatibility", b.ImportCompatibility.value)
	c.atLeast("sessions_per_customer", b.SessionsPerCustomer.value, 0)
	c.atLeast("session_ttl_max", b.SessionSeconds.value, 0)
	c.names("shipping", b.Shipping.value, NotGoodsMax)
	c.names("fees", b.Fees.value, NotGoodsMax)
	b.Stacking.check(&c)
	b.PublicKeys.check(&c)
	return c.err
}

func (b *Init) apply(x *txn) Reply {
	if x.next.cluster != nil {
		return reject(coupon.DuplicateFound)
	}
	x.next.cluster = &Cluster{
		ID: b.ID, Secret: b.Secret, Slots: b.Slots, Shards: b.Shards,
		Currency: b.Currency, Created: x.next.now, derived: coupon.NewSecret(b.Secret),
	}
	x.record("cluster.initialised", 0, b.ID, summary{})
	return x.done(b.ID, 0)
}

func (b *CreateProject) apply(x *txn) Reply {
	if x.next.cluster == nil {
		return reject(coupon.ResourceNotFound)
	}
	if _, taken := x.next.projectNames.Get(b.Name); taken {
		return reject(coupon.DuplicateFound)
	}
	p := &Project{
		ID: x.mint(coupon.PrefixProject), Ordinal: uint32(x.next.projects.Len()) + 1, Name: b.Name,
		Currency: b.Currency, CaseSensitive: b.CaseSensitive, CodeVersion: b.CodeVersion,
		IdempotencySource: b.IdempotencySource, RollbackWindow: b.RollbackWindow, Active: true, WholeDays: b.WholeDays,
		Stacking: StackingRules{NoEffect: b.NoEffect, GiftCards: b.GiftCards, Conflict: b.Conflict}, Evaluation: b.Evaluation, Defaults: b.Defaults, SessionsTakeOver: b.SessionsTakeOver,
		QuestionsStop: b.QuestionsStop, Repricing: b.Repricing, CancelRollsBack: b.CancelRollsBack,
		Created: x.next.now, Updated: x.next.now, Version: x.next.index,
	}
	x.markUpgraded(p)
	x.next.putProject(nil, p)
	x.record("project.created", p.Ordinal, p.ID, summary{Name: p.Name})
	return x.doneIfFits(p.ID, p.Ordinal)
}

func (b *UpdateProject) apply(x *txn) Reply {
	old := x.project(b.Project)
	if old == nil {
		return reject(coupon.ResourceNotFound)
	}
	if name, ok := b.Name.Get(); ok && name != old.Name {
		if _, taken := x.next.projectNames.Get(name); taken {
			return reject(coupon.DuplicateFound)
		}
	}
	if _, setsCurrency := b.Currency.Get(); setsCurrency && (View{&x.next}).HasData(old) {
		return reject(coupon.Reevaluate)
	}
	p := *old
	var changed []string
	b.Name.applyTo(&p.Name, "name", &changed)
	b.EmailIdentity.applyTo(&p.EmailIdentity, "email_identity", &changed)
	b.IdempotencySource.applyTo(&p.IdempotencySource, "idempotency_source", &changed)
	b.RollbackWindow.applyTo(&p.RollbackWindow, "rollback_window", &changed)
	b.Active.applyTo(&p.Active, "active", &changed)
	b.TimeZone.applyTo(&p.TimeZone, "time_zone", &changed)
	b.SessionsPerCustomer.applyTo(&p.SessionsPerCustomer, "sessions_per_customer", &changed)
	b.CancelRollsBack.applyTo(&p.CancelRollsBack, "cancel_rolls_back", &changed)
	b.GoodwillADay.applyTo(&p.GoodwillADay, "goodwill_a_day", &changed)
	b.CardSalesADay.applyTo(&p.CardSalesADay, "card_sales_a_day", &changed)
	b.QuestionsStop.applyTo(&p.QuestionsStop, "questions_stop_imports", &changed)
	b.SessionsTakeOver.applyTo(&p.SessionsTakeOver, "sessions_take_over", &changed)
	b.Releases.applyTo(&p.Releases, "releases", &changed)
	b.Evaluation.applyTo(&p.Evaluation, "evaluation", &changed)
	b.Defaults.applyTo(&p.Defaults, "defaults", &changed)
	b.Compatibility.applyTo(&p.Compatibility, "compatibility", &changed)
	b.Repricing.applyTo(&p.Repricing, "repricing", &changed)
	b.SessionSeconds.applyTo(&p.SessionSeconds, "session_ttl_max", &changed)
	b.PricingCompatibility.applyTo(&p.PricingCompatibility, "pricing_compatibility", &changed)
	b.ImportCompatibility.applyTo(&p.ImportCompatibility, "import_compatibility", &changed)
	b.NewestPriceList.applyTo(&p.NewestPriceList, "newest_price_list", &changed)
	b.Currency.applyTo(&p.Currency, "currency", &changed)
	if b.RevokeQuoteTokens {
		p.QuoteTokensRevoked, changed = max(x.next.now, p.QuoteTokensRevoked+1), append(changed, "revoke_quote_tokens")
	}
	switches := len(changed)
	b.DisplayName.applyTo(&p.DisplayName, "display_name", &changed)
	b.Shipping.applyTo(&p.Shipping, "not_goods.shipping", &changed)
	b.Fees.applyTo(&p.Fees, "not_goods.fees", &changed)
	b.Stacking.applyTo(&p.Stacking, &changed)
	b.PublicKeys.applyTo(&p.PublicKeys, &changed)
	p.Updated, p.Version = x.next.now, x.next.index
	if p.Defaults != old.Defaults {
		x.markUpgraded(&p)
	}
	x.retainProject(old, &p)
	x.next.putProject(old, &p)
	x.raiseFence(ProjectFence, p.Ordinal)
	x.record("project.updated", p.Ordinal, p.ID, summary{Name: p.Name, Changed: changed})
	if p.Active != old.Active {
		x.record(toggleEvent("project", p.Active), p.Ordinal, p.ID, summary{Name: p.Name})
	}
	if len(changed) > switches { // these fields can be large
		return x.doneIfFits(p.ID, p.Ordinal)
	}
	return x.done(p.ID, p.Ordinal)
}

func toggleEvent(subject string, on bool) string {
	if on {
		return subject + ".enabled"
	}
	return subject + ".disabled"
}
