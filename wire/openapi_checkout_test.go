package wire

import (
	"slices"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
)

func TestCheckoutFieldsAreDescribed(t *testing.T) {
	t.Parallel()
	paths := description(t).Paths
	seen := map[*openapi3.Schema]bool{}

	for _, path := range []string{
		"/v1/validations", "/v1/qualifications", "/v1/prices", "/v1/explain", "/v1/redemptions", "/v1/redemptions/batch",
		"/v1/redemptions/{redemptionId}/returns", "/v1/redemptions/{redemptionId}/rollbacks",
		"/v1/orders", "/v1/orders/{orderId}/changes",
	} {
		op := paths.Value(path).Post
		requireDescriptions(t, path+" request", op.RequestBody.Value.Content["application/json"].Schema, seen)
		requireDescriptions(t, path+" response", op.Responses.Status(200).Value.Content["application/json"].Schema, seen)
	}
}

func requireDescriptions(t *testing.T, at string, ref *openapi3.SchemaRef, seen map[*openapi3.Schema]bool) {
	if ref == nil || seen[ref.Value] {
		return
	}

	schema := ref.Value
	seen[schema] = true

	for _, part := range slices.Concat(schema.AllOf, schema.OneOf, schema.AnyOf, openapi3.SchemaRefs{schema.Items}) {
		requireDescriptions(t, at, part, seen)
	}

	for name, field := range schema.Properties {
		if field.Value.Description == "" {
			t.Errorf("%s.%s has no description", at, name)
		}
		requireDescriptions(t, at+"."+name, field, seen)
	}
}
