package shard

import "github.com/scrip-engine/scrip/coupon"

// Facts is what a request asserts and what was found outside the shard. Inside
// Apply the campaign's part is what the fence vouches for: on, begun, not over.
type Facts struct {
	Now      int64 // replicated time, unix milliseconds
	Project  uint32
	Customer coupon.ID // zero: none
	// CampaignOff, CampaignFrom and CampaignUntil speak of the code's campaign.
	CampaignOff                 bool
	CampaignFrom, CampaignUntil int64
	// Evaluated is the refusal of the evaluation, coupon.OK for none: a missing
	// order or amount, or a rule. It is told in its place among the checks.
	Evaluated coupon.Outcome
	// PIN is what stands against the request for the PIN of the code, coupon.OK for nothing: see apply_pin.go.
	PIN       coupon.Outcome
	Currency  uint16 // of the order; 0 when it has none
	GiftMax   int64  // the two of Redeem
	GiftAsked int64
	// Needs: a reservation is of what the order needs, not of what was asked for. So only
	// that has to be free of the reservations of others, and a session that has reserved it
	// gets it, though the card has less by now than was asked for.
	Needs bool
	// Open is BasisOpen of the part.
	Open bool
}

// needed is what the card has to pay, of what was asked for by number.
func (f *Facts) needed() int64 {
	if f.Needs {
		return min(f.GiftAsked, f.GiftMax)
	}
	return f.GiftAsked
}

// reserved reports whether the session that asks has reserved what it needs of the card.
func (f *Facts) reserved(v *CodeView) bool {
	return f.Needs && v.OwnReserved > 0 && v.OwnReservedBalance >= f.needed()
}

// AllowAll are the Facts of a campaign that stands in nobody's way.
func AllowAll() Facts {
	return Facts{CampaignFrom: AlwaysFrom, CampaignUntil: AlwaysUntil}
}

// Check is one check of a code, in order of precedence (P6).
type Check struct {
	Outcome coupon.Outcome
	Scope   Scope
	Refuses bool
	// Actual and Wanted explain the step in numbers: times in milliseconds,
	// counts, amounts. Both zero where there is nothing to compare.
	Actual, Wanted int64
}

// Examine runs all checks on a code in order of precedence. It returns
// the first refusal, or a Check with coupon.OK. With a trace every step is
// reported, the refusing ones and those behind them too: that is explain.
//
// It is a pure function of its arguments; Apply, the refusals from memory and
// explain all run it.
func Examine(v *CodeView, f *Facts, trace func(Check)) Check {
	x := examination{first: Check{Outcome: coupon.OK}, trace: trace}
	// The order of refusals is that of coupon.Precedence: the first case that ends it.
	switch {
	case x.ends(checkFound(v, f)),
		f.PIN != coupon.OK && x.ends(checkPIN(v, f)),
		x.ends(checkEnabled(v, f)),
		x.ends(checkStarted(v, f)),
		x.ends(checkNotExpired(v, f)),
		x.ends(checkSchedule(v, f)),
		x.ends(checkHasCustomer(v, f)),
		x.ends(checkHolder(v, f)),
		x.ends(checkOrder(v, f)),
		x.ends(checkAmount(v, f)),
		x.ends(checkCurrency(v, f)),
		x.ends(checkOrderRules(v, f)),
		x.ends(checkRules(v, f)),
		x.ends(checkLimit(v, f)),
		x.ends(checkCustomerLimit(v, f)),
		x.ends(checkGift(v, f)),
		x.ends(checkEffect(v, f)),
		x.ends(checkSessions(v, f)):
		return x.first
	}
	if x.first.Outcome == coupon.OK && f.Evaluated != coupon.OK {
		return evaluated(f, f.Evaluated) // one that has no step of its own still refuses
	}
	return x.first
}

// examination is how far the steps came.
type examination struct {
	first Check // that refuses
	trace func(Check)
}

// ends takes note of a step and reports that the steps behind it are not asked: the
// steps are called by name, since a loop over a table of them took longer than what
// they do.
func (x *examination) ends(c Check) bool {
	if !c.Refuses && x.trace == nil {
		return false
	}
	return x.note(c)
}

func (x *examination) note(c Check) bool {
	if c.Refuses && x.first.Outcome == coupon.OK {
		x.first = c
	}
	if x.trace == nil {
		return true
	}
	x.trace(c)
	return c.Refuses && c.Outcome == coupon.NotFound // nothing behind it can be asked of a code that is not there
}

func checkFound(v *CodeView, f *Facts) Check {
	return Check{Outcome: coupon.NotFound, Refuses: !v.Found || v.Deleted || v.Project != f.Project}
}

// checkPIN comes before all that would tell a stranger something about the card.
func checkPIN(v *CodeView, f *Facts) Check {
	return Check{Outcome: f.PIN, Scope: ScopeCode, Refuses: true, Actual: f.Now, Wanted: v.PINWait}
}

func checkEnabled(v *CodeView, f *Facts) Check {
	c := Check{Outcome: coupon.VoucherDisabled, Refuses: v.Disabled || f.CampaignOff}
	switch {
	case v.Disabled && f.CampaignOff:
		c.Scope = ScopeBoth
	case v.Disabled:
		c.Scope = ScopeCode
	case f.CampaignOff:
		c.Scope = ScopeCampaign
	}
	return c
}

func checkStarted(v *CodeView, f *Facts) Check {
	from, scope := v.From, ScopeCode
	if f.CampaignFrom > from {
		from, scope = f.CampaignFrom, ScopeCampaign
	}
	return Check{Outcome: coupon.VoucherNotActive, Scope: scope, Refuses: f.Now < from, Actual: f.Now, Wanted: from}
}

