package wire

// LoyaltyCard holds a loyalty card's points. Points have no currency and do not themselves change
// an order's total.
type LoyaltyCard struct {
	// Points is the total credited, less manual deductions, and the only field used on creation. In
	// a redemption, rollback or validation it is the amount moved.
	Points Opt[int64] `json:"points,omitzero"`
	// Balance is the number of points remaining.
	Balance Opt[int64] `json:"balance,omitzero"`
	// LockedBalance is the part of Balance reserved by sessions. Scrip extension.
	LockedBalance Opt[int64] `json:"locked_balance,omitzero"`
	// NextExpirationDate is the last valid day, in the program's time zone, of the
	// NextExpirationPoints that expire next. It is absent if none expire.
	NextExpirationDate   string     `json:"next_expiration_date,omitempty"`
	NextExpirationPoints Opt[int64] `json:"next_expiration_points,omitzero"`
	// PendingPoints counts points earned but not yet credited.
	PendingPoints Opt[int64] `json:"pending_points,omitzero"`
	// ExpiredPoints counts, in a rollback, the refunded points that had already expired.
	ExpiredPoints Opt[int64] `json:"expired_points,omitzero"`
	// ExpirationRules is a program's point expiration policy.
	ExpirationRules *PointsExpiration `json:"expiration_rules,omitempty"`
	// Debt is what later credits repay before they can be spent. It is absent without debt.
	Debt int64 `json:"debt,omitempty"`
}

// Values of PointsExpiration.PeriodType and RoundingType.
const (
	PointsAfterMonths = "MONTH"
	PointsOnFixedDay  = "FIXED_DAY_OF_YEAR"

	RoundMonth           = "END_OF_MONTH"
	RoundQuarter         = "END_OF_QUARTER"
	RoundHalfYear        = "END_OF_HALF_YEAR"
	RoundYear            = "END_OF_YEAR"
	RoundParticularMonth = "PARTICULAR_MONTH"
)

// PointsExpiration makes points expire some months after they are credited, or on a fixed day of
// the year.
type PointsExpiration struct {
	PeriodType string `json:"period_type,omitempty" enum:"MONTH,FIXED_DAY_OF_YEAR"`
	// PeriodValue is the number of months.
	PeriodValue Opt[int64] `json:"period_value,omitzero"`
	// RoundingType extends the date to the end of its month, quarter, half-year or year, or of the
	// next month RoundingValue (1 to 12).
	RoundingType  string     `json:"rounding_type,omitempty" enum:"END_OF_MONTH,END_OF_QUARTER,END_OF_HALF_YEAR,END_OF_YEAR,PARTICULAR_MONTH"`
	RoundingValue Opt[int64] `json:"rounding_value,omitzero"`
	FixedMonth    Opt[int64] `json:"fixed_month,omitzero"`
	FixedDay      Opt[int64] `json:"fixed_day,omitzero"`
}

// RewardUse spends loyalty points, either on a reward at the program's price or as a plain number
// whose purpose the caller decides.
type RewardUse struct {
	Points Opt[int64] `json:"points,omitzero"`
	ID     string     `json:"id,omitempty"`
}

var rewardUseFields = fieldNames{"points", "id", "assignment_id"}

func (v *RewardUse) decode(r *reader) *FieldError {
	f := r.object(rewardUseFields)
	f.object = "RewardUse"
	for f.next() {
		switch f.index {
		case 0:
			f.done(r.amount(&v.Points))
		case 1:
			f.done(r.text(&v.ID, IDBytesMax))
		default:
			f.done(r.rejectUnsupported("", rewardUseFields[f.index]))
		}
	}
	return f.err
}

// PointsChange is the body of POST /v1/loyalties/members/{id}/balance.
type PointsChange struct {
	Points Opt[int64] `json:"points,omitzero" signed:"true"` // negative to deduct
	// ExpirationType sets when added points expire: by program rules (the default), never, or at
	// ExpirationDate. Deductions take the earliest-expiring points first.
	ExpirationType string `json:"expiration_type,omitempty" enum:"PROGRAM_RULES,NON_EXPIRING,CUSTOM_DATE"`
	ExpirationDate Time   `json:"expiration_date,omitzero" day:"whole"`
	// SourceID deduplicates the change: a repeat returns the first response.
	SourceID string `json:"source_id,omitempty" max:"255"`
	Reason   string `json:"reason,omitempty"`
}

// PointsChanged is the response to a PointsChange. Total and Balance both hold the new balance.
type PointsChanged struct {
	Points        int64     `json:"points"`
	Total         int64     `json:"total"`
	Balance       int64     `json:"balance"`
	Type          string    `json:"type"`   // loyalty_card
	Object        string    `json:"object"` // balance
	OperationType string    `json:"operation_type"`
	RelatedObject ObjectRef `json:"related_object"`
	// Replayed marks a replay of an earlier response; nothing changed. Scrip extension.
	Replayed bool `json:"replayed,omitempty"`
}

// Values of PointsChange.ExpirationType.
const (
	PointsEndByProgram = "PROGRAM_RULES"
	PointsStay         = "NON_EXPIRING"
	PointsEndByDate    = "CUSTOM_DATE"
)

// PointsBucket groups a card's points that expire together.
type PointsBucket struct {
	ID         string       `json:"id"`
	VoucherID  string       `json:"voucher_id"`
	CampaignID Nullable     `json:"campaign_id"`
	Bucket     BucketPoints `json:"bucket"`
	Status     string       `json:"status"` // ACTIVE or EXPIRED
	// ExpiresAt is the last day on which the points can be spent, in the time zone of the program.
	ExpiresAt string `json:"expires_at"`
	// EndsAt is the exact expiration time. Scrip extension.
	EndsAt Time   `json:"ends_at"`
	Object string `json:"object"` // loyalty_points_bucket
}

// BucketPoints is the point total of a PointsBucket.
type BucketPoints struct {
	Total int64 `json:"total_points"`
}

// Values of PointsBucket.Status.
const (
	BucketActive  = "ACTIVE"
	BucketExpired = "EXPIRED"
)

// IsSet reports whether p is non-nil and non-empty.
func (p *PointsExpiration) IsSet() bool { return p != nil && *p != PointsExpiration{} }

// clear removes the rules, for null in an update.
func (p *PointsExpiration) clear() { *p = PointsExpiration{} }

// PendingPoints are points earned by an order and credited later.
type PendingPoints struct {
	ID         string   `json:"id"`
	VoucherID  string   `json:"voucher_id"`
	CampaignID Nullable `json:"campaign_id"`
	CustomerID Nullable `json:"customer_id"`
	OrderID    Nullable `json:"order_id"`
	Points     int64    `json:"points"`
	// ActivatesAt is the activation date in the program's time zone.
	ActivatesAt string `json:"activates_at"`
	// ComesAt is the exact activation time. Scrip extension.
	ComesAt Time           `json:"comes_at"`
	Details PendingDetails `json:"details"`
	Object  string         `json:"object"` // pending_points
}

// PendingDetails identifies the source of PendingPoints.
type PendingDetails struct {
	Order       *OrderRef `json:"order,omitempty"`
	EarningRule *IDRef    `json:"earning_rule,omitempty"`
}

// PendingChange is the body of POST /v1/loyalties/members/{id}/pending-points/{id}/balance.
type PendingChange struct {
	Points Opt[int64] `json:"points,omitzero" signed:"true"`
}
