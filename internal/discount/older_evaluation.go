package discount

import (
	"cmp"

	"github.com/scrip-engine/scrip/wire"
)

// Earlier releases had two more versions of the pricing rules, which an encoded discount still names. An
// offer is decoded as a current one. The steps of a sale keep theirs, because refunds round and settle a
// discount on the whole order as they always did (docs/adr/0101).

// evaluationOfAll covered the whole order, shipping included.
const evaluationOfAll = 1

// StoredEvaluation returns the evaluation with which a discount was encoded.
func StoredEvaluation(encoded []byte) uint8 {
	if len(encoded) == 0 {
		return wire.Evaluation3
	}

	return evaluationOfFormat(encoded[0])
}

func evaluationOfFormat(format uint8) uint8 { return (format-1)/codecLayouts + 1 }

func (d *Discount) evaluation() uint8 { return cmp.Or(d.olderEvaluation, wire.Evaluation3) }

// WasOfGoods is false for the discount of a sale that covered its shipping, fees and free units too.
func (d *Discount) WasOfGoods() bool { return d.olderEvaluation != evaluationOfAll }

// Current returns the discount of a sale, which may be nil, as a new step records it.
func (d *Discount) Current() *Discount {
	if d == nil || d.olderEvaluation == 0 {
		return d
	}

	current := *d
	current.olderEvaluation = 0

	return &current
}
