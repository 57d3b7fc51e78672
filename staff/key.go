package staff

import (
	"fmt"
	"strings"
)

// Limits are what a key may do that is narrower than ADMIN, USER and VIEWER are: two bits for each
// area. 0 is a key without limits, which does what its role says in every area.
type Limits uint64

// limited is in all Limits but 0, also in those of a key that may do nothing.
const limited Limits = 1

// KeyLimits returns the limits of a key. A role of the table (checkout, shop) has rights of its own.
// Scopes, as ParseScope reads them, leave a key only what they name.
func KeyLimits(role Role, scopes []string) Limits {
	if role == 0 && len(scopes) == 0 {
		return 0
	}
	l := limited
	for a := Offers; int(a) < len(areaNames); a++ {
		most := Change
		if a == Access {
			most = Read // or it would make itself a key without limits
		}
		if role != 0 {
			most = min(most, role.Right(a))
		}
		if len(scopes) > 0 {
			most = min(most, scoped(scopes, a))
		}
		l |= Limits(most) << (2 * a)
	}
	return l
}

// May reports whether the key may read in an area, or change something there.
func (l Limits) May(a Area, right Right) bool {
	return l == 0 || a != 0 && right != None && Right(l>>(2*a)&3) >= right
}

// scoped is how far scopes go in an area. Who has the lists of codes has each of them, and who has offers their products.
func scoped(scopes []string, in Area) (most Right) {
	for _, scope := range scopes {
		if a, right, err := ParseScope(scope); err == nil && (a == in || a == Codes && in == Code || a == Offers && in == Products) {
			most = max(most, right)
		}
	}
	return most
}

// ParseScope reads a scope: the name of an area, or as "offers:read" only to read there.
func ParseScope(scope string) (Area, Right, error) {
	name, how, narrowed := strings.Cut(scope, ":")
	if narrowed && how != Read.String() {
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
