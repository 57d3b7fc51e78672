package offers

import (
	"cmp"
	"errors"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// compileDiscount validates and encodes a discount. Errors use key, and field prefixes their path.
// The evaluation version defaults to the project's.
func (svc *Offers) compileDiscount(c *core.Call, w *wire.Discount, field, key string) ([]byte, error) {
	ofProject := EvaluationOf(ProjectOf(c, svc.core.Catalog.View()))
	if evaluation := w.Evaluation.Or(ofProject); !w.Evaluation.Set {
		own := *w
		own.Evaluation = wire.Some(evaluation)
		w = &own
	} else if evaluation > ofProject && evaluation <= wire.Evaluation3 {
		return nil, core.Field(c, key, field+"discount.evaluation", "is newer than the project's: raise evaluation in the project first")
	}
	d, err := promo.FromRequest(w)
	var invalid *wire.FieldError
	if errors.As(err, &invalid) {
		return nil, core.Field(c, key, field+invalid.Field, invalid.Message)
	}
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	return promo.AppendDiscount(nil, &d), nil
}

// EvaluationOf returns the evaluation version of a project's new discounts.
func EvaluationOf(p *catalog.Project) int64 { return int64(cmp.Or(p.Evaluation, wire.EvaluationOfAll)) }
