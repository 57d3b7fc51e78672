package loyalty

import (
	"errors"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

func TestDefectiveEarningRulesAreRejected(t *testing.T) {
	t.Parallel()
	const points = `"loyalty":{"type":"FIXED","points":1}`
	w := newWorld(t, 1)
	w.club(pointForEuro)
	for field, defect := range map[string]string{
		"billing_cycles":       `"billing_cycles":3`,
		"validity_day_of_week": `"start_date":"2091-01-01T00:00:00Z","expiration_date":"2091-01-05T00:00:00Z","validity_day_of_week":[0]`,
	} {
		id := w.earningRules("club", `[{`+points+`}]`)[0].ID
		list := bootstraptest.Decode[[]wire.EarningRuleCreate](t, `[{`+points+`},{`+points+`,`+defect+`}]`)
		_, createErr := w.loyalty.CreateEarningRules(t.Context(), w.Call, "club", *list)
		_, updateErr := w.loyalty.UpdateEarningRule(t.Context(), w.Call, "club", id, bootstraptest.Decode[wire.EarningRuleUpdate](t, `{`+defect+`}`))
		for path, err := range map[string]error{"[1]." + field: createErr, field: updateErr} {
			if e, ok := errors.AsType[*wire.Error](err); !ok || e.Field != path {
				t.Errorf("got %v, want an error for %s", err, path)
			}
		}
	}
}
