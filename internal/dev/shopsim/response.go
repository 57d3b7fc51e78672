package shopsim

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
)

// Response is a decoded API response.
type Response struct {
	Status int
	Body   []byte
	// Fields holds every value of the body by its path, such as "order.items.0.amount".
	Fields map[string]string

	// outcome is the part of Fields on which two correct servers agree.
	outcome map[string]string
}

// outcomeStrings lists the string fields of an outcome. Other strings are IDs, dates or prose.
var outcomeStrings = []string{"key", "status", "result", "currency", "limit_scope", "limit_measure"}

// incidentalFields may differ between correct servers, with everything that they contain.
var incidentalFields = []string{
	"replayed", // depends on whether an attempt was lost
	"voucher",  // an embedded copy, which a replay renders without reservations
	"publish",  // a count from the views, omitted while they lag
	"debts",    // advisory, and omitted while the views lag
}

func isOutcome(path string, value any) bool {
	names := strings.Split(path, ".")
	for _, name := range names {
		if slices.Contains(incidentalFields, name) {
			return false
		}
	}

	_, isString := value.(string)

	return !isString || slices.Contains(outcomeStrings, names[len(names)-1])
}

// ParseResponse decodes a JSON body, which may be empty.
func ParseResponse(status int, body []byte) (Response, error) {
	r := Response{Status: status, Body: body, Fields: map[string]string{}, outcome: map[string]string{}}
	if len(body) == 0 {
		return r, nil
	}

	decoder := json.NewDecoder(bytes.NewReader(body))
	decoder.UseNumber()

	var root any
	if err := decoder.Decode(&root); err != nil {
		return r, fmt.Errorf("response with status %d: %w", status, err)
	}

	r.flatten("", root)
	if r.Fields["object"] == "order" {
		r.outcome["rollbacks"] = strconv.Itoa(r.countRollbacks())
	}

	return r, nil
}

// countRollbacks reveals the rollbacks on an order, including those that changed no amount.
func (r Response) countRollbacks() int {
	count := 0
	for path := range r.Fields {
		if strings.HasSuffix(path, ".rollback_id") || strings.Contains(path, ".rollback_stacked.") {
			count++
		}
	}

	return count
}

func (r Response) flatten(prefix string, value any) {
	switch value := value.(type) {
	case object:
		for name, field := range value {
			r.flatten(prefix+name+".", field)
		}
	case []any:
		for i, element := range value {
			r.flatten(prefix+strconv.Itoa(i)+".", element)
		}
	case nil:
	default:
		path := strings.TrimSuffix(prefix, ".")
		r.Fields[path] = fmt.Sprint(value)

		if isOutcome(path, value) {
			r.outcome[path] = r.Fields[path]
		}
	}
}

// Succeeded reports whether the request was accepted. A declined validation was not.
func (r Response) Succeeded() bool {
	return r.EffectiveStatus() < http.StatusMultipleChoices && r.Fields["valid"] != "false"
}

// Definite reports whether the response is final, so that a client would not retry.
func (r Response) Definite() bool {
	status := r.EffectiveStatus()

	return status < http.StatusInternalServerError && status != http.StatusTooManyRequests
}

// EffectiveStatus returns the HTTP status or, for a batch, that of its only item.
func (r Response) EffectiveStatus() int {
	if status, err := strconv.Atoi(r.Fields["results.0.status"]); err == nil {
		return status
	}

	return r.Status
}

// Retried returns the response to an operation whose earlier attempt had an unknown outcome. A deletion
// has no idempotency key, so a missing object means that the earlier attempt succeeded. The result has no body.
func (op Operation) Retried(r Response) Response {
	isDeletion := op.Method == http.MethodDelete && (op.editsTerms() || strings.HasPrefix(op.Path, "/v1/vouchers/"))

	switch {
	case !isDeletion || r.Status != http.StatusNotFound:
		return r
	case op.Job != nil:
		return Response{Status: http.StatusAccepted}
	}

	return Response{Status: http.StatusNoContent}
}

// Balance returns the balance of the gift or loyalty card in the response.
func (r Response) Balance() string {
	return cmp.Or(r.Fields["gift.balance"], r.Fields["loyalty_card.balance"])
}

// String returns the status and the error, if any.
func (r Response) String() string {
	return strings.TrimSpace(fmt.Sprint(r.EffectiveStatus(), " ", r.Fields["key"], " ", r.Fields["details"]))
}

// CompareStatus returns an error if the status or error key of r differs from that of want.
func (r Response) CompareStatus(want Response) error {
	if r.EffectiveStatus() != want.EffectiveStatus() || r.Fields["key"] != want.Fields["key"] {
		return fmt.Errorf("status = %s, want %s", r, want)
	}

	return nil
}

// Compare returns an error that lists the amounts, counts, flags and error keys in which r differs
// from want.
func (r Response) Compare(want Response) error {
	if err := r.CompareStatus(want); err != nil {
		return err
	}

	if maps.Equal(r.outcome, want.outcome) {
		return nil
	}

	paths := maps.Clone(r.outcome)
	maps.Copy(paths, want.outcome)

	var differences []string
	for _, path := range slices.Sorted(maps.Keys(paths)) {
		actual, expected := cmp.Or(r.outcome[path], "absent"), cmp.Or(want.outcome[path], "absent")
		if actual != expected {
			differences = append(differences, fmt.Sprintf("%s = %s, want %s", path, actual, expected))
		}
	}

	return fmt.Errorf("outcomes differ:\n\t%s", strings.Join(differences, "\n\t"))
}

// Compare is Response.Compare for an operation that runs once. The summary in an edited profile is
// eventually consistent, so reads of the customer compare it instead.
func (op Operation) Compare(got, want Response) error {
	if op.Kind == kindEditProfile {
		got, want = got.withoutSummary(), want.withoutSummary()
	}

	return got.Compare(want)
}

func (r Response) withoutSummary() Response {
	r.outcome = maps.Clone(r.outcome)
	maps.DeleteFunc(r.outcome, func(path, _ string) bool {
		return strings.HasPrefix(path, "summary.") || strings.HasPrefix(path, "loyalty.")
	})

	return r
}
