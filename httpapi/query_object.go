package httpapi

import (
	"bytes"
	"encoding/json"
	"slices"
	"strings"

	"github.com/valyala/fasthttp"

	"github.com/scrip-engine/scrip/wire"
)

// queryObject converts the named parameters to JSON: a[b]=1 becomes {"a":{"b":"1"}}. A value may
// itself be a JSON object.
func queryObject(args *fasthttp.Args, names ...string) ([]byte, error) {
	root := map[string]any{}
	for rawKey, value := range args.All() {
		key := string(rawKey)
		path := strings.Split(strings.ReplaceAll(key, "]", ""), "[")
		if !slices.Contains(names, path[0]) {
			continue
		}
		if len(path) == 1 && bytes.HasPrefix(value, []byte("{")) && json.Valid(value) && root[key] == nil {
			root[key] = json.RawMessage(bytes.Clone(value))
		} else if len(path) > queryDepthMax || !putField(root, path, string(value)) {
			return nil, rejectField(wire.KeyInvalidQueryParams, key, key+" conflicts with the other parameters")
		}
	}
	return json.Marshal(root)
}
