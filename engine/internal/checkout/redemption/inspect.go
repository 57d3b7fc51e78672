package redemption

import (
	"context"
	"errors"

	"github.com/scrip-engine/scrip/engine/internal/pricing"
)

// The methods in this file let tests inspect a redemption between its steps. In a test file, they would
// make Go compile this package, and every package that imports it, a second time.

// Cart returns the cart that was priced last.
func (r *Redemption) Cart() *pricing.Cart { return &r.result.Cart }

// InSegment reports whether the customer is in a segment, and whether that is known.
func (r *Redemption) InSegment(segment string) (in, known bool) { return r.inSegment(segment) }

// ReloadsAfter reports whether a write between loading and confirming makes the loaded state stale.
func (r *Redemption) ReloadsAfter(ctx context.Context, write func()) (bool, error) {
	if err := r.load(ctx); err != nil {
		return false, err
	}

	write()

	if err := r.confirm(ctx); !errors.Is(err, errReload) {
		return false, err
	}

	return true, nil
}
