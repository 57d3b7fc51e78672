package shopsim

import (
	"cmp"
	"encoding/json"
	"regexp"
	"strings"
)

// IDs maps names in a workload to the IDs that one server assigned.
type IDs map[string]string

// firstCode extends the name of a redemption request to that of its first code's redemption.
const firstCode = ".first"

// orderTotal extends the name of a validation to that of its total, which is a number.
const orderTotal = ".total"

// quoteToken extends the name of a paying validation to that of its token.
const quoteToken = ".quote_token"

// returnedOrder extends the name of a validation or redemption to the order in its response, which is
// an object.
const returnedOrder = ".order"

// appID and appToken extend the name of an API key to those of its credentials.
const appID, appToken = ".app_id", ".app_token"

// linkToken extends the name of a portal link to that of its token.
const linkToken = ".token"

var (
	placeholderPattern = regexp.MustCompile(`@[\w.-]+`)
	quotedValuePattern = regexp.MustCompile(`"(@[\w-]+\.(?:total|order))"`)
)

func placeholder(name string) string { return "@" + name }

// Resolve replaces the placeholders in r. It reports false if one is unbound, because the request
// that would have bound it was declined or removed.
func (ids IDs) Resolve(r Request) (Request, bool) {
	if !strings.Contains(r.Path, "@") && !strings.Contains(r.Body, "@") && r.AppID == "" && r.CustomerToken == "" {
		return r, true
	}

	complete := true
	lookUp := func(placeholder string) string {
		id := ids[placeholder]
		complete = complete && id != ""

		return id
	}

	r.Path = placeholderPattern.ReplaceAllStringFunc(r.Path, lookUp)
	r.Body = quotedValuePattern.ReplaceAllString(r.Body, "$1")
	r.Body = placeholderPattern.ReplaceAllStringFunc(r.Body, lookUp)

	if r.AppID != "" {
		r.AppID, r.AppToken = lookUp(r.AppID), lookUp(r.AppToken)
	}

	if r.CustomerToken != "" {
		r.CustomerToken = lookUp(r.CustomerToken)
	}

	return r, complete
}

// CanSend reports whether op's placeholders are bound, and the earlier parts of its scenario have run.
func (ids IDs) CanSend(op Operation) bool {
	_, isBound := ids.Resolve(op.Request)
	_, hasRun := ids[op.follows]

	return isBound && (op.follows == "" || hasRun)
}

// Bind records the IDs that the response to op assigned, and the part of a scenario that op completes.
func (ids IDs) Bind(op Operation, r Response) {
	if op.completes != "" {
		ids[op.completes] = ""
	}

	if op.Binds == "" || !r.Succeeded() {
		return
	}

	ids.bind(op.Binds, cmp.Or(r.Fields["parent_redemption.id"], r.Fields["id"], r.Fields["async_action_id"]), r.Fields["redemptions.0.id"])
	ids[placeholder(op.Binds+orderTotal)] = r.Fields["order.total_amount"]
	ids[placeholder(op.Binds+quoteToken)] = r.Fields["quote_token"]
	ids[placeholder(op.Binds+linkToken)] = r.Fields["token"]
	ids.bindOrder(op.Binds, r.Body)

	if op.Path == keysPath {
		ids[placeholder(op.Binds+appID)], ids[placeholder(op.Binds+appToken)] = r.Fields["app_id"], r.Fields["app_token"]
	}
}

// bindOrder names the order in a response, if there is one.
func (ids IDs) bindOrder(name string, response []byte) {
	var body struct{ Order json.RawMessage }
	if err := json.Unmarshal(response, &body); err == nil {
		ids[placeholder(name+returnedOrder)] = string(body.Order)
	}
}

// bind names an object or parent redemption, and the first code's redemption. Either may be empty.
func (ids IDs) bind(name, id, first string) {
	ids[placeholder(name)] = cmp.Or(id, first)
	ids[placeholder(name+firstCode)] = first
}
