// Package render converts catalog objects and journal records to API objects.
//
//   - O3 Responses are rendered from the committed record, so a retry gets the same one.
//
// A pooled Buffer backs the response to a redemption, to avoid allocations.
package render
