package core

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/catalog"
)

func TestEveryQuotaErrorStatesItsMaximum(t *testing.T) {
	t.Parallel()

	for _, q := range catalog.New().View().Quotas(1) {
		e := QuotaError(new(Call), q)

		if want := "limit_" + string(q.Quota); e.KeyedDetails.Key != want || !strings.Contains(e.Details, formatUsage(q.Quota, q.Max)) {
			t.Errorf("message %q is %q, want %q with the maximum", e.KeyedDetails.Key, e.Details, want)
		}
	}
}
