package wire

// States of a campaign, in the order of the overview. A campaign is in one of them.
const (
	StateRunning   = "running"
	StateScheduled = "scheduled"
	StatePaused    = "paused"
	StateDraft     = "draft"
	StateEnded     = "ended"
	// StateOpen is a filter for all states except StateEnded.
	StateOpen = "open"
	// StateActive is a filter for StateRunning and StateScheduled.
	StateActive = "active"
	// StateArchived is a filter for archived campaigns, whose state is paused or ended.
	StateArchived = "archived"
)

// Reasons a running campaign needs attention, most urgent first.
const (
	AttentionUsedUp        = "used_up"
	AttentionTargetMissing = "target_missing"
	AttentionLimitRefuses  = "limit_refuses"
	AttentionNoCodes       = "no_codes"
	AttentionCodesOff      = "codes_off"
	AttentionRunsOut       = "runs_out"
	AttentionRefused       = "refused"
	AttentionFewCodes      = "few_codes"
	AttentionEndsSoon      = "ends_soon"
)

// CampaignOverview is the response to GET /v1/overview/campaigns.
type CampaignOverview struct {
	Object string `json:"object"` // campaign_overview
	// Counts applies every filter except the state.
	Counts  CampaignStates     `json:"counts"`
	Data    []CampaignProgress `json:"data"`
	Total   int64              `json:"total"`
	HasMore bool               `json:"has_more"`
	// RefusalsIncomplete reports that a node did not respond or there were too many decline reasons
	// to count.
	RefusalsIncomplete bool `json:"refusals_incomplete,omitempty"`
}

// CampaignStates counts campaigns by state. Attention is a subset of Running.
type CampaignStates struct {
	Running   int64 `json:"running"`
	Attention int64 `json:"attention"`
	Scheduled int64 `json:"scheduled"`
	Paused    int64 `json:"paused"`
	Draft     int64 `json:"draft"`
	Ended     int64 `json:"ended"`
	Archived  int64 `json:"archived,omitempty"`
}

// CampaignProgress summarizes a campaign's performance.
type CampaignProgress struct {
	Campaign  *Campaign `json:"campaign"`
	State     string    `json:"state"`
	Attention string    `json:"attention,omitempty"`
	// MissingTargets lists up to 20 collections, products, SKUs and segments that the campaign refers
	// to, but that do not exist. It is nil if there are none or the campaign has ended. It is a pointer
	// so that the struct is comparable.
	MissingTargets *[]string `json:"missing_targets,omitempty"`
	// PausedAt and PausedBy are set while the audit log retains the pause.
	PausedAt Time   `json:"paused_at,omitzero"`
	PausedBy *Actor `json:"paused_by,omitempty"`
	// Used counts redemptions net of rollbacks.
	Used int64 `json:"used"`
	// Uses and Budget are the usage and amount limits closest to exhaustion.
	Uses   *Allowance `json:"uses,omitempty"`
	Budget *Allowance `json:"budget,omitempty"`
	// CodesLeft counts unassigned codes in a campaign with a fixed supply.
	CodesLeft Opt[int64] `json:"codes_left,omitzero"`
	// CodesOff counts individually disabled codes.
	CodesOff int64 `json:"codes_off,omitempty"`
	// ThisWeek and LastWeek are redemptions from Monday until the same minute.
	ThisWeek int64 `json:"this_week"`
	LastWeek int64 `json:"last_week"`
	// Refused counts declines in the last seven days. RefusedKey is the most frequent reason.
	Refused    int64  `json:"refused"`
	RefusedKey string `json:"refused_key,omitempty"`
	// RefusedCause is the cause of that reason, as in Refusal.
	RefusedCause string `json:"refused_cause,omitempty"`
}

// Allowance is a campaign-wide limit and its usage.
type Allowance struct {
	Limit  int64  `json:"limit"`
	Used   int64  `json:"used"`
	Locked int64  `json:"locked"`
	Period string `json:"period,omitempty"`
	// UsedUp is as in LimitUsage. There is no EmptyAt then.
	UsedUp bool `json:"used_up,omitempty"`
	// AllReserved is as in LimitUsage.
	AllReserved bool `json:"all_reserved,omitempty"`
	// CodesClosed counts expired or disabled codes with uses left. Limit excludes those uses.
	CodesClosed int64 `json:"codes_closed,omitempty"`
	// Refuses marks the limit that caused AttentionLimitRefuses.
	Refuses bool `json:"refuses,omitempty"`
	// EmptyAt is the projected exhaustion time at the last seven days' rate, if within a year.
	// Periodic limits have none.
	EmptyAt Time `json:"empty_at,omitzero"`
	// Missing is the increase needed to last until the campaign expires, at that rate.
	Missing int64 `json:"missing,omitempty"`
	// FormerDiscount reports that the rate reflects an earlier discount and cannot predict current
	// cost. Changes to only the percentage or amount are adjusted for.
	FormerDiscount bool `json:"former_discount,omitempty"`
	// TooEarly reports that there is too little data to estimate a rate.
	TooEarly bool `json:"too_early,omitempty"`
}

// Free returns the part that is neither used nor reserved.
func (a *Allowance) Free() int64 { return max(0, a.Limit-a.Used-a.Locked) }

// WeekOverview is the response to GET /v1/overview/week. It compares this week with the last, from
// Monday to the same weekday and minute in the project's time zone.
type WeekOverview struct {
	Object   string   `json:"object"` // week_overview
	TimeZone string   `json:"time_zone"`
	Currency string   `json:"currency"`
	ThisWeek WeekSums `json:"this_week"`
	LastWeek WeekSums `json:"last_week"`
	// Days holds this week's seven days.
	Days []WeekDay `json:"days"`
	// RefusalsIncomplete is as in CampaignOverview.
	RefusalsIncomplete bool `json:"refusals_incomplete,omitempty"`
	AsOf               Time `json:"as_of"`
	// RecentDays holds the last 30 days, ending with today.
	RecentDays []OverviewDay `json:"recent_days"`
}

// OverviewDay holds a project's totals for one day, as in WeekSums.
type OverviewDay struct {
	Date           string `json:"date"`
	Redeemed       int64  `json:"redeemed_count"`
	DiscountAmount int64  `json:"discount_amount"`
	OrderAmount    int64  `json:"order_amount"`
	Refused        int64  `json:"refused_count"`
}

// WeekSums holds totals as in ReportSums for [From, Until).
type WeekSums struct {
	From           Time  `json:"from"`
	Until          Time  `json:"until"`
	Redeemed       int64 `json:"redeemed_count"`
	DiscountAmount int64 `json:"discount_amount"`
	OrderAmount    int64 `json:"order_amount"`
	Refused        int64 `json:"refused_count"`
}

// WeekDay has the redemptions of a day, and of the day a week before it.
type WeekDay struct {
	Date string `json:"date"`
	// ThisWeek is missing for a day that has not begun.
	ThisWeek Opt[int64] `json:"this_week,omitzero"`
	// LastWeek covers the whole day. For today, LastWeekSoFar stops at the current minute.
	LastWeek      int64      `json:"last_week"`
	LastWeekSoFar Opt[int64] `json:"last_week_so_far,omitzero"`
}
