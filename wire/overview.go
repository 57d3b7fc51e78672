package wire

// States of a campaign, in the order of the overview. A campaign is in one of them.
const (
	StateRunning   = "running"
	StateScheduled = "scheduled"
	StatePaused    = "paused"
	StateDraft     = "draft"
	StateEnded     = "ended"
	// StateOpen asks for all but those that have ended.
	StateOpen = "open"
)

// Why a running campaign needs somebody, the most urgent first.
const (
	AttentionUsedUp       = "used_up"
	AttentionLimitRefuses = "limit_refuses"
	AttentionNoCodes      = "no_codes"
	AttentionCodesOff     = "codes_off"
	AttentionRunsOut      = "runs_out"
	AttentionRefused      = "refused"
	AttentionFewCodes     = "few_codes"
	AttentionEndsSoon     = "ends_soon"
)

// CampaignOverview is the answer of GET /v1/overview/campaigns: how campaigns are going.
type CampaignOverview struct {
	Object string `json:"object"` // campaign_overview
	// Counts are of all campaigns that the other filters want, whatever state was asked for.
	Counts  CampaignStates     `json:"counts"`
	Data    []CampaignProgress `json:"data"`
	Total   int64              `json:"total"`
	HasMore bool               `json:"has_more"`
	// RefusalsIncomplete says that a node did not answer, or that refusals had too many reasons to be counted.
	RefusalsIncomplete bool `json:"refusals_incomplete,omitempty"`
}

// CampaignStates counts campaigns. Those that need somebody are among the running ones.
type CampaignStates struct {
	Running   int64 `json:"running"`
	Attention int64 `json:"attention"`
	Scheduled int64 `json:"scheduled"`
	Paused    int64 `json:"paused"`
	Draft     int64 `json:"draft"`
	Ended     int64 `json:"ended"`
}

// CampaignProgress says how one campaign is going.
type CampaignProgress struct {
	Campaign  *Campaign `json:"campaign"`
	State     string    `json:"state"`
	Attention string    `json:"attention,omitempty"`
	// PausedAt and PausedBy are of a paused campaign, as long as the audit log has that.
	PausedAt Time   `json:"paused_at,omitzero"`
	PausedBy *Actor `json:"paused_by,omitempty"`
	// Used are its redemptions, less those that were rolled back.
	Used int64 `json:"used"`
	// Uses and Budget are the limits of uses and of money of which the smallest part is free.
	Uses   *Allowance `json:"uses,omitempty"`
	Budget *Allowance `json:"budget,omitempty"`
	// CodesLeft are those that nobody holds, of a campaign that hands out a fixed number.
	CodesLeft Opt[int64] `json:"codes_left,omitzero"`
	// CodesOff are those that are switched off, each by itself.
	CodesOff int64 `json:"codes_off,omitempty"`
	// ThisWeek and LastWeek are redemptions from Monday until the same minute.
	ThisWeek int64 `json:"this_week"`
	LastWeek int64 `json:"last_week"`
	// Refused are the refusals of the last seven days, and RefusedKey is their most frequent reason.
	Refused    int64  `json:"refused"`
	RefusedKey string `json:"refused_key,omitempty"`
	// RefusedCause is the cause of that reason, as in Refusal.
	RefusedCause string `json:"refused_cause,omitempty"`
}

// Allowance is a limit of a whole campaign, and how much of it is taken.
type Allowance struct {
	Limit  int64  `json:"limit"`
	Used   int64  `json:"used"`
	Locked int64  `json:"locked"`
	Period string `json:"period,omitempty"`
	// UsedUp is as in LimitUsage. There is no EmptyAt then.
	UsedUp bool `json:"used_up,omitempty"`
	// AllReserved is as in LimitUsage.
	AllReserved bool `json:"all_reserved,omitempty"`
	// CodesClosed are the codes with uses left that have ended or are switched off. Limit does not have those uses.
	CodesClosed int64 `json:"codes_closed,omitempty"`
	// Refuses marks the limit that AttentionLimitRefuses is about.
	Refuses bool `json:"refuses,omitempty"`
	// EmptyAt is when nothing is free at the pace of the last seven days, if that is within a year.
	// A limit with a period has none.
	EmptyAt Time `json:"empty_at,omitzero"`
	// Missing is by how much the limit has to grow to last until the end of the campaign, at that pace.
	Missing int64 `json:"missing,omitempty"`
	// FormerDiscount says that the pace is that of a former discount, from which today's cost cannot be told.
	// Another percentage or amount alone is reckoned with.
	FormerDiscount bool `json:"former_discount,omitempty"`
	// TooEarly says that it was used too seldom, or for too short a time, to know a pace.
	TooEarly bool `json:"too_early,omitempty"`
}

// Free is what is neither used nor reserved.
func (a *Allowance) Free() int64 { return max(0, a.Limit-a.Used-a.Locked) }

// WeekOverview is the answer of GET /v1/overview/week: this week beside the last one, by the clocks
// of the project. Both begin on Monday, and end at the same minute of the same day.
type WeekOverview struct {
	Object   string   `json:"object"` // week_overview
	TimeZone string   `json:"time_zone"`
	Currency string   `json:"currency"`
	ThisWeek WeekSums `json:"this_week"`
	LastWeek WeekSums `json:"last_week"`
	// Days are the seven of this week.
	Days []WeekDay `json:"days"`
	// RefusalsIncomplete is as in CampaignOverview.
	RefusalsIncomplete bool `json:"refusals_incomplete,omitempty"`
	AsOf               Time `json:"as_of"`
}

// WeekSums are counts and sums as ReportSums has them, from From until before Until.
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
	// LastWeek is of the whole day. Today has LastWeekSoFar, too: until the same minute.
	LastWeek      int64      `json:"last_week"`
	LastWeekSoFar Opt[int64] `json:"last_week_so_far,omitzero"`
}
