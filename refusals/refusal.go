package refusals

import (
	"bytes"
	"slices"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Operation is what was refused. The numbers are on disk: never renumber.
type Operation uint8

// The operations. Only redemptions are kept in the ring.
const (
	Redemption Operation = 1
	Validation Operation = 2
)

// String returns the operation's name, as the API gives it.
func (o Operation) String() string {
	switch o {
	case Redemption:
		return wire.OperationRedemption
	case Validation:
		return wire.OperationValidation
	}
	return "other"
}

// Refusal is what Note is told. No string of it is kept.
type Refusal struct {
	Time      int64 // unix ms; 0 means now
	Operation Operation
	Key       string // of the error; one that wire does not know counts as "other"
	Project   uint32 // catalog ordinals; campaign 0 is none or unknown
	Campaign  uint32
	// Code is the text that was asked for. Its last four characters are kept (F5).
	Code string
	// CodeHash is a keyed hash of the whole code, by which it is found; 0 for none.
	CodeHash uint64
	Voucher  coupon.ID // with Seq 0 where no voucher was found
	Customer coupon.ID // zero for nobody, or one who is not known yet
	// Order is the source id of the order, RequestID the trace id. Both are
	// cut to the length that a request may have.
	Order     string
	RequestID string
	// Scope is which limit was reached: a wire.Scope value, or empty.
	Scope string
	// Cause tells refusals of one key apart: one of causes, or empty.
	Cause string
	// Rule is the catalog's ordinal of the validation rule that refused; 0 for none.
	Rule uint32
	// Branch is the catalog's ordinal of the branch in which it was asked for; 0 for none.
	Branch uint32
}

// Record is a refusal as the ring kept it.
type Record struct {
	Ticket    uint64 // counts the refusals of redemptions since Open, from 1
	Time      int64  // unix ms
	Key       string
	Project   uint32
	Campaign  uint32
	CodeTail  string // the last four characters, or empty (F5)
	Voucher   coupon.ID
	Customer  coupon.ID
	Order     string
	RequestID string
	Scope     string
	Cause     string
	Rule      uint32
	Branch    uint32
}

// scopes are wire's, by the number that the ring keeps.
var scopes = [...]string{"", wire.ScopePerCode, wire.ScopePerCustomerPerCode, wire.ScopePerCustomerPerCampaign,
	wire.ScopePerCampaign, wire.ScopePerIdentifier, wire.ScopeSessionsPerCustomer, wire.ScopePerBranch}

func scopeNumber(scope string) uint8 {
	for i, s := range scopes {
		if s == scope {
			return uint8(i)
		}
	}
	return 0
}

// causes are wire's, by their numbers in memory. Files carry the text. They are few, and so are the counters that they add.
var causes = [...]string{"", wire.ScopePerCode, wire.ScopePerCustomerPerCode, wire.ScopePerCustomerPerCampaign,
	wire.ScopePerCampaign, wire.ScopePerIdentifier, wire.ScopeSessionsPerCustomer, wire.ScopePerBranch,
	wire.CauseLeastAmount, wire.CauseLeastQuantity, wire.CauseTooMuch, wire.CauseGoodsMissing, wire.CauseGoodsExcluded, wire.CauseRule, wire.CauseFirstOrder,
	wire.CauseOtherHolder, wire.CauseCodeOff, wire.CauseCodeNotBegun, wire.CauseCodeEnded, wire.CausePaused}

// causeNumber returns 0, which is none, for what is not known.
func causeNumber(cause string) uint8 { return uint8(max(0, slices.Index(causes[:], cause))) }

// causeSign stands in a file between the text of a key and that of its cause.
const causeSign = "/"

// splitKey reads the text of a key in a file.
func splitKey(text []byte) (key []byte, cause uint8) {
	key, after, _ := bytes.Cut(text, []byte(causeSign))
	return key, causeNumber(string(after))
}

// tailChars is what may be shown of a code: enough to recognise one that is
// known, too little to redeem it.
const tailChars = 4

// TailOf returns the last characters of a code that has twice as many.
func TailOf(code string) string {
	if len(code) < 2*tailChars || utf8.RuneCountInString(code) < 2*tailChars {
		return ""
	}
	at := len(code)
	for range tailChars {
		_, n := utf8.DecodeLastRuneInString(code[:at])
		at -= n
	}
	return code[at:]
}

// other is the key of what wire does not know.
const other = "other"

// names number the error keys in memory. Files carry the text, because the
// table of keys grows from version to version. It does not change after Open.
type names struct {
	texts   []string
	numbers map[string]uint16
}

func newNames() *names {
	n := &names{numbers: map[string]uint16{}}
	n.add(other)
	for _, k := range wire.Keys() {
		n.add(k.Key)
	}
	return n
}

// namesMax is far above any version's table of keys; what a file has beyond it
// counts as other.
const namesMax = 4096

func (n *names) add(text string) uint16 {
	if i, ok := n.numbers[text]; ok {
		return i
	}
	if len(n.texts) == namesMax {
		return 0
	}
	i := uint16(len(n.texts))
	n.texts = append(n.texts, text)
	n.numbers[text] = i
	return i
}

// number returns 0, which is other, for what is not known.
func (n *names) number(text string) uint16 { return n.numbers[text] }
