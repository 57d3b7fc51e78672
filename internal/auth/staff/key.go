package staff

import (
	"fmt"
	"strings"
)

// Limits restricts an API key beyond its ADMIN, USER or VIEWER role, with two bits per area. 0
// means unrestricted.
type Limits uint64

// limited distinguishes a key with no permissions from an unrestricted one.
const limited Limits = 1

// KeyLimits returns the intersection of a key role's permissions (Checkout, Shop) and its scopes.
// See ParseScope.
func KeyLimits(role Role, scopes []string) Limits {
	if role == 0 && len(scopes) == 0 {
		return 0
	}
	l := limited
	for a := Offers; int(a) < len(areaNames); a++ {
		level := Change
		if a == Access {
			level = Read // otherwise it could create an unrestricted key
		}
		if role != 0 {
			level = min(level, role.Right(a))
		}
		if len(scopes) > 0 {
			level = min(level, scopeRight(scopes, a))
		}
		l |= Limits(level) << (2 * a)
	}
	return l
}

// May reports whether the key has the given right in an area.
func (l Limits) May(a Area, right Right) bool {
	return l == 0 || a != 0 && right != None && Right(l>>(2*a)&3) >= right
}

// scopeRight returns the right that scopes grant in an area. Codes implies Code, and Offers implies
// Products.
func scopeRight(scopes []string, in Area) (level Right) {
	for _, scope := range scopes {
		if a, right, err := ParseScope(scope); err == nil && (a == in || a == Codes && in == Code || a == Offers && in == Products) {
			level = max(level, right)
		}
	}
	return level
}

// ParseScope parses an area name with an optional ":read" suffix.
func ParseScope(scope string) (Area, Right, error) {
	name, suffix, narrowed := strings.Cut(scope, ":")
	if narrowed && suffix != Read.String() {
		return 0, None, fmt.Errorf(`%q is not a scope: only "read" is allowed after the colon`, scope)
	}
	names := make([]string, 0, len(areaNames))
	for _, a := range Areas() {
		if a.String() == name && narrowed {
			return a, Read, nil
		}
		if a.String() == name {
			return a, Change, nil
		}
		names = append(names, a.String())
	}
	return 0, None, fmt.Errorf(`%q is not a scope; valid scopes: %s, each with an optional ":read" suffix`, scope, strings.Join(names, ", "))
}
