package auth

// Credentials are an app id and its token.
type Credentials struct{ AppID, AppToken string }

// TokenCharsMin is the minimum length of a user-supplied token. Authentication attempts are not
// limited, so it must be unguessable.
const TokenCharsMin = 32
