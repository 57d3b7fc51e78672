package loyalty

import (
	"errors"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestDefectiveEarningRulesAreRejectedOrReported(t *testing.T) {
	t.Parallel()
	const points = `"loyalty":{"type":"FIXED","points":1}`
	for _, evaluation := range []uint8{wire.EvaluationOfGoods, wire.Evaluation3} {
		w := worldOfEvaluation(t, evaluation)
		w.club(pointForEuro)
		for field, defect := range map[string]string{
			"billing_cycles":       `"billing_cycles":3`,
			"validity_day_of_week": `"start_date":"2091-01-01T00:00:00Z","expiration_date":"2091-01-05T00:00:00Z","validity_day_of_week":[0]`,
		} {
			id := w.earningRules("club", `[{`+points+`}]`)[0].ID
			list := bootstraptest.Decode[[]wire.EarningRuleCreate](t, `[{`+points+`},{`+points+`,`+defect+`}]`)
			created, createErr := w.loyalty.CreateEarningRules(t.Context(), w.Call, "club", *list)
			updated, updateErr := w.loyalty.UpdateEarningRule(t.Context(), w.Call, "club", id, bootstraptest.Decode[wire.EarningRuleUpdate](t, `{`+defect+`}`))
			if evaluation == wire.Evaluation3 {
				for path, err := range map[string]error{"[1]." + field: createErr, field: updateErr} {
					if e, ok := errors.AsType[*wire.Error](err); !ok || e.Field != path {
						t.Errorf("got %v, want an error for %s", err, path)
					}
				}
				continue
			}
			w.OK(errors.Join(createErr, updateErr))
			for i, rule := range append(created, *updated) {
				if strings.Contains(strings.Join(rule.Notices, " "), field) != (i > 0) {
					t.Errorf("%s: rule %d has the notices %q", field, i, rule.Notices)
				}
			}
		}
	}
}
