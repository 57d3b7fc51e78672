package test

import (
	"fmt"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/wire"
)

// One rule is edited before the backup, and the other after the restore.
func TestRestoreKeepsTheTermsOfSales(t *testing.T) {
	t.Parallel()

	const minimum = `{"rules":{"1":{"name":"order.amount","conditions":{"$more_than":[%d]}}},"name":"minimum"}`

	ctx, old := t.Context(), newWorld(t, 1)

	var rules, sales []string

	for _, code := range []string{"BEFORE", "AFTER"} {
		rule, err := old.campaigns.CreateValidationRule(ctx, old.c, bootstraptest.Decode[wire.ValidationRuleCreate](t, fmt.Sprintf(minimum, 10000)))
		old.ok(err)

		old.shop().Create(code, `{"discount":{"type":"AMOUNT","amount_off":3000},"validation_rules":["`+rule.ID+`"]}`)
		sale := old.shop().Redeem(code, `,"order":{"items":[{"source_id":"a","price":9000},{"source_id":"b","price":3000}]}`)

		rules, sales = append(rules, rule.ID), append(sales, sale.ID)
	}

	lower := func(w *world, rule string) {
		_, err := w.campaigns.UpdateValidationRule(ctx, w.c, rule, bootstraptest.Decode[wire.ValidationRuleUpdate](t, fmt.Sprintf(minimum, 1)))
		w.ok(err)
	}

	lower(old, rules[0])

	_, err := old.node.Backup(ctx, "backup")
	old.ok(err)
	old.keepIn(old.place("continuous")).round()

	for _, from := range []string{"backup", "continuous"} {
		w, _ := old.opened(RestoreConfig{From: from, Dir: "of-" + from})
		lower(w, rules[1])

		for i, sale := range sales {
			out, err := w.Return(ctx, w.c, sale, &wire.ReturnRequest{Items: []wire.ReturnItem{{SourceID: "a"}}, Policy: wire.PolicyRecompute, Dry: true})
			w.ok(err)

			if out.Amount != 6000 {
				t.Errorf("%s: refund of sale %d = %d, want 6000", from, i, out.Amount)
			}
		}
	}
}
