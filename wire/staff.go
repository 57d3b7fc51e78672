package wire

// StaffMember is somebody who works with the shop's offers. Ours.
type StaffMember struct {
	ID    string `json:"id"`
	Email string `json:"email"`
	Name  string `json:"name"`
	Role  string `json:"role"`
	// State is invited, active or disabled.
	State        string `json:"state"`
	SecondFactor bool   `json:"second_factor"` // an authenticator app
	// Language is the one in which she has used the console last, and so that of her mails.
	Language  string `json:"language,omitempty"`
	CreatedAt Time   `json:"created_at"`
	UpdatedAt Time   `json:"updated_at,omitzero"`
	Object    string `json:"object"` // staff_member
}

// States of a staff member.
const (
	StaffInvited  = "invited"
	StaffActive   = "active"
	StaffDisabled = "disabled"
)

// StaffMemberCreate is the body of POST /staff/v1/members.
type StaffMemberCreate struct {
	Email string `json:"email"`
	Name  string `json:"name"`
	Role  string `json:"role"`
}

// StaffMemberUpdate is the body of PUT /staff/v1/members/{staffId}.
type StaffMemberUpdate struct {
	Name     Opt[string] `json:"name,omitzero" null:"keep"`
	Role     Opt[string] `json:"role,omitzero" null:"keep"`
	Disabled Opt[bool]   `json:"disabled,omitzero" null:"keep"`
}

// StaffLink is a way in that opens once: the end of the address of the page that sets a
// password.
type StaffLink struct {
	Token     string      `json:"token"`
	ExpiresAt Time        `json:"expires_at"`
	Member    StaffMember `json:"member"`
	// Mailed: the member gets the link by mail, too.
	Mailed bool   `json:"mailed"`
	Object string `json:"object"` // staff_link
}

// StaffLinkUse is the body of POST /staff/v1/links. Without a password it only says whose link
// it is.
type StaffLinkUse struct {
	Token    string `json:"token"`
	Password string `json:"password"`
	// Email and Name are for the first owner, whom nobody has invited.
	Email string `json:"email"`
	Name  string `json:"name"`
	// Code is of the authenticator app, for whoever has one.
	Code string `json:"code"`
}

// StaffReset is the body of POST /staff/v1/resets.
type StaffReset struct {
	Email string `json:"email"`
}

// StaffSignIn is the body of POST /staff/v1/session.
type StaffSignIn struct {
	Email    string `json:"email"`
	Password string `json:"password"`
	Code     string `json:"code"` // of the authenticator app, or a backup code
}

// StaffProvider says where somebody signs in who uses the identity provider of her company. Ours.
type StaffProvider struct {
	URL    string `json:"url"`
	Object string `json:"object"` // staff_provider
}

// StaffProviderEnter is what the identity provider sends back with somebody.
type StaffProviderEnter struct {
	Code  string `json:"code" max:"4096"`
	State string `json:"state"`
}

// StaffSession is who has signed in, and what they may do. Ours.
type StaffSession struct {
	ID     string      `json:"id"`
	Member StaffMember `json:"member"`
	// Rights has for each area none, read or change.
	Rights map[string]string `json:"rights"`
	// SeesCodes is false for those who see the last four characters of a code.
	SeesCodes bool `json:"sees_codes"`
	// GoodwillLeft is how much a member whose goodwill has a limit may still give today.
	GoodwillLeft *int64 `json:"goodwill_left,omitempty"`
	// Current: it is the session that asks.
	Current   bool   `json:"current"`
	Network   string `json:"network,omitempty"` // that it began from
	Agent     string `json:"agent,omitempty"`   // the browser's User-Agent
	CreatedAt Time   `json:"created_at"`
	ExpiresAt Time   `json:"expires_at"`
	Object    string `json:"object"` // staff_session
}

// StaffPassword is the body of PUT /staff/v1/password.
type StaffPassword struct {
	Current  string `json:"current"`
	Password string `json:"password"`
}

// StaffLanguage is the body of PUT /staff/v1/language.
type StaffLanguage struct {
	Language string `json:"language" max:"35"`
}

// StaffFactorBegin is the body of POST /staff/v1/second-factor.
type StaffFactorBegin struct {
	Password string `json:"password"`
	// Remove ends the second factor instead.
	Remove bool `json:"remove"`
}

// StaffFactor is what an authenticator app needs.
type StaffFactor struct {
	Secret string `json:"secret"`
	URI    string `json:"uri"`    // for a QR code
	Object string `json:"object"` // staff_second_factor
}

// StaffFactorConfirm is the body of PUT /staff/v1/second-factor: the secret, with a code that
// the app shows for it.
type StaffFactorConfirm struct {
	Secret   string `json:"secret"`
	Code     string `json:"code"`
	Password string `json:"password"`
}

// StaffBackupCodes open once each, for whoever has lost the phone.
type StaffBackupCodes struct {
	Codes  []string `json:"codes"`
	Object string   `json:"object"` // staff_backup_codes
}
