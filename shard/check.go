package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Facts holds the inputs to the checks that come from outside the shard. In Apply, the fence
// guarantees that the campaign is active.
type Facts struct {
	Now      int64 // replicated time, unix milliseconds
	Project  uint32
	Customer coupon.ID // zero: none
	// CampaignOff, CampaignFrom and CampaignUntil describe the code's campaign.
	CampaignOff                 bool
	CampaignFrom, CampaignUntil int64
	// Evaluated is the outcome of the external evaluation, such as a missing order or failed rule.
	// It is reported in order of precedence.
	Evaluated coupon.Outcome
	// PIN is the outcome of the PIN check; see TryPIN.
	PIN       coupon.Outcome
	Currency  uint16 // of the order; 0 when it has none
	GiftMax   int64  // see Redeem
	GiftAsked int64
	// Needs limits a reservation to the credits that the order needs. Only those must be
	// unreserved, and a session that reserved them gets them even if the balance has fallen below
	// GiftAsked.
	Needs bool
	// Open reports whether the part has BasisOpen.
	Open bool
}

// needed returns how much of GiftAsked the card must pay.
func (f *Facts) needed() int64 {
	if f.Needs {
		return min(f.GiftAsked, f.GiftMax)
	}
	return f.GiftAsked
}

// reserved reports whether the caller's session has reserved the credits it needs.
func (f *Facts) reserved(v *tables.CodeView) bool {
	return f.Needs && v.OwnReserved > 0 && v.OwnReservedBalance >= f.needed()
}

// AllowAll returns the Facts of a campaign that is always active.
func AllowAll() Facts {
	return Facts{CampaignFrom: tables.AlwaysFrom, CampaignUntil: tables.AlwaysUntil}
}

// Check is the result of one check of a code (P6).
type Check struct {
	Outcome coupon.Outcome
	Scope   Scope
	Refuses bool
	// Actual and Wanted are the compared times in milliseconds, counts or amounts. Both are zero if
	// nothing is compared.
	Actual, Wanted int64
}

// Examine checks a code in order of precedence and returns the first decline, or a Check with
// coupon.OK. A non-nil trace receives every step, including those after a decline.
//
// It is a pure function, shared by Apply, in-memory declines and explanations.
func Examine(v *tables.CodeView, f *Facts, trace func(Check)) Check {
	x := examination{first: Check{Outcome: coupon.OK}, trace: trace}
	// The order must match coupon.Precedence.
	switch {
	case x.stopsAt(checkFound(v, f)),
		f.PIN != coupon.OK && x.stopsAt(checkPIN(v, f)),
		x.stopsAt(checkEnabled(v, f)),
		x.stopsAt(checkStarted(v, f)),
		x.stopsAt(checkNotExpired(v, f)),
		x.stopsAt(checkSchedule(v, f)),
		x.stopsAt(checkHasCustomer(v, f)),
		x.stopsAt(checkHolder(v, f)),
		x.stopsAt(checkOrder(v, f)),
		x.stopsAt(checkAmount(v, f)),
		x.stopsAt(checkCurrency(v, f)),
		x.stopsAt(checkOrderRules(v, f)),
		x.stopsAt(checkRules(v, f)),
		x.stopsAt(checkLimit(v, f)),
		x.stopsAt(checkCustomerLimit(v, f)),
		x.stopsAt(checkGift(v, f)),
		x.stopsAt(checkEffect(v, f)),
		x.stopsAt(checkSessions(v, f)):
		return x.first
	}
	if x.first.Outcome == coupon.OK && f.Evaluated != coupon.OK {
		return evaluated(f, f.Evaluated) // an outcome without its own step
	}
	return x.first
}

type examination struct {
	first Check // first decline
	trace func(Check)
}

// stopsAt records a step and reports whether to stop. Steps are called directly because a table-driven
// loop costs more than the checks.
func (x *examination) stopsAt(c Check) bool {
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
	return c.Refuses && c.Outcome == coupon.NotFound // later checks need a code
}

func checkFound(v *tables.CodeView, f *Facts) Check {
	return Check{Outcome: coupon.NotFound, Refuses: !v.Found || v.Deleted || v.Project != f.Project}
}

// checkPIN precedes all checks that could reveal the card's state.
func checkPIN(v *tables.CodeView, f *Facts) Check {
	return Check{Outcome: f.PIN, Scope: ScopeCode, Refuses: true, Actual: f.Now, Wanted: v.PINWait}
}

