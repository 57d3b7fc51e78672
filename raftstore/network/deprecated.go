package network

import "context"

// Knock is the former name of Discover.
//
// Deprecated: Use Discover.
func (t *TCP) Knock(ctx context.Context, address string, request []byte) (Caller, []byte, error) {
	return t.Discover(ctx, address, request)
}
