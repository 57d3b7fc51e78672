package declinelog

import (
	"bytes"
	"slices"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// Operation is the kind of request declined. The values are persisted; never renumber them.
type Operation uint8

// The operations.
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

// Refusal describes a decline for Note, which does not retain its strings.
type Refusal struct {
	Time      int64 // unix ms; 0 means now
	Operation Operation
	Key       string // error key; counted as "other" if unknown
	Project   uint32 // catalog ordinals; campaign 0 is none or unknown
	Campaign  uint32
	// Code is the requested code. Only its last four characters are stored (F5).
	Code string
	// CodeHash is a keyed hash of the whole code, for lookups; 0 if none.
	CodeHash uint64
	Voucher  coupon.ID // with Seq 0 where no voucher was found
	Customer coupon.ID // zero if anonymous or unknown
	// Order is the order's source ID, and RequestID the trace ID. Both are truncated to the request
	// limits.
	Order     string
	RequestID string
	// Scope is which limit was reached: a wire.Scope value, or empty.
	Scope string
	// Cause optionally refines Key with a wire cause or scope.
	Cause string
	// Rule is the catalog ordinal of the failed validation rule, or 0.
	Rule uint32
	// Branch is the catalog ordinal of the store, or 0.
	Branch uint32
}

// Record is a decline read from the ring.
type Record struct {
	Ticket    uint64 // sequence number, from 1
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
	// Validation distinguishes a failed validation from a declined redemption.
	Validation bool
}

// scopes maps the ring's scope numbers to wire values.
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

// causes maps in-memory numbers to wire values; files store the text. There are few, so they add
// few counters.
var causes = [...]string{"", wire.ScopePerCode, wire.ScopePerCustomerPerCode, wire.ScopePerCustomerPerCampaign,
	wire.ScopePerCampaign, wire.ScopePerIdentifier, wire.ScopeSessionsPerCustomer, wire.ScopePerBranch,
	wire.CauseLeastAmount, wire.CauseLeastQuantity, wire.CauseTooMuch, wire.CauseGoodsMissing, wire.CauseGoodsExcluded, wire.CauseRule, wire.CauseFirstOrder,
	wire.CauseOtherHolder, wire.CauseCodeOff, wire.CauseCodeNotBegun, wire.CauseCodeEnded, wire.CausePaused}

// causeNumber returns 0 for an empty or unknown cause.
func causeNumber(cause string) uint8 { return uint8(max(0, slices.Index(causes[:], cause))) }

// causeSeparator separates key and cause in files.
const causeSeparator = "/"

func splitKey(text []byte) (key []byte, cause uint8) {
	key, after, _ := bytes.Cut(text, []byte(causeSeparator))
	return key, causeNumber(string(after))
}

// tailChars is enough to recognize a code but not to redeem it.
const tailChars = 4

// TailOf returns a code's last four characters, or "" if it has fewer than eight.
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

// other replaces unknown error keys.
const other = "other"

// names interns error keys and is immutable after Open. Files store the text, because the set of
// keys varies by version.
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

// namesMax is far above any version's key count. Excess keys count as "other".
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

// number returns 0, meaning "other", for an unknown key.
func (n *names) number(text string) uint16 { return n.numbers[text] }
