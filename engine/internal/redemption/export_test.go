package redemption

import (
	"context"

	"github.com/scrip-engine/scrip/wire"
)

func (r *Redemption) InCollection(collection string, line int) (in, known bool) {
	return r.result.Cart.InCollection(collection, line)
}
func (r *Redemption) InSegment(segment string) (in, known bool) { return r.inSegment(segment) }
func (r *Redemption) ProductOf(line int) (wire.Raw, int64, bool) {
	return r.result.Cart.ProductOf(line)
}

// ReloadsAfter reports whether a write between loading and confirming makes the loaded state stale.
func (r *Redemption) ReloadsAfter(ctx context.Context, write func()) (bool, error) {
	if err := r.load(ctx); err != nil {
		return false, err
	}
	write()
	if err := r.confirm(ctx); err != errReload {
		return false, err
	}
	return true, nil
}