func checkNotExpired(v *CodeView, f *Facts) Check {
	until, scope := v.Until, ScopeCode
	if f.CampaignUntil < until {
		until, scope = f.CampaignUntil, ScopeCampaign
	}
	return Check{Outcome: coupon.VoucherExpired, Scope: scope, Refuses: f.Now >= until, Actual: f.Now, Wanted: until}
}

func checkHasCustomer(v *CodeView, f *Facts) Check {
	c := Check{Outcome: coupon.MissingCustomer, Scope: ScopeCode}
	c.Refuses = f.Customer == (coupon.ID{}) && (v.forHolder(f) || v.Referral || v.PerCustomer > 0)
	return c
}

func checkHolder(v *CodeView, f *Facts) Check {
	if v.Referral && v.Holder != (coupon.ID{}) {
		return Check{Outcome: coupon.ReferrerRedeems, Scope: ScopeCode,
			Refuses: v.Holder == f.Customer || f.Evaluated == coupon.ReferrerRedeems}
	}
	return Check{Outcome: coupon.NotTheHolder, Scope: ScopeCode,
		Refuses: (v.forHolder(f) || v.Referral) && v.Holder != f.Customer}
}

// forHolder reports a code that only its holder may redeem. It may have no holder yet.
func (v *CodeView) forHolder(f *Facts) bool {
	return !v.Referral && !f.Open && v.Holder != (coupon.ID{}) || v.Mask&SpecHolderOnly != 0
}

// evaluated is the step of a refusal that was found outside.
func evaluated(f *Facts, o coupon.Outcome) Check {
	return Check{Outcome: o, Refuses: f.Evaluated == o}
}

func checkSchedule(_ *CodeView, f *Facts) Check { return evaluated(f, coupon.VoucherNotActiveNow) }

func checkOrder(_ *CodeView, f *Facts) Check  { return evaluated(f, coupon.MissingOrder) }
func checkAmount(_ *CodeView, f *Facts) Check { return evaluated(f, coupon.MissingAmount) }

func checkOrderRules(_ *CodeView, f *Facts) Check { return evaluated(f, coupon.OrderRules) }
func checkRules(_ *CodeView, f *Facts) Check      { return evaluated(f, coupon.RedemptionRules) }
func checkEffect(_ *CodeView, f *Facts) Check     { return evaluated(f, coupon.NoEffect) }

// checkCurrency: a card pays in its own currency. Points pay nothing, whatever the order
// is in.
func checkCurrency(v *CodeView, f *Facts) Check {
	differs := v.IsGift && !v.InPoints() && f.Currency != 0 && f.Currency != v.Currency
	return Check{Outcome: coupon.CurrencyMismatch, Scope: ScopeCode, Actual: int64(f.Currency), Wanted: int64(v.Currency),
		Refuses: differs || f.Evaluated == coupon.CurrencyMismatch}
}

func checkLimit(v *CodeView, _ *Facts) Check {
	return Check{Outcome: coupon.QuantityExceeded, Scope: ScopeCode, Actual: v.Used, Wanted: v.Limit,
		Refuses: v.Limit != Unlimited && v.Used >= v.Limit}
}

func checkCustomerLimit(v *CodeView, f *Facts) Check {
	return Check{Outcome: coupon.QuantityExceeded, Scope: ScopeCustomer, Actual: v.CustomerUses, Wanted: v.PerCustomer,
		Refuses: v.PerCustomer > 0 && v.CustomerUses >= v.PerCustomer}
}

// checkGift: credits that were asked for must be there; a maximum takes what is
// there, but not nothing when something was wanted.
func checkGift(v *CodeView, f *Facts) Check {
	c := Check{Outcome: coupon.GiftAmountExceeded, Scope: ScopeCode, Actual: v.Balance, Wanted: max(f.GiftMax, f.GiftAsked)}
	if !v.IsGift {
		c.Actual, c.Wanted = 0, 0
		return c
	}
	if v.InPoints() {
		c.Outcome = coupon.PointsExceeded
	}
	// Points that a session has reserved end all the same, and are spent all or not at all.
	c.Refuses = f.GiftAsked > v.Balance && (!f.reserved(v) || v.InPoints()) || f.GiftMax > 0 && v.Balance == 0
	return c
}

// free is what of the balance others have not reserved. It may be less than nothing where points
// ended that somebody had reserved.
func (v *CodeView) free() int64 { return max(v.Balance-v.ReservedBalance, 0) }

// checkSessions refuses what only reservations of others stand in the way of: all that
// is before it has passed.
func checkSessions(v *CodeView, f *Facts) Check {
	c := evaluated(f, coupon.LockedBySession)
	free := v.free()
	switch {
	case v.Reserved > 0 && v.Limit != Unlimited && v.Used+v.Reserved >= v.Limit:
		c.Scope, c.Refuses, c.Actual, c.Wanted = ScopeCode, true, v.Used+v.Reserved, v.Limit
	case v.CustomerReserved > 0 && v.PerCustomer > 0 && v.CustomerUses+v.CustomerReserved >= v.PerCustomer:
		c.Scope, c.Refuses, c.Actual, c.Wanted = ScopeCustomer, true, v.CustomerUses+v.CustomerReserved, v.PerCustomer
	case v.ReservedBalance > 0 && (f.needed() > free || f.GiftMax > 0 && free <= 0):
		c.Scope, c.Refuses, c.Actual, c.Wanted = ScopeCode, true, free, max(f.GiftMax, f.needed())
	}
	return c
}
