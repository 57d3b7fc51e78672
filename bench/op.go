package bench

import (
	"fmt"
	"time"
)

// Kind is a request type. Latencies are recorded per kind.
type Kind uint8

// The kinds, in the order of a report.
const (
	Redeem Kind = iota
	Validate
	Rollback
	Batch
	Guess // a redemption of a code that does not exist
	ListFirst
	ListDeep
	Qualify
	kinds
)

// The kinds of the shop scenario. They are separate because exported arrays have the length kinds.
const (
	kindPrice = kinds + iota
	kindReserve
	kindReserveForPayment
	kindMarkPaid
	kindRelease
	kindReturn
	allKinds
)

// kindNames are the names in reports and flags.
var kindNames = [allKinds]string{
	"redeem", "validate", "rollback", "batch", "guess", "list-first", "list-deep", "qualify",
	"price", "reserve", "reserve-for-payment", "mark-paid", "release", "return",
}

// String returns the name in reports.
func (k Kind) String() string { return kindNames[k] }

// Changes reports whether k is a write, whose outcome is unknown without a response (P5).
func (k Kind) Changes() bool {
	switch k {
	case Redeem, Rollback, Batch, Guess, kindReserve, kindReserveForPayment, kindMarkPaid, kindRelease, kindReturn:
		return true
	}

	return false
}

// redeems reports whether a success of this kind is one or more redemptions.
func (k Kind) redeems() bool { return k == Redeem || k == Batch }

// Op is one request. Its connection owns it until the response is classified.
type Op struct {
	Kind Kind
	// Code is the code index, or the first of Count consecutive indexes in a batch.
	Code uint64
	// Key numbers the idempotency key; the items of a batch have Key, Key+1, ….
	Key uint64
	// Customer is the customer number; 0 means none.
	Customer uint64
	// Count is the number of redemptions in a batch.
	Count int
	// Credits is the requested gift card amount; 0 for other codes.
	Credits int64
	// ID is the redemption to roll back. The bytes belong to the connection.
	ID []byte
	// Step is the script's position in a multi-request flow.
	Step uint8

	waited time.Duration // for a connection

	quote   int64  // the total of a visit's reservation for payment
	payment []byte // see shopload.Visit; the bytes belong to the connection
}

// Class is the outcome of a request (B2).
type Class uint8

// Request outcomes.
const (
	Succeeded Class = iota
	Refused
	Unknown
	Failed
	// Shed is a temporary rejection without effect (429 or 503). Its latency is recorded
	// separately.
	Shed
	classes
)

var classNames = [classes]string{"succeeded", "refused", "unknown", "failed", "shed"}

// String returns the name in reports.
func (c Class) String() string { return classNames[c] }

// Verdict is a classified response.
type Verdict struct {
	Class Class
	// Name is the error key or failure reason. It may alias the response.
	Name []byte
	// IDs holds XXH64 hashes of acknowledged redemption IDs. With ten million IDs, one run in
	// 370,000 has a collision. Items holds their batch indexes, or 0 outside a batch.
	IDs   []uint64
	Items []int
	// Refusals counts declined batch items. LostItems lists those with unknown outcomes.
	Refusals  int
	LostItems []int
	// ID is the redemption ID for a rollback. It aliases the response.
	ID []byte
	// Amount is the amount debited from a gift card.
	Amount int64

	total  int64 // of the order, in the shop scenario
	refund int64 // of a return
}

func (v *Verdict) reset() {
	*v = Verdict{IDs: v.IDs[:0], Items: v.Items[:0], LostItems: v.LostItems[:0]}
}

func (v *Verdict) markUnknown(k Kind, reason string) {
	v.reset()
	v.Class, v.Name = Failed, []byte(reason)
	if k.Changes() {
		v.Class = Unknown
	}
}

// Reply is a complete response.
type Reply struct {
	// Status is protocol-specific, such as an HTTP status code.
	Status int
	// Body aliases the connection's buffer and is valid until Judge returns.
	Body []byte
	// Close is set if the server will close the connection.
	Close bool
}

// Protocol encodes requests and parses responses. Each lane has its own, so it need not be safe for
// concurrent use.
type Protocol interface {
	// AppendRequest renders op.
	AppendRequest(dst []byte, op *Op) []byte
	// ParseReply parses the first response and returns its length, or 0 if it is incomplete.
	ParseReply(in []byte, r *Reply) (int, error)
	// Judge classifies a response into v, which the caller has reset.
	Judge(op *Op, r *Reply, v *Verdict)
}

// Script generates a lane's requests. It need not be safe for concurrent use.
type Script interface {
	// Next fills op, which is zero except for ID's capacity. It returns false when exhausted.
	Next(op *Op) bool
	// Done receives the outcome. If it returns true, the updated op is sent immediately on the same
	// connection.
	Done(op *Op, v *Verdict) bool
}

// ParseShares parses the mixed scenario's weights. An empty map selects the defaults.
func ParseShares(in map[string]float64) (out [kinds]float64, err error) {
	for name, share := range in { // order: each sets its own element
		found := false
		for k, have := range kindNames[:kinds] {
			if have == name && share >= 0 {
				out[k], found = share, true
			}
		}
		if !found {
			return out, fmt.Errorf("%s=%g: invalid operation or share", name, share)
		}
	}
	return out, nil
}
