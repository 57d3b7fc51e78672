package shopsim

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// Request is an API request. Path and Body may contain placeholders, which IDs resolves.
type Request struct {
	Method string
	Path   string
	Body   string
	Key    string // idempotency key

	// AppID and AppToken replace the client's API key, unless they are empty.
	AppID, AppToken string
	// CustomerToken authenticates a request to the customer portal.
	CustomerToken string
}

// as returns the request for the API key whose creation binds name.
func (r Request) as(name string) Request {
	r.AppID, r.AppToken = placeholder(name+appID), placeholder(name+appToken)

	return r
}

// String formats the request on one line.
func (r Request) String() string {
	text := strings.TrimSpace(r.Method + " " + r.Path + " " + r.Body)
	if r.AppID != "" {
		text += " as=" + r.AppID
	}
	if r.Key == "" {
		return text
	}

	return text + " key=" + r.Key
}

// Operation is a request, and what a driver needs to schedule and judge it.
type Operation struct {
	Request
	Kind Kind

	// Delay is the simulated time that passes before the request.
	Delay time.Duration
	// Features lists the features of the offers, payments and cart involved.
	Features []Feature
	// Binds names the ID in a successful response, for later placeholders.
	Binds string

	// Eventual marks a read that may lag behind acknowledged writes.
	Eventual bool
	// DiscountsOnly marks a validation or redemption that spends no balance.
	DiscountsOnly bool
	// IsPaid marks a redemption after which its order is paid, in one call or two; see AsPaid.
	IsPaid bool
	// IsRetry marks an operation whose first response was lost; see Retried.
	IsRetry bool
	// Completion is set if the operation may finish after its response. It reads the final result.
	Completion *Request
	// Job is set if the operation starts a job. It reads the status, which the driver must await.
	Job *Request
	// Barriers await the background work that a successful operation starts.
	Barriers []Barrier
	// Extras follow the operation within the same step (G4). A driver may omit them (G2).
	Extras []Operation

	order      string // source ID of the order concerned, if any
	retries    Kind   // of the operation that a retry repeats
	ends       string // the campaign or tier that it ends, pauses or deletes
	resumes    string // the campaign that it enables
	isUnbooked bool   // the accountant ignores it

	want      fields // see Verify
	follows   string // the part of a scenario that must have run before it
	completes string // the part that it ends
}

// Barrier awaits a background worker through the API. Workers read the journal in order, so once one has
// credited a card for Trigger, it has read every earlier request. Those that are slow or have failed may
// still be unfinished.
type Barrier struct {
	Trigger Request // needs a new idempotency key for each use
	Card    Request

	IsOfReferrals bool // otherwise the worker is that of earnings
}

// Kind classifies operations for coverage.
type Kind string

// Operations on an order.
const (
	kindValidate     Kind = "validate"
	kindReserve      Kind = "reserve"
	kindRelease      Kind = "release"
	kindRecord       Kind = "record"
	kindRedeem       Kind = "redeem"
	kindRedeemMore   Kind = "redeem more"
	kindBatch        Kind = "batch"
	kindCapture      Kind = "capture"
	kindPay          Kind = "pay"
	kindChange       Kind = "change"
	kindReturn       Kind = "return"
	kindRollBack     Kind = "roll back"
	kindRollBackCode Kind = "roll back code"
	kindCancel       Kind = "cancel"
	kindRetry        Kind = "retry"
	kindResend       Kind = "resend"
)

// Operations on the shop.
const (
	kindSetUp Kind = "set up"
	kindEdit  Kind = "edit campaign"
	kindTopUp Kind = "top up"
	kindErase Kind = "erase"
	kindRead  Kind = "read"
)

// Operations on the catalog.
const (
	kindPrepare        Kind = "prepare offer"
	kindStartOffer     Kind = "start offer"
	kindWithdraw       Kind = "withdraw offer"
	kindEditTier       Kind = "edit tier"
	kindEditRule       Kind = "edit rule"
	kindEditProduct    Kind = "edit product"
	kindEditCollection Kind = "edit collection"
)

// Operations that occur only in interludes.
const (
	kindBulkEdit    Kind = "bulk edit"
	kindPlan        Kind = "apply plan"
	kindEditProfile Kind = "edit profile"
	kindEcho        Kind = "redeem echoed order"
	kindReopen      Kind = "reopen referral"
)

// Operations of scenarios.
const (
	kindProvisional  Kind = "provisional status"
	kindCardHold     Kind = "card hold"
	kindCopiedLines  Kind = "copied lines"
	kindUnusableCard Kind = "unusable card"
	kindSpentCard    Kind = "spent card"
	kindPayout       Kind = "payout"
	kindQuoteToken   Kind = "quote-token"
	kindMailing      Kind = "mailing"
	kindGrocersCart  Kind = "grocer's cart"
	kindCounter      Kind = "counter"
	kindPortalReward Kind = "portal reward"
)

// object is a JSON object under construction.
type object = map[string]any

func get(path string) Request { return Request{Method: http.MethodGet, Path: path} }

func remove(path string) Request { return Request{Method: http.MethodDelete, Path: path} }

func post(path string, body any) Request {
	return Request{Method: http.MethodPost, Path: path, Body: encode(body)}
}

func put(path string, body any) Request {
	return Request{Method: http.MethodPut, Path: path, Body: encode(body)}
}

func encode(body any) string {
	text, err := json.Marshal(body)
	if err != nil {
		panic(fmt.Sprintf("shopsim: generated an invalid body: %v", err))
	}

	return string(text)
}
