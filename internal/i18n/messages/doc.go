// Package messages holds text that several packages share, and the keyed messages that the console
// translates. The messages for shoppers are in engine/internal/checkout/declines.
package messages
