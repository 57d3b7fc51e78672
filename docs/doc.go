// Package docs embeds the OpenAPI description, so that the server serves the same file that the
// manual links to and the contract tests check.
package docs

import _ "embed"

//go:embed openapi.yaml
var openAPI string

// OpenAPI returns the OpenAPI 3.1 description of the HTTP API, in YAML.
func OpenAPI() string { return openAPI }
