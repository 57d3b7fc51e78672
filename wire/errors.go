package wire

import (
	"fmt"
	"strings"
)

// The values of Error.Outcome (P5).
const (
	// NotDone means the operation did not and will not take effect.
	NotDone = "not_done"
	// Unknown means the operation may have taken effect. Retry with the same idempotency key.
	Unknown = "unknown"
)

// Error is the body of every error response, and the error in a failed validation. It implements
// error.
type Error struct {
	// Code is the HTTP status.
	Code int `json:"code"`
	// Key is one of the Key constants; programs branch on it.
	Key string `json:"key"`
	// Message is human-readable and may change between versions.
	Message string `json:"message"`
	// Details describes this occurrence.
	Details string `json:"details,omitempty"`
	// RequestID is the response's X-Request-Id.
	RequestID string `json:"request_id,omitempty"`
	// ResourceID and ResourceType identify the affected resource.
	ResourceID   string `json:"resource_id,omitempty"`
	ResourceType string `json:"resource_type,omitempty"`
	// Outcome is NotDone or Unknown.
	Outcome string `json:"outcome"`
	// Field is the path of the offending field in the request.
	Field string `json:"field,omitempty"`
	// LimitScope, LimitPeriod and LimitMeasure identify the CampaignLimit that was reached. An
	// empty period means lifetime, and an empty measure means uses.
	LimitScope   string `json:"limit_scope,omitempty"`
	LimitPeriod  string `json:"limit_period,omitempty"`
	LimitMeasure string `json:"limit_measure,omitempty"`
	// ValidationRuleID and RuleKey identify the failed validation rule and its condition.
	ValidationRuleID string `json:"validation_rule_id,omitempty"`
	RuleKey          string `json:"rule_key,omitempty"`
	// RetryAfter is the Retry-After header in seconds. 0 selects the server's default.
	RetryAfter int64 `json:"-"`
	// ShopperMessage explains a decline to the shopper. It is set only if the request has
	// Accept-Language.
	ShopperMessage string `json:"shopper_message,omitempty"`
	// Lacks describes the unmet requirements, if known.
	Lacks *Lacks `json:"lacks,omitempty"`
	// KeyedDetails is Details in translatable form. Only some errors have it.
	KeyedDetails *KeyedMessage `json:"keyed_details,omitempty"`
}

// KeyedMessage identifies a message and the values in it. Scrip extension.
type KeyedMessage struct {
	Key    string   `json:"key"`
	Params []string `json:"params,omitempty"`
}

// NewError returns an Error with the key's status, message and outcome. An unknown key becomes
// internal_error, so the outcome is never misreported.
func NewError(key, details string) Error {
	info, ok := Lookup(key)
	if !ok {
		info, _ = Lookup(KeyInternalError)
	}
	return Error{
		Code: info.Status, Key: info.Key, Message: info.Message, Details: details,
		Outcome: info.Family.Outcome(),
	}
}

// Error formats the key, message, details and field.
func (e *Error) Error() string {
	var b strings.Builder
	b.WriteString(e.Key)
	b.WriteString(": ")
	b.WriteString(e.Message)
	if e.Details != "" {
		b.WriteString(" (" + e.Details + ")")
	}
	if e.Field != "" && !strings.HasPrefix(e.Details, e.Field+" ") {
		b.WriteString(" [" + e.Field + "]")
	}
	return b.String()
}

// FieldError describes an invalid request field. The request had no effect, since decoding comes
// first.
type FieldError struct {
	// Field is a path such as "order.items[3].quantity"; "" is the body itself.
	Field string
	// Key is the error key for the response.
	Key string
	// Message completes "<field> …".
	Message string

	// syntax marks malformed JSON. The position is computed later, off the fast path.
	syntax bool
}

// Error returns the field and the message.
func (e *FieldError) Error() string {
	if e.Field == "" {
		return e.Message
	}
	if e.Message == errNotInteger.Error() && isMoneyField(e.Field) {
		return e.Field + " " + e.Message + " in minor units, such as 1250 for 12.50"
	}
	return e.Field + " " + e.Message
}

// isMoneyField reports whether the last segment of a field path names an amount of money.
func isMoneyField(path string) bool {
	name := path[strings.LastIndexByte(path, '.')+1:]
	return strings.Contains(name, "amount") || name == "price" || name == "credits" || strings.HasSuffix(path, "gift.balance")
}

// Wire returns the response body for e.
func (e *FieldError) Wire() Error {
	body := NewError(e.Key, e.Error())
	body.Field = e.Field
	return body
}

// AfterField prefixes a fragment such as "must be a number" with its field, since many clients show
// only the details. Capitalized sentences are unchanged.
func AfterField(field, details string) string {
	if field == "" || details == "" || details[0] < 'a' || details[0] > 'z' || strings.HasPrefix(details, field+" ") {
		return details
	}
	return field + " " + details
}

func fieldErr(key, field, format string, args ...any) *FieldError {
	return &FieldError{Field: field, Key: key, Message: fmt.Sprintf(format, args...)}
}

// PrefixField prepends field to the error's path. Paths are built while unwinding, so valid bodies pay
// nothing.
func PrefixField(field string, err *FieldError) *FieldError {
	switch {
	case err == nil:
		return nil
	case err.Field == "":
		err.Field = field
	case strings.HasPrefix(err.Field, "["):
		err.Field = field + err.Field
	default:
		err.Field = field + "." + err.Field
	}
	return err
}
