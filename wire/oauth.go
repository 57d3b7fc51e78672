package wire

// OAuthToken is the response to POST /v1/oauth/token.
type OAuthToken struct {
	AccessToken string `json:"access_token"`
	TokenType   string `json:"token_type"` // Bearer
	// ExpiresIn is in seconds.
	ExpiresIn int64  `json:"expires_in"`
	ExpiresAt int64  `json:"expires_at"` // Unix seconds
	ClientID  string `json:"client_id"`  // the application id of the key
	Scope     string `json:"scope,omitempty"`
}

// OAuthTokenState is the response to POST /v1/oauth/introspect. For an inactive token, only Active
// is present.
type OAuthTokenState struct {
	Active      bool   `json:"active"`
	AccessToken string `json:"access_token,omitempty"`
	TokenType   string `json:"token_type,omitempty"`
	ExpiresIn   int64  `json:"expires_in,omitempty"`
	ExpiresAt   int64  `json:"expires_at,omitempty"`
	ClientID    string `json:"client_id,omitempty"`
	Scope       string `json:"scope,omitempty"`
}

// OAuthError is a token error in the format of RFC 6749 section 5.2, plus the fields of Error.
type OAuthError struct {
	Reason      string `json:"error"`
	Description string `json:"error_description,omitempty"`
	Error
}

// APIKey is a server-side key or, with role CLIENT, a public key. Secret is returned only on
// creation.
type APIKey struct {
	ID     string `json:"id"`
	AppID  string `json:"app_id"`
	Secret string `json:"app_token,omitempty"`
	Name   string `json:"name,omitempty"`
	Role   string `json:"role"`
	// Scopes and Networks restrict the key if non-empty. The pointers keep the type comparable.
	Scopes    *[]string `json:"scopes,omitempty"`
	Networks  *[]string `json:"networks,omitempty"`
	CreatedAt Time      `json:"created_at"`
	RevokedAt Time      `json:"revoked_at,omitzero"`
	ExpiresAt Time      `json:"expires_at,omitzero"`
	// MakerID is the team member who created the key, if known. It is set in lists. Scrip
	// extension.
	MakerID string `json:"maker_id,omitempty"`
	// LastUsedAt is the last use, truncated to the hour. It is set in lists. Scrip extension.
	LastUsedAt Time   `json:"last_used_at,omitzero"`
	Object     string `json:"object"` // api_key
}

// ListOrNil returns a pointer to list, or nil if it is empty.
func ListOrNil[T any](list []T) *[]T {
	if len(list) == 0 {
		return nil
	}
	return &list
}

// Elements returns *list, or nil if list is nil.
func Elements[T any](list *[]T) []T {
	if list == nil {
		return nil
	}
	return *list
}

// APIKeyCreate is the body of POST /v1/keys.
type APIKeyCreate struct {
	Name string `json:"name,omitempty"`
	Role string `json:"role,omitempty" enum:"ADMIN,USER,VIEWER,CHECKOUT,SHOP,CLIENT,MANAGEMENT,MANAGEMENT_RESTRICTED"`
	// Scopes restricts the key to areas such as "offers" or "offers:read". Absent means all.
	Scopes *[]string `json:"scopes,omitempty" most:"32"`
	// Networks restricts the key to CIDR ranges such as 192.0.2.0/24. Absent means any.
	Networks *[]string `json:"networks,omitempty" most:"32"`
	// ExpiresAt is the expiration time or last valid day. Absent means never.
	ExpiresAt Time `json:"expires_at,omitzero" day:"whole"`
	// Active must be true if set.
	Active Opt[bool] `json:"active,omitzero"`
}
