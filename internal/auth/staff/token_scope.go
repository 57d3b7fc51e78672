package staff

import (
	"errors"
	"fmt"
	"slices"
	"strings"
)

// TokenScopes restricts a bearer token to parts of the API, with one bit per scope. 0 means
// unrestricted. Unlike a key's scopes, which name permission areas, these are Voucherify's: each
// is the first path segment below /v1.
type TokenScopes uint64

// wholeAPI is the scope of an unrestricted token.
const wholeAPI = "api"

// tokenScopeNames is append-only, because tokens store the positions.
var tokenScopeNames = []string{
	"assets", "async-actions", "campaigns", "categories", "consents", "customers", "events", "exports",
	"locations", "loyalties", "metadata-schemas", "orders", "product-collections", "products", "promotions",
	"publications", "qualifications", "redemptions", "referrals", "rewards", "segments", "skus",
	"task-results", "templates", "trash-bin", "validation-rules", "validation-rules-assignments",
	"validations", "vouchers",
}

// TokenScope returns the scope with this name, or 0.
func TokenScope(name string) TokenScopes {
	position := slices.Index(tokenScopeNames, name)
	if position < 0 {
		return 0
	}

	return 1 << position
}

// ParseTokenScopes parses a space-separated list. An empty one selects the whole API. Voucherify's
// client-side scopes grant nothing, because /client/v1 accepts only public keys.
func ParseTokenScopes(list string) (TokenScopes, error) {
	names := strings.Fields(list)

	var scopes TokenScopes
	for _, name := range names {
		scope := TokenScope(name)
		if scope == 0 && name != wholeAPI && !strings.HasPrefix(name, "client_") {
			return 0, fmt.Errorf("%q is not a scope of tokens; valid scopes: %s, %s", name, wholeAPI, strings.Join(tokenScopeNames, ", "))
		}
		scopes |= scope
	}

	if len(names) == 0 || slices.Contains(names, wholeAPI) {
		return 0, nil
	}
	if scopes == 0 {
		return 0, errors.New("has only client-side scopes, which need a public key instead of a token")
	}

	return scopes, nil
}

// Covers reports whether a token may call a route that needs all of the given scopes. A route that
// names none needs an unrestricted token.
func (s TokenScopes) Covers(needed TokenScopes) bool {
	return s == 0 || needed != 0 && s&needed == needed
}

// String returns the space-separated names.
func (s TokenScopes) String() string {
	if s == 0 {
		return wholeAPI
	}

	var names []string
	for position, name := range tokenScopeNames {
		if s&(1<<position) != 0 {
			names = append(names, name)
		}
	}

	return strings.Join(names, " ")
}
