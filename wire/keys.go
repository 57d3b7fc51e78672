package wire

// Error keys. Programs branch on them, so a key never changes its meaning; each
// has a page docs/errors/<key>.md, and its status and text in internal/coupon/outcome.go or in
// keys_table.go.
const (
	// Decline reasons, in order of precedence (P6).
	KeyNotFound                     = "not_found"
	KeyPINRequired                  = "pin_required"
	KeyPINAttemptsExceeded          = "pin_attempts_exceeded"
	KeyWrongPIN                     = "wrong_pin"
	KeyVoucherDisabled              = "voucher_disabled"
	KeyVoucherNotActive             = "voucher_not_active"
	KeyVoucherExpired               = "voucher_expired"
	KeyVoucherNotActiveNow          = "voucher_not_active_now"
	KeyMissingCustomer              = "missing_customer"
	KeyCustomerRulesViolated        = "customer_rules_violated"
	KeyReferrerNotPermittedToRedeem = "referrer_not_permitted_to_redeem"
	KeyMissingOrder                 = "missing_order"
	KeyMissingAmount                = "missing_amount"
	KeyCurrencyMismatch             = "currency_mismatch"
	KeyOrderRulesViolated           = "order_rules_violated"
	KeyRedemptionRulesViolated      = "redemption_rules_violated"
	KeyQuantityExceeded             = "quantity_exceeded"
	KeyBudgetExceeded               = "budget_exceeded"
	KeyGiftAmountExceeded           = "gift_amount_exceeded"
	KeyPointsExceeded               = "loyalty_card_points_exceeded"
	KeyNoEffect                     = "no_effect"
	KeyLockedBySession              = "locked_by_session"

	// Rejections of other changes.
	KeyAlreadyRolledBack              = "already_rolled_back"
	KeyInvalidRedemptionParent        = "invalid_redemption_parent"
	KeyDuplicateFound                 = "duplicate_found"
	KeyDuplicateResourceKey           = "duplicate_resource_key"
	KeyInvalidQuoteToken              = "invalid_quote_token"
	KeyOutdatedCopy                   = "outdated_copy"
	KeyVoucherInUse                   = "voucher_in_use"
	KeyIdempotencyKeyConflict         = "idempotency_key_conflict"
	KeyResourceNotFound               = "resource_not_found"
	KeyCodeBlocked                    = "code_blocked"
	KeyNotApplicable                  = "not_applicable"
	KeyNoVoucherSuitableForPublishing = "no_voucher_suitable_for_publication"
	KeyLastAdminKey                   = "last_admin_key"
	KeyClusterAtRisk                  = "cluster_at_risk"
	KeyJobCancelled                   = "job_cancelled"

	// Invalid or unauthorized requests.
	KeyInvalidPublishParams    = "invalid_publish_params"
	KeyInvalidPayload          = "invalid_payload"
	KeyInvalidQueryParams      = "invalid_query_params"
	KeyQueryTooLarge           = "query_too_large"
	KeyInvalidIdempotencyKey   = "invalid_idempotency_key"
	KeyInvalidCode             = "invalid_code"
	KeyInvalidCodeConfig       = "invalid_code_config"
	KeyInvalidVoucher          = "invalid_voucher"
	KeyInvalidGift             = "invalid_gift"
	KeyInvalidCampaignParams   = "invalid_campaign_params"
	KeyInvalidValidationRules  = "invalid_validation_rules"
	KeyInvalidCustomer         = "invalid_customer"
	KeyInvalidOrder            = "invalid_order"
	KeyInvalidAmount           = "invalid_amount"
	KeyInvalidAddBalanceParams = "invalid_add_balance_params"
	KeyInvalidRollbackParams   = "invalid_rollback_params"
	KeyMissingOrderItems       = "missing_order_items"
	KeyNotSupported            = "not_supported"
	KeyUnauthorized            = "unauthorized"
	KeyForbidden               = "forbidden"
	KeyReleaseRequired         = "release_required"
	KeyReleaseRequested        = "release_requested"
	KeyMethodNotAllowed        = "method_not_allowed"
	KeyPayloadTooLarge         = "payload_too_large"
	KeyUnsupportedMediaType    = "unsupported_media_type"

	// Not applied; retry after Retry-After.
	KeyTooManyRequests = "too_many_requests"
	KeyCapacity        = "capacity"
	KeyDiskFull        = "disk_full"
	KeyUnavailable     = "unavailable"
	KeyDraining        = "draining"
	KeyClockJump       = "clock_jump"

	// Unknown outcome.
	KeyOutcomeUnknown = "outcome_unknown"
	KeyInternalError  = "internal_error"

	// Reserved Voucherify keys. The client recognizes them, and they must not be repurposed.
	KeyInvalidExportParams   = "invalid_export_params"
	KeyMultipleRequests      = "multiple_requests"
	KeyPromotionInactive     = "promotion_inactive"
	KeyPromotionNotActiveNow = "promotion_not_active_now"
)
