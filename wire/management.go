package wire

// ManagedProject is a project as clients of Voucherify manage it.
type ManagedProject struct {
	ID                          string   `json:"id"`
	Name                        string   `json:"name"`
	Timezone                    string   `json:"timezone"`
	Currency                    string   `json:"currency"`
	CaseSensitiveCodes          bool     `json:"case_sensitive_codes"`
	ClientTrustedDomains        []string `json:"client_trusted_domains"`
	ClientRedeemEnabled         bool     `json:"client_redeem_enabled"`
	ClientPublishEnabled        bool     `json:"client_publish_enabled"`
	ClientCreateCustomerEnabled bool     `json:"client_create_customer_enabled"`
	ClientLoyaltyEventsEnabled  bool     `json:"client_loyalty_events_enabled"`
	CreatedAt                   Time     `json:"created_at"`
	// Defaults is ours, see Project.
	Defaults string `json:"defaults"`
	// ServerSideKey is its first ADMIN key, and is in the answer that made the project.
	ServerSideKey *KeyPair `json:"server_side_key,omitempty"`
}

// KeyPair is what a program sends with each request.
type KeyPair struct {
	AppID    string `json:"app_id"`
	AppToken string `json:"app_token"`
}

// ManagedProjectPut makes a project, or changes what it has.
type ManagedProjectPut struct {
	Name     string      `json:"name,omitempty" max:"255"`
	Timezone Opt[string] `json:"timezone,omitzero" max:"64"`
	// Currency and CaseSensitiveCodes are fixed when the project is made.
	Currency                    string        `json:"currency,omitempty" check:"currency"`
	CaseSensitiveCodes          Opt[bool]     `json:"case_sensitive_codes,omitzero"`
	ClientTrustedDomains        Opt[[]string] `json:"client_trusted_domains,omitzero" max:"255"`
	ClientRedeemEnabled         Opt[bool]     `json:"client_redeem_enabled,omitzero"`
	ClientPublishEnabled        Opt[bool]     `json:"client_publish_enabled,omitzero"`
	ClientCreateCustomerEnabled Opt[bool]     `json:"client_create_customer_enabled,omitzero"`
	ClientLoyaltyEventsEnabled  Opt[bool]     `json:"client_loyalty_events_enabled,omitzero"`
	// Defaults is ours, see Project. A new project without it has those of the first project.
	Defaults string `json:"defaults,omitempty" enum:"scrip,voucherify"`
}

// ManagedUser is a member of the team as clients of Voucherify manage it.
type ManagedUser struct {
	ID        string `json:"id"`
	Login     string `json:"login"`
	Email     string `json:"email"`
	FirstName string `json:"first_name"`
	LastName  string `json:"last_name"`
	// Projects has the role in each project, by the project's id.
	Projects map[string]string `json:"projects"`
	IsOwner  bool              `json:"is_owner"`
}

// ManagedUserInvite is the body of POST /management/v1/projects/users/invite.
type ManagedUserInvite struct {
	Email     string `json:"email"`
	FirstName string `json:"first_name,omitempty"`
	LastName  string `json:"last_name,omitempty"`
	// Projects has a role for each project. All have to be the same.
	Projects Raw `json:"projects,omitempty"`
}

// ManagedUserPut changes the role of a member.
type ManagedUserPut struct {
	Role string `json:"role"`
}

// ManagedStacking is how the codes of a project combine. There is one for each project.
type ManagedStacking struct {
	ID string `json:"id"`
	StackingRules
	CreatedAt Time `json:"created_at"`
	UpdatedAt Time `json:"updated_at,omitzero"`
}
