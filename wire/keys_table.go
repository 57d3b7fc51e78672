package wire

import "github.com/scrip-engine/scrip/internal/coupon"

// Family classifies errors by how a caller should react.
type Family uint8

// Error families. Only FamilyUnknown leaves the outcome undetermined (P5).
const (
	// FamilyRefusal is a business decline. Retries get the same response until the state changes.
	FamilyRefusal Family = iota + 1
	// FamilyRequest means the request must be corrected.
	FamilyRequest
	// FamilyRetry means the request had no effect and may succeed after Retry-After.
	FamilyRetry
	// FamilyUnknown means the request may have taken effect. Retry with the same idempotency key.
	FamilyUnknown
	// FamilyReserved is for Voucherify keys that this version never returns.
	FamilyReserved
)

// String returns the family's name, as the pages in docs/errors give it.
func (f Family) String() string {
	switch f {
	case FamilyRefusal:
		return "refusal"
	case FamilyRequest:
		return "request"
	case FamilyRetry:
		return "retry"
	case FamilyUnknown:
		return "unknown"
	case FamilyReserved:
		return "reserved"
	}
	return "invalid"
}

// Outcome returns the value of Error.Outcome.
func (f Family) Outcome() string {
	if f == FamilyUnknown {
		return Unknown
	}
	return NotDone
}

// KeyInfo describes an error key.
type KeyInfo struct {
	Key     string
	Status  int // HTTP
	Family  Family
	Message string
}

// Page returns the path of the key's documentation page, for the Link header.
func (k KeyInfo) Page() string { return "errors/" + k.Key }

// Lookup returns the KeyInfo for key.
func Lookup(key string) (KeyInfo, bool) {
	if o, ok := coupon.RefusalOf(key); ok {
		return outcomeInfo(o), true
	}
	for i := range otherKeys {
		if otherKeys[i].Key == key {
			return otherKeys[i], true
		}
	}
	return KeyInfo{}, false
}

// Keys returns all error keys, declines first. The caller owns the slice.
func Keys() []KeyInfo {
	var all []KeyInfo
	for _, o := range coupon.Precedence() {
		if first, _ := coupon.RefusalOf(o.Key()); first == o {
			all = append(all, outcomeInfo(o))
		}
	}
	return append(all, otherKeys[:]...)
}

// outcomeInfo returns the KeyInfo for a coupon.Outcome. Three outcomes share their key with errors
// of other families.
func outcomeInfo(o coupon.Outcome) KeyInfo {
	family := FamilyRefusal
	switch o {
	case coupon.InvalidAmount, coupon.InvalidRollback:
		family = FamilyRequest
	case coupon.CapacityExceeded:
		family = FamilyRetry
	}
	return KeyInfo{o.Key(), o.HTTPStatus(), family, o.Message()}
}

// otherKeys defines every key that is not a coupon.Outcome. To add a decline reason, see
// internal/coupon/outcome.go.
var otherKeys = [...]KeyInfo{
	{KeyInvalidRedemptionParent, 400, FamilyRefusal, "Part of a stacked redemption cannot be rolled back alone."},
	{KeyDuplicateResourceKey, 409, FamilyRefusal, "A resource with this key already exists."},
	{KeyClusterAtRisk, 409, FamilyRefusal, "The cluster would lose quorum without this node."},
	{KeyOutdatedCopy, 409, FamilyRefusal, "The object has changed since it was read."},
	{KeyVoucherInUse, 409, FamilyRefusal, "The voucher is in use."},
	{KeyJobCancelled, 409, FamilyRefusal, "The job was canceled before this row was processed."},
	{KeyNoVoucherSuitableForPublishing, 400, FamilyRefusal, "The campaign has no voucher left to publish."},
	{KeyNotApplicable, 400, FamilyRefusal, "The code cannot be applied."},

	{KeyInvalidPayload, 400, FamilyRequest, "The request body is not valid."},
	{KeyInvalidQueryParams, 400, FamilyRequest, "A query parameter is not valid."},
	{KeyQueryTooLarge, 400, FamilyRequest, "The query is too large."},
	{KeyInvalidIdempotencyKey, 400, FamilyRequest, "The idempotency key is not valid."},
	{KeyInvalidQuoteToken, 400, FamilyRequest, "The quote token is not valid."},
	{KeyInvalidCode, 400, FamilyRequest, "The code is not valid."},
	{KeyInvalidCodeConfig, 400, FamilyRequest, "The code configuration is not valid."},
	{KeyInvalidVoucher, 400, FamilyRequest, "The voucher is not valid."},
	{KeyInvalidGift, 400, FamilyRequest, "The gift is not valid."},
	{KeyInvalidCampaignParams, 400, FamilyRequest, "The campaign is not valid."},
	{KeyInvalidValidationRules, 400, FamilyRequest, "The validation rules are not valid."},
	{KeyInvalidCustomer, 400, FamilyRequest, "The customer is not valid."},
	{KeyInvalidOrder, 400, FamilyRequest, "The order is not valid."},
	{KeyInvalidAddBalanceParams, 400, FamilyRequest, "The balance change is not valid."},
	{KeyInvalidPublishParams, 400, FamilyRequest, "The publication is not valid."},
	{KeyMissingOrderItems, 400, FamilyRequest, "The order has no items."},
	{KeyUnauthorized, 401, FamilyRequest, "The credentials are missing or not valid."},
	{KeyForbidden, 403, FamilyRequest, "The key is not allowed to do this."},
	{KeyReleaseRequired, 403, FamilyRequest, "This change requires approval."},
	{KeyReleaseRequested, 403, FamilyRequest, "The change is awaiting approval."},
	{KeyMethodNotAllowed, 405, FamilyRequest, "The method is not allowed for this path."},
	{KeyPayloadTooLarge, 413, FamilyRequest, "The request body is too large."},
	{KeyUnsupportedMediaType, 415, FamilyRequest, "The content type is not supported."},
	{KeyNotSupported, 400, FamilyRequest, "This feature is not supported."},

	{KeyTooManyRequests, 429, FamilyRetry, "There are too many requests."},
	{KeyDiskFull, 503, FamilyRetry, "The disk is almost full."},
	{KeyUnavailable, 503, FamilyRetry, "The service is temporarily unavailable."},
	{KeyDraining, 503, FamilyRetry, "The server is shutting down."},
	{KeyClockJump, 503, FamilyRetry, "The server's clock jumped."},

	{KeyOutcomeUnknown, 504, FamilyUnknown, "The outcome is not known yet."},
	{KeyInternalError, 500, FamilyUnknown, "An internal server error occurred."},

	{KeyInvalidExportParams, 400, FamilyReserved, "The export is not valid."},
	{KeyMultipleRequests, 429, FamilyReserved, "The same resource is being changed by another request."},
	{KeyPromotionInactive, 400, FamilyReserved, "The promotion is disabled."},
	{KeyPromotionNotActiveNow, 400, FamilyReserved, "The promotion is not active at this time."},
}
