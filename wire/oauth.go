package wire

// OAuthToken is the answer of POST /v1/oauth/token.
type OAuthToken struct {
	AccessToken string `json:"access_token"`
	TokenType   string `json:"token_type"` // Bearer
	// ExpiresIn is in seconds.
	ExpiresIn int64  `json:"expires_in"`
	ExpiresAt int64  `json:"expires_at"` // seconds since 1970
	ClientID  string `json:"client_id"`  // the application id of the key
	Scope     string `json:"scope,omitempty"`
}

// OAuthTokenState is the answer of POST /v1/oauth/introspect. Of a token that is not active it says nothing else.
type OAuthTokenState struct {
	Active      bool   `json:"active"`
	AccessToken string `json:"access_token,omitempty"`
	TokenType   string `json:"token_type,omitempty"`
	ExpiresIn   int64  `json:"expires_in,omitempty"`
	ExpiresAt   int64  `json:"expires_at,omitempty"`
	ClientID    string `json:"client_id,omitempty"`
	Scope       string `json:"scope,omitempty"`
}

// OAuthError is the answer to a token request that is refused, in the shape of
// RFC 6749 section 5.2, with this API's fields beside it.
type OAuthError struct {
	Reason      string `json:"error"`
	Description string `json:"error_description,omitempty"`
	Error
}

// APIKey is a server key, or with the role CLIENT a public key. Secret is shown once, by the
// answer that made it.
type APIKey struct {
	ID     string `json:"id"`
	AppID  string `json:"app_id"`
	Secret string `json:"app_token,omitempty"`
	Name   string `json:"name,omitempty"`
	Role   string `json:"role"`
	// Scopes and Networks are those of the key; without any it is not limited by them. They are
	// pointers because programs compare keys, which Go does not do with slices.
	Scopes    *[]string `json:"scopes,omitempty"`
	Networks  *[]string `json:"networks,omitempty"`
	CreatedAt Time      `json:"created_at"`
	RevokedAt Time      `json:"revoked_at,omitzero"`
	ExpiresAt Time      `json:"expires_at,omitzero"`
	// LegacyRights marks, in lists, a key that keeps the wider rights its scopes had in v1.1.0.
	LegacyRights bool `json:"legacy_rights,omitempty"`
	// MakerID is ours: the member of the team who has made the key, where that is known. Lists have it.
	MakerID string `json:"maker_id,omitempty"`
	// LastUsedAt is ours: the beginning of the hour in which the key was used last. Lists have it.
	LastUsedAt Time   `json:"last_used_at,omitzero"`
	Object     string `json:"object"` // api_key
}

// ListOrNil makes a list that is absent when it is empty.
func ListOrNil[T any](list []T) *[]T {
	if len(list) == 0 {
		return nil
	}
	return &list
}

// Elements returns what is in a list that may be absent.
func Elements[T any](list *[]T) []T {
	if list == nil {
		return nil
	}
	return *list
}

// APIKeyCreate is the body of POST /v1/keys.
type APIKeyCreate struct {
	Name string `json:"name,omitempty"`
	Role string `json:"role,omitempty" enum:"ADMIN,USER,VIEWER,CHECKOUT,SHOP,CLIENT,MANAGEMENT"`
	// Scopes are the areas that the key is for, each as "offers" or "offers:read"; absent means all.
	Scopes *[]string `json:"scopes,omitempty" most:"32"`
	// Networks are those that the key opens from, as 192.0.2.0/24; absent means everywhere.
	Networks *[]string `json:"networks,omitempty" most:"32"`
	// ExpiresAt is when the key ends by itself, or its last day; absent means never.
	ExpiresAt Time `json:"expires_at,omitzero" day:"whole"`
	// Active may be true. A key that opens nothing is not made.
	Active Opt[bool] `json:"active,omitzero"`
}
