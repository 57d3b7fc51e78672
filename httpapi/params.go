package httpapi

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

// codeParam returns the {code} of the path. The router matches the path as it was sent, so
// %2F is a slash within a code and never between segments. The code is decoded here, exactly
// once, and '+' stays a plus.
func (x *exchange) codeParam() (string, error) {
	raw, _ := x.http.UserValue("code").(string)
	code, err := url.PathUnescape(raw)
	if err != nil {
		return "", refuseField(wire.KeyInvalidCode, "code", "The code in the path is not percent-encoded properly")
	}
	x.code = code
	return code, nil
}

// idParam returns the path's {…Id}: an id, a name or a source id.
func (x *exchange) idParam() (string, error) { return x.pathParam(x.route.idName) }

// pathParam returns a parameter of the path that is no code.
func (x *exchange) pathParam(name string) (string, error) {
	raw, _ := x.http.UserValue(name).(string)
	id, err := url.PathUnescape(raw)
	if err != nil {
		return "", refuse(wire.KeyNotFound, "The id in the path is not percent-encoded properly")
	}
	if len(id) > wire.TextBytesMax {
		return "", refuse(wire.KeyNotFound, "The ID is too long")
	}
	return id, nil // a copy: the router makes one of what it matched (H1)
}

// query reads the parameters of a query string. The first mistake stays in err, and every
// parameter that is read after it is empty. fasthttp has decoded the names, so
// created_at%5Bafter%5D arrives as created_at[after].
type query struct {
	args *fasthttp.Args
	zone func() *time.Location // of the project: its days are those that a date names
	err  error
	read []string // the parameters that the handler has asked for
	// unread: there are filters, and err says that nothing here can be filtered. page, which
	// reads them, takes it back.
	unread bool
}

// query checks what holds for every query string. An unknown parameter is ignored like an
// unknown field. It is refused if it is a filter that is not supported, or nearly the name of
// one that is: a list that ignores a filter shows what the client wanted to leave out.
func (x *exchange) query() *query {
	q := &query{args: x.http.QueryArgs(), zone: func() *time.Location { return x.server.engine.Zone(x.call) }}
	x.asked = q
	repeats := min(len(q.args.PeekMulti("fix")), wire.FixesMax) + min(len(q.args.PeekMulti("map")), mapParamsMax)
	if q.args.Len()-repeats > queryParamsMax {
		q.fail(wire.KeyQueryTooLarge, "", fmt.Sprintf("A query can have at most %d parameters", queryParamsMax))
		return q
	}
	for key, value := range q.args.All() {
		name := string(key)
		switch {
		case len(value) > queryValueBytesMax:
			q.fail(wire.KeyQueryTooLarge, "", fmt.Sprintf("A parameter can have at most %d bytes", queryValueBytesMax))
		case !utf8.Valid(key) || !utf8.Valid(value):
			q.fail(wire.KeyInvalidQueryParams, "", "The query is not UTF-8")
		case isFilter(name):
			if q.err == nil {
				q.err, q.unread = refuseField(wire.KeyNotSupported, "filters", "This endpoint does not support filters"), true
			}
		case nearFilter(name) != "":
			q.fail(wire.KeyInvalidQueryParams, name, name+" is not known; did you mean "+strconv.Quote(nearFilter(name))+"?")
		case !isRepeatable(name) && len(q.args.PeekMulti(name)) > 1:
			q.fail(wire.KeyInvalidQueryParams, name, name+" is given twice")
		}
	}
	return q
}

// mapParamsMax is the number of mapping entries that do not count toward queryParamsMax.
const mapParamsMax = 200

// isRepeatable reports whether a parameter may occur several times.
func isRepeatable(name string) bool { return name == "fix" || name == "map" }

// nearFilter returns the parameter that a misspelt name was probably meant for, or "". Without
// it a list would show the objects of all customers, and a redemption that was to be simulated
// would be carried out.
func nearFilter(name string) string {
	filters := [...]string{"customer", "campaign", "campaign_id", "holder_id", "voucher", "code", "category", "status", "result", "order_id",
		"created_at[after]", "created_at[before]", "updated_at[after]", "updated_at[before]", "operation", "dry", "now", "vouchers_count"}
	if slices.Contains(filters[:], name) {
		return ""
	}
	for _, known := range filters {
		if wire.IsNear(name, known) {
			return known
		}
	}
	return ""
}

// unsupported refuses parameters that Voucherify has and this list has not.
func (q *query) unsupported(names ...string) {
	for _, name := range names {
		if q.args.Has(name) {
			q.fail(wire.KeyNotSupported, name, "The parameter "+name+" is not supported")
		}
	}
}

func (q *query) fail(key, field, details string) {
	if q.err == nil || q.unread {
		q.err, q.unread = refuseField(key, field, details), false
	}
}

func (q *query) text(name string) string {
	if q.err != nil && !q.unread {
		return ""
	}
	q.read = append(q.read, name)
	value := string(q.args.Peek(name))
	for _, other := range alsoCalled[name] {
		said := string(q.args.Peek(other))
		if said == "" {
			continue
		}
		if value != "" && value != said {
			q.fail(wire.KeyInvalidQueryParams, other, other+" and "+name+" have conflicting values")
		}
		value = said
		q.read = append(q.read, other)
	}
	return value
}

// texts reads a parameter that may be repeated.
func (q *query) texts(name string) (all []string) {
	q.read = append(q.read, name)
	for _, value := range q.args.PeekMulti(name) {
		all = append(all, string(value))
	}
	return all
}

