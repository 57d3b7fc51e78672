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
	CardHasDebt             Key = "card_has_debt"
	CampaignSellsCards      Key = "campaign_sells_cards"
	DeletionForfeitsBalance Key = "deletion_forfeits_balance"
	DiskTooFullToIndex      Key = "disk_too_full_to_index"
	ImportCreatesSetInUse   Key = "import_creates_set_in_use"
	KeyCannotChangeTeam     Key = "key_cannot_change_team"
	ManagementKeyProject    Key = "management_key_project"
	SetNeedsApproval        Key = "set_needs_approval"
	CartDeadline            Key = "cart_deadline"
	PlanExceedsMemory       Key = "plan_exceeds_memory"
	UnexpectedTotal         Key = "unexpected_total"

	LimitProjects     Key = "limit_projects"
	LimitKeys         Key = "limit_api_keys"
	LimitCampaigns    Key = "limit_campaigns"
	LimitLiveTiers    Key = "limit_promotion_tiers"
	LimitRules        Key = "limit_validation_rules"
	LimitDocuments    Key = "limit_documents"
	LimitBytes        Key = "limit_catalog_bytes"
	LimitProducts     Key = "limit_products"
	LimitProductBytes Key = "limit_product_bytes"
	LimitHistoryBytes Key = "limit_history_bytes"
	LimitDocumentIDs  Key = "limit_document_ids"
	LimitActiveJobs   Key = "limit_active_jobs"
	LimitReceipts     Key = "limit_catalog_idempotency_keys"
)

// english holds each message, with {1}, {2}, … for its parameters.
var english = map[Key]string{
	CardHasDebt:             "The card has a debt of {1}. To write it off, add that amount to its balance first",
	CampaignSellsCards:      "The product {1} sells this campaign's gift cards. End the campaign instead, or delete it with force",
	DeletionForfeitsBalance: "Gift card balances of {1} would be lost. Disable the cards instead, or delete them with force",
	DiskTooFullToIndex:      "The disk is almost full, so this node cannot index the order: free disk space, or try another node",
	ImportCreatesSetInUse:   "The import would create {1}, which the active campaign {2} refers to. Create it separately, with approval",
	KeyCannotChangeTeam:     "A restricted management key cannot invite team members or change their roles",
	ManagementKeyProject:    "Management keys must belong to the project {1}, and cannot have scopes",
	SetNeedsApproval:        "Approval is required to change {1}, because the active campaign {2} uses it",
	CartDeadline:            "The cart was not priced before the deadline; try again",
	PlanExceedsMemory:       "The plan needs about {1} MiB of memory, and {2} MiB are free. Split it, give the server more memory, or lower --memory-budget",
	UnexpectedTotal:         "The order's total is now {1}, not {2}. Nothing was redeemed: validate the cart again",

	LimitProjects:     "A server can have at most {1} projects. Reuse a project, or start another server",
	LimitKeys:         "A server can have at most {1} API keys. Revoke unused and expired keys",
	LimitCampaigns:    "A server can have at most {1} campaigns that have not ended. End, archive or delete some",
	LimitLiveTiers:    "A project can have at most {1} running and scheduled promotion tiers. End, pause or delete some promotions",
	LimitRules:        "A server can have at most {1} validation rules, apart from those of ended campaigns. Delete unused rules",
	LimitDocuments:    "A server can have at most {1} tiers, collections, segments, code rules and similar documents. End or archive campaigns, or delete unused collections and segments",
	LimitBytes:        "Campaigns, rules, collections and segments can take at most {1} MiB. End or archive campaigns, or delete large collections and segments",
	LimitProducts:     "A server can have at most {1} products and SKUs, and this would make {2}. Delete discontinued products, or add fewer",
	LimitProductBytes: "Products and SKUs can take at most {1} MiB, and this would make {2} MiB. Delete discontinued products, or store less metadata",
	LimitHistoryBytes: "Ended campaigns can take at most {1} MiB. Delete old campaigns; their orders can still be returned",
	LimitDocumentIDs:  "The server has used all {1} IDs for products, tiers and similar documents. Export your data, and import it into a new server",
	LimitActiveJobs:   "A server can have at most {1} unfinished jobs. Wait for some to finish, or cancel them",
	LimitReceipts:     "Changes to campaigns, products and settings can use at most {1} idempotency keys a day. Wait, omit the key, or use an import",
}

// English returns the message with its parameters filled in.
func (k Key) English(params ...string) string {
	var pairs []string
	for i, param := range params {
		pairs = append(pairs, "{"+strconv.Itoa(i+1)+"}", param)
	}

	return strings.NewReplacer(pairs...).Replace(english[k])
}
