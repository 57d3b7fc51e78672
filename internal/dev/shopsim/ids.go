package shopsim

import (
	"cmp"
	"regexp"
)

// IDs maps names in a workload to the IDs that one server assigned.
type IDs map[string]string

// firstCode extends the name of a redemption request to that of its first code's redemption.
const firstCode = ".first"

// orderTotal extends the name of a validation to that of its total, which is a number.
const orderTotal = ".total"

var (
	placeholderPattern = regexp.MustCompile(`@[\w.-]+`)
	quotedTotalPattern = regexp.MustCompile(`"(@[\w-]+\.total)"`)
)

func placeholder(name string) string { return "@" + name }

// Resolve replaces the placeholders in r. It reports false if one is unbound, because the request
// that would have bound it was declined or removed.
func (ids IDs) Resolve(r Request) (Request, bool) {
	complete := true
	lookUp := func(placeholder string) string {
		id := ids[placeholder]
		complete = complete && id != ""

		return id
	}

	r.Path = placeholderPattern.ReplaceAllStringFunc(r.Path, lookUp)
	r.Body = quotedTotalPattern.ReplaceAllString(r.Body, "$1")
	r.Body = placeholderPattern.ReplaceAllStringFunc(r.Body, lookUp)

	return r, complete
}

// Bind records the IDs that the response to op assigned.
func (ids IDs) Bind(op Operation, r Response) {
	if op.Binds == "" || !r.Succeeded() {
		return
	}

	ids.bind(op.Binds, cmp.Or(r.Fields["parent_redemption.id"], r.Fields["id"]), r.Fields["redemptions.0.id"])
	ids[placeholder(op.Binds+orderTotal)] = r.Fields["order.total_amount"]
}

// bind names an object or parent redemption, and the first code's redemption. Either may be empty.
func (ids IDs) bind(name, id, first string) {
	ids[placeholder(name)] = cmp.Or(id, first)
	ids[placeholder(name+firstCode)] = first
}
