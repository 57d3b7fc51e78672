package wire

// Schedule restricts redemption times within a campaign's dates, in its time zone. Absent fields
// impose no restriction.
type Schedule struct {
	// ValidityTimeframe is a recurring window measured from the campaign's start.
	ValidityTimeframe *ValidityTimeframe `json:"validity_timeframe,omitempty"`
	// ValidityDayOfWeek has the days, 0 for Sunday to 6 for Saturday.
	ValidityDayOfWeek []int64        `json:"validity_day_of_week,omitempty"`
	ValidityHours     *ValidityHours `json:"validity_hours,omitempty"`
}

// ScheduleUpdate changes the fields present; null removes one.
type ScheduleUpdate struct {
	ValidityTimeframe Opt[ValidityTimeframe] `json:"validity_timeframe,omitzero" null:"keep"`
	ValidityDayOfWeek Opt[[]int64]           `json:"validity_day_of_week,omitzero" null:"keep"`
	ValidityHours     Opt[ValidityHours]     `json:"validity_hours,omitzero" null:"keep"`
}

// ValidityTimeframe has two ISO 8601 durations, as PT1H and P1D for an hour a day.
type ValidityTimeframe struct {
	Interval string `json:"interval"`
	Duration string `json:"duration"`
}

// ValidityHours lists daily windows, any of which may match.
type ValidityHours struct {
	Daily []DailyHours `json:"daily" none:"null"`
}

// DailyHours is a window within one day, such as 09:00 to 17:30. An end of 00:00 is midnight.
type DailyHours struct {
	StartTime      string  `json:"start_time"`
	ExpirationTime string  `json:"expiration_time"`
	DaysOfWeek     []int64 `json:"days_of_week,omitempty"` // absent: every day
}

// Empty reports whether s imposes no restriction.
func (s *Schedule) Empty() bool {
	return s.ValidityTimeframe == nil && len(s.ValidityDayOfWeek) == 0 && (s.ValidityHours == nil || len(s.ValidityHours.Daily) == 0)
}
