package wire

// Automation kinds. Each is a field name and, prefixed with EventOfAutomation, an event type.
const (
	AutomationBirthday    = "birthday"
	AutomationAfterOrder  = "after_order"
	AutomationAbsence     = "absence"
	AutomationBalanceEnds = "balance_ends"
	AutomationPointsEnd   = "points_end"
	AutomationCodeEnds    = "code_ends"
	AutomationBudget      = "budget"
)

// Automations holds a project's automation settings. A null kind is disabled. Scrip extension.
type Automations struct {
	// Consent names the consent these messages require. Customers withdraw it by link.
	Consent Nullable `json:"consent"`
	// MessagesAnHour is the rate limit across all kinds.
	MessagesAnHour int64 `json:"messages_an_hour"`
	// Hour is the hour, in the project's time zone, of the daily scan for birthdays, absences and
	// expirations.
	Hour int64 `json:"hour"`
	// Language is the email language for customers without metadata.language.
	Language string `json:"language"`

	Birthday    *Automation `json:"birthday"`
	AfterOrder  *Automation `json:"after_order"`
	Absence     *Automation `json:"absence"`
	BalanceEnds *Automation `json:"balance_ends"`
	PointsEnd   *Automation `json:"points_end"`
	CodeEnds    *Automation `json:"code_ends"`
	Budget      *Automation `json:"budget"`
	Object      string      `json:"object"` // automations
}

// Automation is an enabled automation.
type Automation struct {
	Campaign string `json:"campaign,omitempty"` // ID of the campaign that supplies the codes
	Days     int64  `json:"days"`
	Channel  string `json:"channel"`
	// Since is when it was enabled. Earlier events do not trigger it.
	Since Time `json:"since"`
	// Error is the most recent reason a customer received no code.
	Error   string `json:"error,omitempty"`
	ErrorAt Time   `json:"error_at,omitzero"`
}

// AutomationsUpdate is the body of PUT /v1/automations. Absent fields are unchanged; null disables
// a kind.
type AutomationsUpdate struct {
	Consent        string     `json:"consent,omitempty" max:"255"`
	MessagesAnHour Opt[int64] `json:"messages_an_hour,omitzero"`
	Hour           Opt[int64] `json:"hour,omitzero"`
	Language       string     `json:"language,omitempty" max:"35"`

	Birthday    Opt[AutomationPut] `json:"birthday,omitzero" null:"keep"`
	AfterOrder  Opt[AutomationPut] `json:"after_order,omitzero" null:"keep"`
	Absence     Opt[AutomationPut] `json:"absence,omitzero" null:"keep"`
	BalanceEnds Opt[AutomationPut] `json:"balance_ends,omitzero" null:"keep"`
	PointsEnd   Opt[AutomationPut] `json:"points_end,omitzero" null:"keep"`
	CodeEnds    Opt[AutomationPut] `json:"code_ends,omitzero" null:"keep"`
	Budget      Opt[AutomationPut] `json:"budget,omitzero" null:"keep"`
}

// AutomationPut replaces the settings of one automation.
type AutomationPut struct {
	Campaign string `json:"campaign,omitempty" max:"255"` // ID or name
	// Days counts days after the order, without an order, or before the last valid day.
	Days    int64  `json:"days,omitempty"`
	Channel string `json:"channel,omitempty" enum:"mail,event"` // mail when absent
}
