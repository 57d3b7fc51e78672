package pricing

import (
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/pricing/selection"
)

// sizeOf counts the automatic promotions among offers.
func sizeOf(offers []*Verdict) (size selection.Size) {
	for _, p := range offers {
		if p.IsAutomatic() {
			size = size.With(p.class())
		}
	}

	return size
}

// yieldsPlace reports whether a tier leaves a full order once it deducts nothing.
func (p *Verdict) yieldsPlace() bool {
	return p.isRetained() && p.isSale()
}

// dropIdleSales makes room for the sale prices of added lines, if the order is full.
func (r *Result) dropIdleSales(isIdle func(*Verdict) bool) {
	if r.Input.Change == nil || sizeOf(r.Sequence).Fits() {
		return
	}

	r.Sequence = slices.DeleteFunc(r.Sequence, func(p *Verdict) bool { return p.yieldsPlace() && isIdle(p) })
}
