package wire

// Kinds of automations: the names of their fields, and of their events behind EventOfAutomation.
const (
	AutomationBirthday    = "birthday"
	AutomationAfterOrder  = "after_order"
	AutomationAbsence     = "absence"
	AutomationBalanceEnds = "balance_ends"
	AutomationPointsEnd   = "points_end"
	AutomationCodeEnds    = "code_ends"
	AutomationBudget      = "budget"
)

// Automations are what happens by itself in a project. A kind that is null is off. Ours.
type Automations struct {
	// Consent is the one that customers give to such messages, and take back by their link.
	Consent Nullable `json:"consent"`
	// MessagesAnHour bounds all kinds together.
	MessagesAnHour int64 `json:"messages_an_hour"`
	// Hour is when, by the clocks of the project, birthdays, absences and ends are looked for each day.
	Hour int64 `json:"hour"`
	// Language is that of mails to whom metadata.language names none.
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

// Automation is a kind that is switched on.
type Automation struct {
	Campaign string `json:"campaign,omitempty"` // the id of the one whose codes it gives
	Days     int64  `json:"days"`
	Channel  string `json:"channel"`
	// Since is when it was switched on: nothing of before is due.
	Since Time `json:"since"`
	// Error says why a customer got no code, the last time that one got none.
	Error   string `json:"error,omitempty"`
	ErrorAt Time   `json:"error_at,omitzero"`
}

// AutomationsUpdate is the body of PUT /v1/automations. What is absent stays, and null switches a kind off.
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

// AutomationPut says all of one kind.
type AutomationPut struct {
	Campaign string `json:"campaign,omitempty" max:"255"` // by its id or name
	// Days are those after the order, without an order, or before the last day.
	Days    int64  `json:"days,omitempty"`
	Channel string `json:"channel,omitempty" enum:"mail,event"` // mail when absent
}
