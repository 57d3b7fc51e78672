package wire

// Mail is a queued or abandoned email. Scrip extension.
type Mail struct {
	ID       string `json:"id"`
	To       string `json:"to"`
	Template string `json:"template"`
	Language string `json:"language"`
	// State is waiting, given_up or shown.
	State string `json:"state"`
	Tries int    `json:"tries"`
	Error string `json:"error,omitempty"` // from the last attempt
	// NextAt is the next attempt, and EndsAt the delivery deadline.
	NextAt Time `json:"next_at,omitzero"`
	EndsAt Time `json:"ends_at,omitzero"`
	// Subject and Text are set in demo mode, which displays emails instead of sending them.
	Subject   string `json:"subject,omitempty"`
	Text      string `json:"text,omitempty"`
	CreatedAt Time   `json:"created_at"`
	Object    string `json:"object"` // mail
}

// Values of Mail.State.
const (
	MailWaiting = "waiting"
	MailGivenUp = "given_up"
	MailShown   = "shown"
)

// MailText is an email template in one language. Scrip extension.
type MailText struct {
	ID       string `json:"id"` // "template.language"
	Template string `json:"template"`
	Language string `json:"language"`
	Subject  string `json:"subject"`
	Body     string `json:"body"`
	// Own reports whether the project overrides the built-in text.
	Own bool `json:"own"`
	// Fields lists the {placeholders} available. The body must contain Needs.
	Fields []string `json:"fields"`
	Needs  string   `json:"needs"`
	Object string   `json:"object"` // mail_text
}

// MailTextPut is the body of PUT /staff/v1/mail-texts/{textId}.
type MailTextPut struct {
	Subject string `json:"subject"`
	Body    string `json:"body"`
}
