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

	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// codeParam returns the {code} path parameter. The router matches raw paths, so %2F is never a
// separator. The code is unescaped exactly once, preserving '+'.
func (x *exchange) codeParam() (string, error) {
	raw, _ := x.http.UserValue("code").(string)
	code, err := url.PathUnescape(raw)
	if err != nil {
		return "", rejectField(wire.KeyInvalidCode, "code", "The code in the path is not percent-encoded properly")
	}
	x.code = code
	return code, nil
}

// idParam returns the path's {…Id}: an id, a name or a source id.
func (x *exchange) idParam() (string, error) { return x.pathParam(x.route.idName) }

func (x *exchange) pathParam(name string) (string, error) {
	raw := x.fastID
	if x.fast == nil {
		raw, _ = x.http.UserValue(name).(string)
	}
	id, err := url.PathUnescape(raw)
	if err != nil {
		return "", reject(wire.KeyNotFound, "The id in the path is not percent-encoded properly")
	}
	if len(id) > wire.TextBytesMax {
		return "", reject(wire.KeyNotFound, "The ID is too long")
	}
	return id, nil // the router already copied it (H1)
}

// query parses query parameters, whose names fasthttp has unescaped. The first error is sticky, and
// later reads return zero values.
type query struct {
	args *fasthttp.Args
	zone func() *time.Location // project time zone, for bare dates
	err  error
	read []string // parameters the handler has read
	// unread means err is a provisional rejection of filters, cleared if the handler reads them.
	unread bool
}

// query validates the query string. Unknown parameters are ignored, except unsupported or
// misspelled filters, which would silently widen a list.
func (x *exchange) query() *query {
	q := &query{args: x.http.QueryArgs(), zone: func() *time.Location { return x.server.engine.Domain.ProjectZone(&x.call) }}
	x.parsedQuery = q
	repeats := min(len(q.args.PeekMulti("fix")), wire.FixesMax) + min(len(q.args.PeekMulti("map")), mapParamsMax)
	if q.args.Len()-repeats > queryParamsMax {
		q.fail(wire.KeyQueryTooLarge, "", fmt.Sprintf("A query can have at most %d parameters", queryParamsMax))
		return q
	}
	for key, value := range q.args.All() {
		name := string(key)
		switch {
		case x.route.idList != "" && name == x.route.idList && len(q.args.PeekMulti(name)) == 1: // the engine limits the count
		case len(value) > queryValueBytesMax:
			q.fail(wire.KeyQueryTooLarge, "", fmt.Sprintf("A parameter can have at most %d bytes", queryValueBytesMax))
		case !utf8.Valid(key) || !utf8.Valid(value):
			q.fail(wire.KeyInvalidQueryParams, "", "The query is not UTF-8")
		case isFilter(name):
			if q.err == nil {
				q.err, q.unread = rejectField(wire.KeyNotSupported, "filters", "This endpoint does not support filters"), true
			}
		case nearFilter(name) != "":
			q.fail(wire.KeyInvalidQueryParams, name, name+" is not known; did you mean "+strconv.Quote(nearFilter(name))+"?")
		case !slices.Contains(x.route.repeatable, name) && len(q.args.PeekMulti(name)) > 1:
			q.fail(wire.KeyInvalidQueryParams, name, name+" is given twice")
		}
	}
	return q
}

// mapParamsMax is the number of mapping entries that do not count toward queryParamsMax.
const mapParamsMax = 200

// nearFilter returns the parameter that name probably misspells, or "". Ignoring a typo could list
// every customer's data or turn a dry run into a redemption.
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

// unsupported rejects Voucherify parameters that this endpoint lacks.
func (q *query) unsupported(names ...string) {
	for _, name := range names {
		if q.args.Has(name) {
			q.fail(wire.KeyNotSupported, name, "The parameter "+name+" is not supported")
		}
	}
}

func (q *query) fail(key, field, details string) {
	if q.err == nil || q.unread {
		q.err, q.unread = rejectField(key, field, details), false
	}
}

func (q *query) text(name string) string {
	if q.err != nil && !q.unread {
		return ""
	}
	q.read = append(q.read, name)
	value := string(q.args.Peek(name))
	for _, other := range paramAliases[name] {
		input := string(q.args.Peek(other))
		if input == "" {
			continue
		}
		if value != "" && value != input {
			q.fail(wire.KeyInvalidQueryParams, other, other+" and "+name+" have conflicting values")
		}
		value = input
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

var paramAliases = map[string][]string{
	"customer": {"customer_id", "customer_source_id"},
	"campaign": {"campaign_id", "campaign_name"},
	"voucher":  {"voucher_code", "voucher_id"},
	"code":     {"voucher_code"},
	"order_id": {"order_source_id"},
}

// filterParams lists parameters that filter some list, in Scrip or Voucherify.
var filterParams = []string{"customer", "customer_id", "customer_source_id", "campaign", "campaign_id", "campaign_name", "campaign_type",
	"voucher", "voucher_id", "voucher_code", "voucher_type", "code", "holder_id", "category", "category_id", "status", "result", "order_id",
	"order_source_id", "source_id", "email", "name", "city", "segment_id", "product_id", "type", "active", "created_at[after]", "created_at[before]",
	"start_date", "end_date", "from", "to", "rule", "related_object_id", "related_object_type", "is_available", "phone", "amount", "currency", "total_amount", "affordable_only", "key", "operation"}

// checkUnusedFilters fails if a list handler did not read a filter parameter that the client sent.
func (q *query) checkUnusedFilters() error {
	if !slices.Contains(q.read, "limit") {
		return nil
	}
	for key, value := range q.args.All() {
		name := string(key)
		if len(value) > 0 && !slices.Contains(q.read, name) && looksLikeFilter(name) {
			return rejectField(wire.KeyInvalidQueryParams, name, "This list does not support the parameter "+name+"; use filters, or omit it")
		}
	}
	return nil
}

// looksLikeFilter reports whether name looks like a filter, including forms such as created_at[gte] and
// where[status].
func looksLikeFilter(name string) bool {
	return slices.Contains(filterParams, name) || slices.Contains(filterParams, singular(name)) ||
		strings.ContainsAny(name, ".[") && !strings.HasSuffix(name, "[]") && !isFilter(name)
}

// singular maps names such as codes and code[] to code.
func singular(name string) string {
	name = strings.TrimSuffix(name, "[]")
	if many, ok := strings.CutSuffix(name, "ies"); ok {
		return many + "y"
	}
	return strings.TrimSuffix(name, "s")
}

// number parses an integer in [low, high], defaulting to fallback.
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

// oneOf parses an enum, suggesting the nearest value on error.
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

// instant parses a timestamp, or a date as the start of that day.
func (q *query) instant(name string) wire.Time {
	given := q.text(name)
	if given == "" {
		return 0
	}
	// An unescaped '+' in the UTC offset decodes as a space.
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

// byCursor rejects page numbers on cursor-only lists, which would repeat the first page forever.
func (q *query) byCursor() {
	if !q.isFirstPage() {
		q.fail(wire.KeyInvalidQueryParams, "page", "This list does not support page. Set cursor to the next_cursor of the previous response")
	}
}

func (q *query) isFirstPage() bool {
	page := string(q.args.Peek("page"))
	return page == "" || page == "1"
}

// wholeList writes an unpaginated list. Filters are accepted only if the caller has read them.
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

// page parses pagination and filters. fields lists the sort keys besides created_at.
func (q *query) page(fields ...string) queries.Page {
	p := queries.Page{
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
