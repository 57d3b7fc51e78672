package wire

// ManagedProject is a project in Voucherify's management API.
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
	// Defaults is as in Project. Scrip extension.
	Defaults string `json:"defaults"`
	// ServerSideKey is the first ADMIN key, returned on creation.
	ServerSideKey *KeyPair `json:"server_side_key,omitempty"`
}

// KeyPair holds API credentials.
type KeyPair struct {
	AppID    string `json:"app_id"`
	AppToken string `json:"app_token"`
}

// ManagedProjectPut creates or updates a project.
type ManagedProjectPut struct {
	Name     string      `json:"name,omitempty" max:"255"`
	Timezone Opt[string] `json:"timezone,omitzero" max:"64"`
	// Currency and CaseSensitiveCodes are immutable after creation.
	Currency                    string        `json:"currency,omitempty" check:"currency"`
	CaseSensitiveCodes          Opt[bool]     `json:"case_sensitive_codes,omitzero"`
	ClientTrustedDomains        Opt[[]string] `json:"client_trusted_domains,omitzero" max:"255"`
	ClientRedeemEnabled         Opt[bool]     `json:"client_redeem_enabled,omitzero"`
	ClientPublishEnabled        Opt[bool]     `json:"client_publish_enabled,omitzero"`
	ClientCreateCustomerEnabled Opt[bool]     `json:"client_create_customer_enabled,omitzero"`
	ClientLoyaltyEventsEnabled  Opt[bool]     `json:"client_loyalty_events_enabled,omitzero"`
	// Defaults is as in Project. A new project inherits the first project's by default. Scrip
	// extension.
	Defaults string `json:"defaults,omitempty" enum:"scrip,voucherify,2027-01"`
}

// ManagedUser is a team member in Voucherify's management API.
type ManagedUser struct {
	ID        string `json:"id"`
	Login     string `json:"login"`
	Email     string `json:"email"`
	FirstName string `json:"first_name"`
	LastName  string `json:"last_name"`
	// Projects maps project IDs to roles.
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

// ManagedStacking holds a project's single set of stacking rules.
type ManagedStacking struct {
	ID string `json:"id"`
	StackingRules
	CreatedAt Time `json:"created_at"`
	UpdatedAt Time `json:"updated_at,omitzero"`
}