// alsoCalled are parameters that mean the same where a list has the first.
var alsoCalled = map[string][]string{
	"customer": {"customer_id", "customer_source_id"},
	"campaign": {"campaign_id", "campaign_name"},
	"voucher":  {"voucher_code", "voucher_id"},
	"code":     {"voucher_code"},
	"order_id": {"order_source_id"},
}

// narrowing are parameters by which some list is narrowed, here or at Voucherify.
var narrowing = []string{"customer", "customer_id", "customer_source_id", "campaign", "campaign_id", "campaign_name", "campaign_type",
	"voucher", "voucher_id", "voucher_code", "voucher_type", "code", "holder_id", "category", "category_id", "status", "result", "order_id",
	"order_source_id", "source_id", "email", "name", "city", "segment_id", "product_id", "type", "active", "created_at[after]", "created_at[before]",
	"start_date", "end_date", "from", "to", "rule", "related_object_id", "related_object_type", "is_available", "phone", "amount", "currency", "total_amount", "affordable_only", "key", "operation"}

// ignored refuses a list that has not asked for a parameter which was to narrow it: it would show what
// the client wanted to leave out.
func (q *query) ignored() error {
	if !slices.Contains(q.read, "limit") {
		return nil
	}
	for key, value := range q.args.All() {
		name := string(key)
		if len(value) > 0 && !slices.Contains(q.read, name) && narrows(name) {
			return refuseField(wire.KeyInvalidQueryParams, name, "This list does not support the parameter "+name+"; use filters, or omit it")
		}
	}
	return nil
}

// narrows reports a parameter that was to narrow a list: by its name, or since it is a field with a condition, as
// created_at[gte] or where[status].
func narrows(name string) bool {
	return slices.Contains(narrowing, name) || slices.Contains(narrowing, singular(name)) ||
		strings.ContainsAny(name, ".[") && !strings.HasSuffix(name, "[]") && !isFilter(name)
}

// singular is the name for a single thing: clients ask for several codes with codes, or code[].
func singular(name string) string {
	name = strings.TrimSuffix(name, "[]")
	if many, ok := strings.CutSuffix(name, "ies"); ok {
		return many + "y"
	}
	return strings.TrimSuffix(name, "s")
}

// number reads a whole number from low to high; without the parameter it is
// fallback.
func (q *query) number(name string, low, high, fallback int64) int64 {
	given := q.text(name)
	if given == "" {
		return fallback
	}
	n, err := strconv.ParseInt(given, 10, 64)
	if err != nil || n < low || n > high {
		q.fail(wire.KeyInvalidQueryParams, name, fmt.Sprintf("%s must be a whole number from %d to %d", name, low, high))
		return fallback
	}
	return n
}

// oneOf reads one of the values, and names the nearest when it is none.
func (q *query) oneOf(name string, values ...string) string {
	given := q.text(name)
	if given == "" || slices.Contains(values, given) {
		return given
	}
	hint := "valid values: " + strings.Join(values, ", ")
	if near := wire.Nearest(given, values); near != "" {
		hint = "did you mean " + strconv.Quote(near) + "?"
	}
	q.fail(wire.KeyInvalidQueryParams, name, fmt.Sprintf("%s has the unknown value %q; %s", name, given, hint))
	return ""
}

// order reads a field to sort by, with an optional minus in front.
func (q *query) order(fields []string) string {
	var known []string
	for _, field := range append([]string{"created_at"}, fields...) {
		known = append(known, field, "-"+field)
	}
	return q.oneOf("order", known...)
}

// instant reads a moment, or a day as its beginning.
func (q *query) instant(name string) wire.Time {
	given := q.text(name)
	if given == "" {
		return 0
	}
	// In a query a bare '+' is a space. In an instant it can only have been the sign of an
	// offset.
	t, err := wire.ParseDay(strings.ReplaceAll(given, " ", "+"))
	if err != nil {
		q.fail(wire.KeyInvalidQueryParams, name, name+" must be a date or a timestamp like 2026-01-31T12:00:00Z")
		return 0
	}
	if t.IsDay() {
		return t.In(q.zone(), false)
	}
	return t
}

// created reads the bounds of created_at.
func (q *query) created() (after, before wire.Time) {
	return q.instant("created_at[after]"), q.instant("created_at[before]")
}

// byCursor refuses the number of a page where a list knows none: the first page would come again
// and again.
func (q *query) byCursor() {
	if !q.isFirstPage() {
		q.fail(wire.KeyInvalidQueryParams, "page", "This list does not support page. Set cursor to the next_cursor of the previous response")
	}
}

func (q *query) isFirstPage() bool {
	page := string(q.args.Peek("page"))
	return page == "" || page == "1"
}

// wholeList answers with a list that has one page. Filters it takes where the caller has read them.
func wholeList[T any](x *exchange, q *query, read func() (*wire.List[T], error)) error {
	if q.err != nil {
		return q.err
	}
	list, err := read()
	if err != nil {
		return err
	}
	if !q.isFirstPage() {
		list.Data = []T{}
	}
	return x.json(list)
}

// page reads which part of a list is wanted. fields are those beside created_at by which the
// list can be sorted.
func (q *query) page(fields ...string) engine.Page {
	p := engine.Page{
		Limit:  int(q.number("limit", 1, coupon.ListLimitMax, coupon.ListLimitDefault)),
		Cursor: q.text("cursor"),
		Order:  q.order(fields),
	}
	q.filters(&p)
	if text := q.text("search"); text != "" {
		q.addFilter(&p, map[string]any{"$search": text})
	}
	hasPage := q.args.Has("page")
	if p.Cursor != "" {
		if hasPage {
			q.fail(wire.KeyInvalidQueryParams, "page", "page cannot be combined with cursor")
		}
		return p
	}
	p.Number = int(q.number("page", 1, pageNumberMax, 1))
	return p
}
