package httpapi

import (
	"bytes"
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// queryFields maps GET /client/v1/validate parameters to paths in a validation body.
var queryFields = map[string][]string{
	"amount": {"order", "amount"}, "item": {"order", "items"}, "order": {"order"},
	"customer": {"customer"}, "metadata": {"metadata"}, "tracking_id": {"tracking_id"},
	"session_type": {"session", "type"}, "session_key": {"session", "key"},
	"session_ttl": {"session", "ttl"}, "session_ttl_unit": {"session", "ttl_unit"},
	"gift": {"gift"}, "reward": {"reward"},
}

// queryNumbers lists the fields to convert to numbers.
var queryNumbers = []string{"amount", "quantity", "price", "ttl", "credits", "points", "count"}

// queryDepthMax is the deepest field: order[items][0][metadata][size].
const queryDepthMax = 6

// queryBody builds a validation body from parameters such as item[0][product_id]. The browser SDK
// sends "undefined" or "null" for missing values.
func (x *exchange) queryBody() (code string, body []byte, err error) {
	root := map[string]any{}
	code = string(x.http.QueryArgs().Peek("code"))
	for rawKey, rawValue := range x.http.QueryArgs().All() {
		key, value := string(rawKey), string(rawValue)
		name, rest, _ := strings.Cut(key, "[")
		path := slices.Clone(queryFields[name])
		if path == nil || value == "" || value == "undefined" || value == "null" {
			continue
		}
		if rest != "" {
			path = append(path, strings.Split(strings.TrimSuffix(rest, "]"), "][")...)
		}
		if len(path) > queryDepthMax || !putField(root, path, value) {
			return "", nil, rejectField(wire.KeyInvalidQueryParams, key, key+" conflicts with the other parameters")
		}
	}
	x.code = code
	body, err = json.Marshal(objectsToArrays(root))
	return code, body, err
}

// putField writes a value at its path.
func putField(into map[string]any, path []string, value string) bool {
	for _, name := range path[:len(path)-1] {
		next, ok := into[name].(map[string]any)
		if !ok {
			if into[name] != nil {
				return false
			}
			next = map[string]any{}
			into[name] = next
		}
		into = next
	}
	last := path[len(path)-1]
	if into[last] != nil {
		return false
	}
	into[last] = value
	if slices.Contains(queryNumbers, last) && !slices.Contains(path, "metadata") {
		if n := json.Number(value); json.Valid([]byte(n)) && !bytes.ContainsAny([]byte(n), `"{[tfn`) {
			into[last] = n
		}
	}
	return true
}

// objectsToArrays recursively converts objects with only numeric keys to arrays.
func objectsToArrays(object map[string]any) any {
	var numbers []int
	for name, value := range object {
		if inner, ok := value.(map[string]any); ok {
			object[name] = objectsToArrays(inner)
		}
		if n, err := strconv.Atoi(name); err == nil && n >= 0 {
			numbers = append(numbers, n)
		}
	}
	if len(object) == 0 || len(numbers) != len(object) {
		return object
	}
	slices.Sort(numbers)
	list := make([]any, 0, len(numbers))
	for _, n := range numbers {
		if value, ok := object[strconv.Itoa(n)]; ok {
			list = append(list, value)
		}
	}
	return list
}
