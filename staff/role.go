package staff

import "fmt"

// Role is what somebody of the shop does there. The zero value may do nothing.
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
	// Checkout and Shop are roles of keys, not of people.
	Checkout
	Shop
)

var roleNames = [...]string{
	Owner: "owner", Admin: "admin", Marketer: "marketer", Support: "support",
	Finance: "finance", Analyst: "analyst", Till: "till", Auditor: "auditor", Checkout: "checkout", Shop: "shop",
}

// Roles returns the roles of people, in the order of the table.
func Roles() []Role { return []Role{Owner, Admin, Marketer, Support, Finance, Analyst, Till, Auditor} }

// String is the role's name in the API.
func (r Role) String() string {
	if r == 0 || int(r) >= len(roleNames) {
		return "none"
	}
	return roleNames[r]
}

// Named begins a sentence about what somebody may not do. 0 is a key.
func (r Role) Named() string {
	if r == 0 {
		return "A key with these scopes"
	}
	return "The role " + r.String()
}

// ParseRole reads a name.
func ParseRole(name string) (Role, error) {
	for _, r := range Roles() {
		if roleNames[r] == name {
			return r, nil
		}
	}
	return 0, fmt.Errorf("%q is not a role; valid roles: owner, admin, marketer, support, finance, analyst, till and auditor", name)
}

// Area is what a right is about.
type Area uint8

// Areas, in the order of the table.
const (
	// Offers are campaigns with their codes, rules, promotions, rewards and segments.
	Offers Area = iota + 1
	// Codes are the lists of codes, and what is changed of a code.
	Codes
	// HandOut gives a customer a code of a campaign. Who does so sees that code whole.
	HandOut
	// Code is a single code that somebody names.
	Code
	// Try is to ask what a code would do, without using it.
	Try
	Redeem
	// RedeemMany redeems a thousand with one request.
	RedeemMany
	// RollBack takes back a redemption.
	RollBack
	// Redemptions are the lists of what was redeemed and refused, orders and events.
	Redemptions
	Balances
	// Goodwill is money that is put on a gift card. Who may not change balances has a daily limit.
	Goodwill
	Customers
	Liability
	// Exports are files and streams with codes and customers as they are.
	Exports
	// Project is how the project calculates.
	Project
	// Access is about keys and the team.
	Access
	// Audit is the log of who has changed what.
	Audit
	// Nodes are the servers: how they are, and which of them may be stopped.
	Nodes
	// Products are products and their SKUs, and the list of collections. A key with the scope of offers has them, too.
	Products
	// Sold is to say that a sale is made already, and what was taken off it.
	Sold
)

var areaNames = [...]string{
	Offers: "offers", Codes: "codes", HandOut: "hand_out", Code: "code", Try: "try", Redeem: "redeem", RedeemMany: "redeem_many", RollBack: "roll_back", Redemptions: "redemptions",
	Balances: "balances", Goodwill: "goodwill", Customers: "customers", Liability: "liability", Exports: "exports", Project: "project", Access: "access", Audit: "audit", Nodes: "nodes",
	Products: "products", Sold: "sold",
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

// Right is how far somebody may go in an area.
type Right uint8

// Rights. Each contains the one before.
const (
	None Right = iota
	Own        // to read what is about oneself
	Read
	Change
)

// String is the right's name in the API.
func (r Right) String() string { return [...]string{"none", "own", "read", "change"}[r] }

// rights is the table (ST1): a letter for each role, in their order.
var rights = [...]string{
	//             owner admin marketer support finance analyst till auditor checkout shop
	Offers:      "w w w r r r - r - r",
	Codes:       "w w r r r - - - - -",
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
}

// Right returns how far the role may go in an area.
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

// May reports whether the role may read in an area, or change something there.
func (r Role) May(a Area, right Right) bool { return right != None && r.Right(a) >= right }

// SeesCodes reports whether codes are shown whole. Others see the last four characters. Shop
// staff see the code that they have scanned.
func (r Role) SeesCodes() bool { return r == Owner || r == Admin || r == Till }
