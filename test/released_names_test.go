//go:build e2e

package test

import (
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
)

// removedNames are names of the promised manual that no longer exist. The changelog has an upgrade step
// for each one. A route stands for its fields too.
var removedNames = []string{
	"cli.md: scrip bench --shards",
	"cli.md: scrip restore --keep-logs",
	"configuration.md: --shards",
	"configuration.md: SCRIP_SHARDS",
	"GET /staff/v1/audit view", // ignored
	"GET /v1/promotion-plans/price-lists/preview",
	"GET /v1/keys 200 .data.legacy_rights",
	"POST /v1/keys 200 .legacy_rights",
	"POST /v1/keys/{keyId}/rotate 200 .legacy_rights",
}

// TestReleasedNames checks that today's references still have the names of the promised ones. Other tests
// keep those references in step with the code.
func TestReleasedNames(t *testing.T) {
	t.Parallel()

	released, current := documentedNames(t, releasedManual(t)), documentedNames(t, currentManual)

	for _, sample := range []string{
		"cli.md: scrip restore --from",
		"configuration.md: SCRIP_OPS_TOKEN",
		"metrics.md: scrip_engine_disk_free_bytes",
		"DELETE /v1/vouchers/{code} force",
		"POST /v1/redemptions request .order.items.price",
		"POST /v1/redemptions 200 .order.total_amount",
	} {
		if !released[sample] {
			t.Errorf("%q was not found in the released manual", sample)
		}
	}

	for _, name := range slices.Sorted(maps.Keys(released)) {
		covers := func(removed string) bool { return name == removed || strings.HasPrefix(name, removed+" ") }

		if isRemoved := slices.ContainsFunc(removedNames, covers); current[name] == isRemoved {
			t.Errorf("%q: documented = %v, in removedNames = %v", name, current[name], isRemoved)
		}
	}
}

type nameSet map[string]bool

func documentedNames(t *testing.T, manual string) nameSet {
	names := nameSet{}

	for _, page := range []string{"cli.md", "configuration.md", "metrics.md"} {
		names.addPage(page, readText(t, filepath.Join(manual, "docs/reference", page)))
	}

	for _, route := range loadContractOf(t, manual).routes {
		names.addOperation(route.method+" "+route.path, route.op)
	}

	return names
}

var (
	referenceName = regexp.MustCompile(`--[a-z][a-z0-9-]*|\bSCRIP_[A-Z0-9_]+|\bscrip_[a-z0-9_]+`)
	firstTwoCells = regexp.MustCompile(`^\|[^|]*\|[^|]*\|`)
)

// addPage adds the commands of a reference, and the flags, variables and metrics in its tables.
func (names nameSet) addPage(page, text string) {
	prefix := page + ": "

	for line := range strings.Lines(text) {
		if command, isCommand := strings.CutPrefix(strings.TrimSpace(line), "### scrip "); isCommand {
			prefix = page + ": scrip " + command + " "
			names[strings.TrimSpace(prefix)] = true
		}

		for _, name := range referenceName.FindAllString(firstTwoCells.FindString(line), -1) {
			names[prefix+name] = true
		}
	}
}

func (names nameSet) addOperation(route string, op *openapi3.Operation) {
	names[route] = true

	for _, parameter := range op.Parameters {
		names[route+" "+parameter.Value.Name] = true
	}

	if body := jsonBodyOf(op); body != nil {
		names.addFields(route+" request ", body.Schema, 0)
	}

	for status, response := range op.Responses.Map() {
		if body := response.Value.Content["application/json"]; body != nil && strings.HasPrefix(status, "2") {
			names.addFields(route+" "+status+" ", body.Schema, 0)
		}
	}
}

// fieldDepthMax ends the walk through recursive schemas.
const fieldDepthMax = 4

func (names nameSet) addFields(path string, ref *openapi3.SchemaRef, depth int) {
	if ref == nil || depth == fieldDepthMax {
		return
	}

	schema := ref.Value

	for name, field := range schema.Properties {
		names[path+"."+name] = true
		names.addFields(path+"."+name, field, depth+1)
	}

	for _, part := range slices.Concat(schema.AllOf, schema.AnyOf, schema.OneOf, openapi3.SchemaRefs{schema.Items}) {
		names.addFields(path, part, depth)
	}
}
