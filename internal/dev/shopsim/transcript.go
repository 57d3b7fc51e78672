package shopsim

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"strings"
)

var (
	// unstableField matches a random ID or token, and the time that the views have reached.
	unstableField = regexp.MustCompile(`"(request_id|as_of|quote_token)":"[^"]*"`)
	actualField   = regexp.MustCompile(`,"(actual|missing)":\d+`)
)

// Transcript is a Server that records its exchanges, to compare two versions of Scrip. It adds requests
// for which the accountant has no invariant.
type Transcript struct {
	Server

	text  bytes.Buffer
	sales []object // the bodies of reported sales
	err   error
}

// Text returns a line for each request and response so far.
func (t *Transcript) Text() ([]byte, error) { return t.text.Bytes(), t.err }

// Send records an exchange. The cart of a checkout is first explained and qualified.
func (t *Transcript) Send(r Request) (status int, body []byte) {
	if r.Path != "/v1/validations" && r.Path != "/v1/redemptions" {
		return t.record(r)
	}

	var checkout object
	t.err = errors.Join(t.err, json.Unmarshal([]byte(r.Body), &checkout))
	delete(checkout, "session")

	if _, isReport := checkout["sold"]; isReport {
		t.sales = append(t.sales, checkout)
	} else {
		t.record(post("/v1/explain", checkout))
		t.qualify(checkout)
	}

	return t.record(r)
}

func (t *Transcript) qualify(checkout object) {
	for _, scenario := range []string{"ALL", "PRODUCTS"} {
		body := object{"scenario": scenario, "customer": checkout["customer"], "order": checkout["order"], "options": object{"limit": 50}}
		t.record(post("/v1/qualifications", body))
	}
}

func (t *Transcript) record(r Request) (status int, body []byte) {
	status, body = t.Server.Send(r)

	stable := bytes.TrimSpace(body)
	if bytes.Contains(body, []byte(`"request_id"`)) || bytes.Contains(body, []byte(`"as_of"`)) { // faster than the pattern
		stable = unstableField.ReplaceAll(stable, []byte(`"$1":""`))
	}

	if r.Path == "/v1/explain" {
		stable = t.withoutSkippedCounts(stable)
	}

	sent := r.Body
	if strings.Contains(sent, `"quote_token"`) {
		sent = unstableField.ReplaceAllString(sent, `"$1":""`)
	}

	fmt.Fprintf(&t.text, "%s %s %s\n\t%d %s\n", r.Method, r.Path, sent, status, stable)

	return status, body
}

// withoutSkippedCounts removes the actual values from the terms of skipped codes, which v1.5.0 reads from
// the pooled memory of an earlier request.
func (t *Transcript) withoutSkippedCounts(body []byte) []byte {
	var explanation struct{ Redeemables []json.RawMessage }
	t.err = errors.Join(t.err, json.Unmarshal(body, &explanation))

	for _, code := range explanation.Redeemables {
		if isSkipped := !bytes.Contains(code, []byte(`"checks":`)); isSkipped {
			body = bytes.Replace(body, code, actualField.ReplaceAll(code, nil), 1)
		}
	}

	return body
}

// Await records only the last poll, because their number varies.
func (t *Transcript) Await(done func() bool) {
	start := t.text.Len()

	t.Server.Await(func() bool {
		t.text.Truncate(start)

		return done()
	})
}

// ReportChanges repeats each reported sale on a new order, and then reports an added fee and the removal
// of one code after another. The accountant must have closed its books.
func (t *Transcript) ReportChanges() {
	for i, sale := range t.sales {
		order := sale["order"].(object)
		redeemables, _ := sale["redeemables"].([]any) // a report may have none

		id := fmt.Sprint("edited-", i)
		order["source_id"] = id
		t.record(post("/v1/redemptions", sale))

		order["amount"] = 1_000_000

		for ; len(redeemables) > 0; redeemables = redeemables[1:] {
			t.record(post("/v1/orders/"+id+"/changes", object{"sold": true, "redeemables": redeemables, "order": order}))
			t.record(get("/v1/orders/" + id))
		}
	}
}
