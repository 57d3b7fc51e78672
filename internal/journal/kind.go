package journal

import "strconv"

// Kind is the type of a command. The values are persisted and must not change.
type Kind uint16

const (
	KindRedeem        Kind = 1
	KindRollback      Kind = 2
	KindCreate        Kind = 3 // one code
	KindImport        Kind = 4 // one chunk of a job's codes
	KindEnable        Kind = 5 // enable or disable a code
	KindUpdate        Kind = 6 // dates, holder, metadata of one code
	KindDelete        Kind = 7 // one code
	KindBalance       Kind = 8 // add to or remove from a gift or loyalty card
	KindFence         Kind = 9 // raise the fence of a campaign or a project
	KindCustomer      Kind = 10
	KindForget        Kind = 11 // erase a customer and their data key
	KindCampaign      Kind = 12 // create or end a campaign
	KindSettings      Kind = 13 // the budget, or the generation of ids
	KindClaim         Kind = 14 // bind a key to a request
	KindArchive       Kind = 15 // archive old records
	KindOrder         Kind = 16 // redeem or reserve the codes of one order, all or none
	KindRelease       Kind = 17 // release a reservation
	KindOrderRollback Kind = 18 // roll back all redemptions of an order
	KindReturn        Kind = 19 // refund returned items
	KindPublish       Kind = 22 // assign codes to a customer
	KindSale          Kind = 20 // store the state of an order
	KindHappening     Kind = 21 // record a custom event
	KindExpire        Kind = 24 // record expired points
	KindPending       Kind = 25 // change pending points
	KindWithdraw      Kind = 26 // withdraw codes before deletion, or reinstate them
	KindReplace       Kind = 27 // replace an order's redemptions
	KindPast          Kind = 28 // import a historical redemption; recorded as KindRedeem
	KindMessage       Kind = 29 // wrap a command from a queue
	KindTransfer      Kind = 30 // move value between cards; recorded as two KindBalance
	KindTryPIN        Kind = 31 // check a card's PIN
	KindTakeOver      Kind = 32 // move reservations between a customer's sessions
	KindRetire        Kind = 33 // move codes from memory to the journal
	KindTrimCreations Kind = 34 // move a page of the creation log likewise; recorded as KindRetire

	KindRetirePublications Kind = 35 // move entries of publications likewise; recorded as KindRetire
	KindPackIssues         Kind = 36 // compress a page of issues; not recorded
)

// String returns the unique, stable name used in logs and events.
func (k Kind) String() string {
	if int(k) < len(kindNames) && kindNames[k] != "" {
		return kindNames[k]
	}
	return "kind_" + strconv.Itoa(int(k))
}

var kindNames = [...]string{
	KindRedeem: "redeem", KindRollback: "rollback", KindCreate: "create", KindImport: "import",
	KindEnable: "enable", KindUpdate: "update", KindDelete: "delete", KindBalance: "balance",
	KindFence: "fence", KindCustomer: "customer", KindForget: "forget", KindCampaign: "campaign",
	KindSettings: "tune", KindClaim: "claim", KindArchive: "seal",
	// "return" and "goods" predate the Go names.
	KindOrder: "order", KindRelease: "release", KindOrderRollback: "return", KindReturn: "goods",
	KindPublish: "publish",
	KindSale:    "sale", KindHappening: "happening", KindExpire: "expire", KindPending: "pending",
	KindWithdraw: "withdraw", KindReplace: "replace", KindPast: "past", KindMessage: "message", KindTransfer: "transfer",
	KindTryPIN: "try_pin", KindTakeOver: "take_over",
	KindRetire: "retire", KindTrimCreations: "trim_creations",
	KindRetirePublications: "retire_publications", KindPackIssues: "pack_issues",
}
