package wire

// LoyaltyCard is what a loyalty card has, in points. Points are no money: they have no
// currency, and an order costs the same with them.
type LoyaltyCard struct {
	// Points are all that the card was given, less what was taken off by hand; in a create
	// only they count. In a redemption, a rollback or a verdict they are what it moves.
	Points Opt[int64] `json:"points,omitzero"`
	// Balance is what is left of them.
	Balance Opt[int64] `json:"balance,omitzero"`
	// LockedBalance is ours: what sessions have reserved of Balance. The rest is free.
	LockedBalance Opt[int64] `json:"locked_balance,omitzero"`
	// NextExpirationDate is the last day of the points that end next, in the time zone of the
	// program, and NextExpirationPoints are how many these are. Absent: none of them end.
	NextExpirationDate   string     `json:"next_expiration_date,omitempty"`
	NextExpirationPoints Opt[int64] `json:"next_expiration_points,omitzero"`
	// PendingPoints are those that are to come; see PendingPoints.
	PendingPoints Opt[int64] `json:"pending_points,omitzero"`
	// ExpiredPoints stand in a rollback: how many of the points had ended before they came back.
	ExpiredPoints Opt[int64] `json:"expired_points,omitzero"`
	// ExpirationRules are those of a program: when the points of its members end.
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

// PointsExpiration says when points end: some months after the day on which they came, or on a day
// of the year.
type PointsExpiration struct {
	PeriodType string `json:"period_type,omitempty" enum:"MONTH,FIXED_DAY_OF_YEAR"`
	// PeriodValue is the number of months.
	PeriodValue Opt[int64] `json:"period_value,omitzero"`
	// RoundingType moves the day on to the end of its month, quarter, half or year, or of the next
	// month that RoundingValue names, from 1 to 12.
	RoundingType  string     `json:"rounding_type,omitempty" enum:"END_OF_MONTH,END_OF_QUARTER,END_OF_HALF_YEAR,END_OF_YEAR,PARTICULAR_MONTH"`
	RoundingValue Opt[int64] `json:"rounding_value,omitzero"`
	FixedMonth    Opt[int64] `json:"fixed_month,omitzero"`
	FixedDay      Opt[int64] `json:"fixed_day,omitzero"`
}

// RewardUse says what to spend points of a loyalty card for. Either it names a reward, whose
// price is the program's, or a number of points: then the caller decides what they are for.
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
			f.done(r.unbuilt("", rewardUseFields[f.index]))
		}
	}
	return f.err
}

// PointsChange is the body of POST /v1/loyalties/members/{id}/balance.
type PointsChange struct {
	Points Opt[int64] `json:"points,omitzero" signed:"true"` // negative to take off
	// ExpirationType says when added points end: as the program says, which is what absent means,
	// or never, or with ExpirationDate. Of points that are taken off, those go first that end first.
	ExpirationType string `json:"expiration_type,omitempty" enum:"PROGRAM_RULES,NON_EXPIRING,CUSTOM_DATE"`
	ExpirationDate Time   `json:"expiration_date,omitzero" day:"whole"`
	// SourceID names the change: a second one with it is answered with the first.
	SourceID string `json:"source_id,omitempty" max:"255"`
	Reason   string `json:"reason,omitempty"`
}

// PointsChanged is its answer. Total and Balance are both what the card has afterwards.
type PointsChanged struct {
	Points        int64     `json:"points"`
	Total         int64     `json:"total"`
	Balance       int64     `json:"balance"`
	Type          string    `json:"type"`   // loyalty_card
	Object        string    `json:"object"` // balance
	OperationType string    `json:"operation_type"`
	RelatedObject ObjectRef `json:"related_object"`
	// Replayed is ours: this answer repeats an earlier one, and nothing was changed.
	Replayed bool `json:"replayed,omitempty"`
}

// Values of PointsChange.ExpirationType.
const (
	PointsEndByProgram = "PROGRAM_RULES"
	PointsStay         = "NON_EXPIRING"
	PointsEndByDate    = "CUSTOM_DATE"
)

// PointsBucket is how many points of a card end at a time.
type PointsBucket struct {
	ID         string       `json:"id"`
	VoucherID  string       `json:"voucher_id"`
	CampaignID Nullable     `json:"campaign_id"`
	Bucket     BucketPoints `json:"bucket"`
	Status     string       `json:"status"` // ACTIVE or EXPIRED
	// ExpiresAt is the last day on which the points can be spent, in the time zone of the program.
	ExpiresAt string `json:"expires_at"`
	// EndsAt is ours: the instant at which they are gone.
	EndsAt Time   `json:"ends_at"`
	Object string `json:"object"` // loyalty_points_bucket
}

// BucketPoints are those of a PointsBucket.
type BucketPoints struct {
	Total int64 `json:"total_points"`
}

// Values of PointsBucket.Status.
const (
	BucketActive  = "ACTIVE"
	BucketExpired = "EXPIRED"
)

// IsSet reports rules that say something.
func (p *PointsExpiration) IsSet() bool { return p != nil && *p != PointsExpiration{} }

// clear is what null means in an update: no rules from now on.
func (p *PointsExpiration) clear() { *p = PointsExpiration{} }

// PendingPoints were earned by an order, and come to the card later.
type PendingPoints struct {
	ID         string   `json:"id"`
	VoucherID  string   `json:"voucher_id"`
	CampaignID Nullable `json:"campaign_id"`
	CustomerID Nullable `json:"customer_id"`
	OrderID    Nullable `json:"order_id"`
	Points     int64    `json:"points"`
	// ActivatesAt is the day on which they come, in the time zone of the program.
	ActivatesAt string `json:"activates_at"`
	// ComesAt is ours: the instant at which they do.
	ComesAt Time           `json:"comes_at"`
	Details PendingDetails `json:"details"`
	Object  string         `json:"object"` // pending_points
}

// PendingDetails say where PendingPoints come from.
type PendingDetails struct {
	Order       *OrderRef `json:"order,omitempty"`
	EarningRule *IDRef    `json:"earning_rule,omitempty"`
}

// PendingChange is the body of POST /v1/loyalties/members/{id}/pending-points/{id}/balance.
type PendingChange struct {
	Points Opt[int64] `json:"points,omitzero" signed:"true"`
}