func checkEnabled(v *tables.CodeView, f *Facts) Check {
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

func checkStarted(v *tables.CodeView, f *Facts) Check {
	from, scope := v.From, ScopeCode
	if f.CampaignFrom > from {
		from, scope = f.CampaignFrom, ScopeCampaign
	}
	return Check{Outcome: coupon.VoucherNotActive, Scope: scope, Refuses: f.Now < from, Actual: f.Now, Wanted: from}
}

func checkNotExpired(v *tables.CodeView, f *Facts) Check {
	until, scope := v.Until, ScopeCode
	if f.CampaignUntil < until {
		until, scope = f.CampaignUntil, ScopeCampaign
	}
	return Check{Outcome: coupon.VoucherExpired, Scope: scope, Refuses: f.Now >= until, Actual: f.Now, Wanted: until}
}

func checkHasCustomer(v *tables.CodeView, f *Facts) Check {
	c := Check{Outcome: coupon.MissingCustomer, Scope: ScopeCode}
	c.Refuses = f.Customer == (coupon.ID{}) && (forHolder(v, f) || v.Referral || v.PerCustomer > 0)
	return c
}

func checkHolder(v *tables.CodeView, f *Facts) Check {
	if v.Referral && v.Holder != (coupon.ID{}) {
		return Check{Outcome: coupon.ReferrerRedeems, Scope: ScopeCode,
			Refuses: v.Holder == f.Customer || f.Evaluated == coupon.ReferrerRedeems}
	}
	return Check{Outcome: coupon.NotTheHolder, Scope: ScopeCode,
		Refuses: (forHolder(v, f) || v.Referral) && v.Holder != f.Customer}
}

// forHolder reports whether only the holder may redeem the code, which may have none yet.
func forHolder(v *tables.CodeView, f *Facts) bool {
	return !v.Referral && !f.Open && v.Holder != (coupon.ID{}) || v.Mask&tables.SpecHolderOnly != 0
}

func evaluated(f *Facts, o coupon.Outcome) Check {
	return Check{Outcome: o, Refuses: f.Evaluated == o}
}

func checkSchedule(_ *tables.CodeView, f *Facts) Check {
	return evaluated(f, coupon.VoucherNotActiveNow)
}

func checkOrder(_ *tables.CodeView, f *Facts) Check  { return evaluated(f, coupon.MissingOrder) }
func checkAmount(_ *tables.CodeView, f *Facts) Check { return evaluated(f, coupon.MissingAmount) }

func checkOrderRules(_ *tables.CodeView, f *Facts) Check { return evaluated(f, coupon.OrderRules) }
func checkRules(_ *tables.CodeView, f *Facts) Check      { return evaluated(f, coupon.RedemptionRules) }
func checkEffect(_ *tables.CodeView, f *Facts) Check     { return evaluated(f, coupon.NoEffect) }

// checkCurrency requires a gift card to match the order's currency. Points are exempt.
func checkCurrency(v *tables.CodeView, f *Facts) Check {
	differs := v.IsGift && !v.InPoints() && f.Currency != 0 && f.Currency != v.Currency
	return Check{Outcome: coupon.CurrencyMismatch, Scope: ScopeCode, Actual: int64(f.Currency), Wanted: int64(v.Currency),
		Refuses: differs || f.Evaluated == coupon.CurrencyMismatch}
}

func checkLimit(v *tables.CodeView, _ *Facts) Check {
	return Check{Outcome: coupon.QuantityExceeded, Scope: ScopeCode, Actual: v.Used, Wanted: v.Limit,
		Refuses: v.Limit != tables.Unlimited && v.Used >= v.Limit}
}

func checkCustomerLimit(v *tables.CodeView, f *Facts) Check {
	return Check{Outcome: coupon.QuantityExceeded, Scope: ScopeCustomer, Actual: v.CustomerUses, Wanted: v.PerCustomer,
		Refuses: v.PerCustomer > 0 && v.CustomerUses >= v.PerCustomer}
}

// checkGift requires the balance to cover GiftAsked, and to be nonzero if GiftMax is.
func checkGift(v *tables.CodeView, f *Facts) Check {
	c := Check{Outcome: coupon.GiftAmountExceeded, Scope: ScopeCode, Actual: v.Balance, Wanted: max(f.GiftMax, f.GiftAsked)}
	if !v.IsGift {
		c.Actual, c.Wanted = 0, 0
		return c
	}
	if v.InPoints() {
		c.Outcome = coupon.PointsExceeded
	}
	// Reserved points still expire, and cannot be spent partially.
	c.Refuses = f.GiftAsked > v.Balance && (!f.reserved(v) || v.InPoints()) || f.GiftMax > 0 && v.Balance == 0
	return c
}

// checkSessions runs last and declines a code that is blocked only by other sessions.
func checkSessions(v *tables.CodeView, f *Facts) Check {
	c := evaluated(f, coupon.LockedBySession)
	free := tables.Unreserved(v)
	switch {
	case v.Reserved > 0 && v.Limit != tables.Unlimited && v.Used+v.Reserved >= v.Limit:
		c.Scope, c.Refuses, c.Actual, c.Wanted = ScopeCode, true, v.Used+v.Reserved, v.Limit
	case v.CustomerReserved > 0 && v.PerCustomer > 0 && v.CustomerUses+v.CustomerReserved >= v.PerCustomer:
		c.Scope, c.Refuses, c.Actual, c.Wanted = ScopeCustomer, true, v.CustomerUses+v.CustomerReserved, v.PerCustomer
	case v.ReservedBalance > 0 && (f.needed() > free || f.GiftMax > 0 && free <= 0):
		c.Scope, c.Refuses, c.Actual, c.Wanted = ScopeCode, true, free, max(f.GiftMax, f.needed())
	}
	return c
}
