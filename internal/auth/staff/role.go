package staff

import "fmt"

// Role is a named set of permissions. The zero value has none.
type Role uint8

// Roles.
const (
	Owner Role = iota + 1
	Admin
	Marketer
	Support
	Finance
	Analyst
	Till
	Auditor
	// Checkout and Shop are for API keys only.
	Checkout
	Shop
)

var roleNames = [...]string{
	Owner: "owner", Admin: "admin", Marketer: "marketer", Support: "support",
	Finance: "finance", Analyst: "analyst", Till: "till", Auditor: "auditor", Checkout: "checkout", Shop: "shop",
}

// Roles returns the team member roles in table order.
func Roles() []Role { return []Role{Owner, Admin, Marketer, Support, Finance, Analyst, Till, Auditor} }

// String is the role's name in the API.
func (r Role) String() string {
	if r == 0 || int(r) >= len(roleNames) {
		return "none"
	}
	return roleNames[r]
}

// Named returns the subject of a permission error message. Role 0 denotes a scoped key.
func (r Role) Named() string {
	if r == 0 {
		return "A key with these scopes"
	}
	return "The role " + r.String()
}

// ParseRole parses the name of a team member role.
func ParseRole(name string) (Role, error) {
	for _, r := range Roles() {
		if roleNames[r] == name {
			return r, nil
		}
	}
	return 0, fmt.Errorf("%q is not a role; valid roles: owner, admin, marketer, support, finance, analyst, till and auditor", name)
}

// Area is a resource or action that permissions apply to.
type Area uint8

// Areas, in the order of the table.
const (
	// Offers are campaigns with their codes, rules, promotions, rewards and segments.
	Offers Area = iota + 1
	// Codes covers listing and updating codes.
	Codes
	// HandOut covers assigning a code to a customer, which reveals the full code.
	HandOut
	// Code covers a single code supplied by the caller.
	Code
	// Try covers validating a code without redeeming it.
	Try
	Redeem
	// RedeemMany covers batch redemption.
	RedeemMany
	// RollBack covers rolling back a redemption.
	RollBack
	// Redemptions covers lists of redemptions, declines, orders and events.
	Redemptions
	Balances
	// Goodwill covers crediting gift cards. Callers who cannot change balances have a daily limit.
	Goodwill
	Customers
	Liability
	// Exports covers files and streams with unredacted codes and customers.
	Exports
	// Project covers project settings.
	Project
	// Access covers API keys and team members.
	Access
	// Audit covers the audit log.
	Audit
	// Nodes covers server status, including which nodes are safe to stop.
	Nodes
	// Products covers products, SKUs and the list of collections. The offers scope implies it.
	Products
	// Sold covers reporting offline sales.
	Sold
	// Cancel covers canceling an order, without the right to write orders otherwise.
	Cancel
	// TopUp covers selling credit for a gift card. Callers who cannot change balances have a daily limit.
	TopUp
)

var areaNames = [...]string{
	Offers: "offers", Codes: "codes", HandOut: "hand_out", Code: "code", Try: "try", Redeem: "redeem", RedeemMany: "redeem_many", RollBack: "roll_back", Redemptions: "redemptions",
	Balances: "balances", Goodwill: "goodwill", Customers: "customers", Liability: "liability", Exports: "exports", Project: "project", Access: "access", Audit: "audit", Nodes: "nodes",
	Products: "products", Sold: "sold", Cancel: "cancel", TopUp: "top_up",
}

// Areas returns all areas, in the order of the table.
func Areas() (all []Area) {
	for a := Offers; int(a) < len(areaNames); a++ {
		all = append(all, a)
	}
	return all
}

// String is the area's name in the API.
func (a Area) String() string { return areaNames[a] }

// Right is an access level within an area.
type Right uint8

// Access levels. Each includes the previous one.
const (
	None Right = iota
	Own        // read one's own records
	Read
	Change
)

// String is the right's name in the API.
func (r Right) String() string { return [...]string{"none", "own", "read", "change"}[r] }

// rights is the permission table (ST1), with one letter per role.
var rights = [...]string{
	//             owner admin marketer support finance analyst till auditor checkout shop
	Offers:      "w w w r r r - r - r",
	Codes:       "w w w r r - - - - -",
	HandOut:     "w w - w - - - - - -",
	Code:        "w w w r r - r - r r",
	Try:         "w w w w - - w - w w",
	Redeem:      "w w - - - - w - w w",
	RedeemMany:  "w w - - - - - - w -",
	RollBack:    "w w - w - - w - w w",
	Redemptions: "w w r r r r - r - w",
	Balances:    "w w - r r - - r - -",
	Goodwill:    "w w - w - - - - - -",
	Customers:   "w w - r - - - - - w",
	Liability:   "r r - - r r - r - -",
	Exports:     "w w - - - - - - - -",
	Project:     "w w r r r r r r r r",
	Access:      "w w - - - - - r - -",
	Audit:       "r r o o r - o r - -",
	Nodes:       "r r - - - - - r - -",
	Products:    "w w w r r r r r - w",
	Sold:        "w w - - - - - - - w",
	Cancel:      "w w - w - - - - - w",
	TopUp:       "w w - - - - w - - -",
}

// Right returns the role's access level in an area.
func (r Role) Right(a Area) Right {
	if r == 0 || int(r) >= len(roleNames) || a == 0 || int(a) >= len(rights) {
		return None
	}
	switch rights[a][2*(r-Owner)] {
	case 'w':
		return Change
	case 'r':
		return Read
	case 'o':
		return Own
	}
	return None
}

// May reports whether the role has the given right in an area.
func (r Role) May(a Area, right Right) bool { return right != None && r.Right(a) >= right }

// SeesCodes reports whether the role sees full codes rather than the last four characters. Cashiers
// see the code they scanned.
func (r Role) SeesCodes() bool { return r == Owner || r == Admin || r == Till }
