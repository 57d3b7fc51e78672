package wire

// StaffMember is a team member. Scrip extension.
type StaffMember struct {
	ID    string `json:"id"`
	Email string `json:"email"`
	Name  string `json:"name"`
	Role  string `json:"role"`
	// Projects lists the IDs of the only projects that the member can open. Absent means all.
	Projects *[]string `json:"projects,omitempty"`
	// State is invited, active or disabled.
	State        string `json:"state"`
	SecondFactor bool   `json:"second_factor"` // an authenticator app
	// Language is the member's last console language, also used for their emails.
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
	// Projects limits the member to these projects, by ID or name. Absent means all.
	Projects *[]string `json:"projects,omitempty"`
}

// StaffMemberUpdate is the body of PUT /staff/v1/members/{staffId}.
type StaffMemberUpdate struct {
	Name     Opt[string] `json:"name,omitzero" null:"keep"`
	Role     Opt[string] `json:"role,omitzero" null:"keep"`
	Disabled Opt[bool]   `json:"disabled,omitzero" null:"keep"`
	// Projects limits the member to these projects, by ID or name. Null lifts the limit.
	Projects Opt[[]string] `json:"projects,omitzero" null:"keep"`
}

// StaffLink is a single-use token for the URL of the set-password page.
type StaffLink struct {
	Token     string      `json:"token"`
	ExpiresAt Time        `json:"expires_at"`
	Member    StaffMember `json:"member"`
	// Mailed reports whether the link is also sent by email.
	Mailed bool   `json:"mailed"`
	Object string `json:"object"` // staff_link
}

// StaffLinkUse is the body of POST /staff/v1/links. Without a password, the request only identifies
// the link's member.
type StaffLinkUse struct {
	Token    string `json:"token"`
	Password string `json:"password"`
	// Email and Name are for the first owner, who has no invitation.
	Email string `json:"email"`
	Name  string `json:"name"`
	// Code is the authenticator code, if enrolled.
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

// StaffProvider holds the single sign-on URL. Scrip extension.
type StaffProvider struct {
	URL    string `json:"url"`
	Object string `json:"object"` // staff_provider
}

// StaffProviderEnter holds the identity provider's callback parameters.
type StaffProviderEnter struct {
	Code  string `json:"code" max:"4096"`
	State string `json:"state"`
}

// StaffSession describes a signed-in member and their permissions. Scrip extension.
type StaffSession struct {
	ID     string      `json:"id"`
	Member StaffMember `json:"member"`
	// Rights maps each area to none, read or change.
	Rights map[string]string `json:"rights"`
	// SeesCodes is false if codes are redacted to their last four characters.
	SeesCodes bool `json:"sees_codes"`
	// GoodwillLeft is today's remaining goodwill allowance, if limited.
	GoodwillLeft *int64 `json:"goodwill_left,omitempty"`
	// Current marks the caller's own session.
	Current   bool   `json:"current"`
	Network   string `json:"network,omitempty"` // at sign-in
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
	// Remove removes the second factor instead.
	Remove bool `json:"remove"`
}

// StaffFactor holds the enrollment secret for an authenticator app.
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

// StaffBackupCodes holds single-use codes that replace a lost authenticator.
type StaffBackupCodes struct {
	Codes  []string `json:"codes"`
	Object string   `json:"object"` // staff_backup_codes
}
