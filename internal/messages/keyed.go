package messages

import (
	"strconv"
	"strings"
)

// Key identifies a message that clients translate without parsing its English. A released key keeps
// its name and the order of its parameters. The console's texts are in web/src/text/messages.ts.
type Key string

// Message keys.
const (
	CardHasDebt            Key = "card_has_debt"
	DiskTooFullToIndex     Key = "disk_too_full_to_index"
	ImportCreatesSetInUse  Key = "import_creates_set_in_use"
	KeyCannotChangeTeam    Key = "key_cannot_change_team"
	ManagementKeyProject   Key = "management_key_project"
	SetNeedsApproval       Key = "set_needs_approval"
	CartDeadline           Key = "cart_deadline"
	OnceNeedsEvaluation    Key = "once_needs_evaluation"
	PromotionsNeedOneLog   Key = "promotions_need_one_log"
	PromotionsOnOlderOrder Key = "promotions_on_older_order"
	UnexpectedTotal        Key = "unexpected_total"
)

// english holds each message, with {1}, {2}, … for its parameters.
var english = map[Key]string{
	CardHasDebt:            "The card has a debt of {1}. To write it off, add that amount to its balance first",
	DiskTooFullToIndex:     "The disk is almost full, so this node cannot index the order: free disk space, or try another node",
	ImportCreatesSetInUse:  "The import would create {1}, which the active campaign {2} refers to. Create it separately, with approval",
	KeyCannotChangeTeam:    "A restricted management key cannot invite team members or change their roles",
	ManagementKeyProject:   "Management keys must belong to the project {1}, and cannot have scopes",
	SetNeedsApproval:       "Approval is required to change {1}, because the active campaign {2} uses it",
	CartDeadline:           "The cart was not priced before the deadline; try again",
	OnceNeedsEvaluation:    "One item discount per unit needs evaluation 3: set it in the project first",
	PromotionsNeedOneLog:   "Automatic promotions need a data directory with one log: take a backup, and restore it into a new directory",
	PromotionsOnOlderOrder: "Automatic promotions are not available for an order with a discount of an older release or evaluation: name the promotions instead",
	UnexpectedTotal:        "The order's total is now {1}, not {2}. Nothing was redeemed: validate the cart again",
}

// English returns the message with its parameters filled in.
func (k Key) English(params ...string) string {
	var pairs []string
	for i, param := range params {
		pairs = append(pairs, "{"+strconv.Itoa(i+1)+"}", param)
	}

	return strings.NewReplacer(pairs...).Replace(english[k])
}
