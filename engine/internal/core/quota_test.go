package core

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/catalog"
)

func TestEveryQuotaErrorStatesItsMaximum(t *testing.T) {
	t.Parallel()

	for _, usage := range catalog.New().View().Quotas(catalog.Format6, 1) {
		q := exceededQuota{QuotaUsage: usage}
		e := q.wireError(new(Call))

		if want := "limit_" + string(q.Quota); e.KeyedDetails.Key != want || !strings.Contains(e.Details, q.format(q.Max)) {
			t.Errorf("message %q is %q, want %q with the maximum", e.KeyedDetails.Key, e.Details, want)
		}
	}
}
