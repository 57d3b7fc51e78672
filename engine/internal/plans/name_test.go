package plans

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/jobs"
	"github.com/scrip-engine/scrip/wire"
)

func (s *teaShop) stored(id string) *wire.PromotionPlan {
	s.Helper()

	plan, err := s.plans.PromotionPlan(s.Context(), s.Call, id)
	s.OK(err)

	return plan
}

func TestPlanName(t *testing.T) {
	longest := strings.Repeat("x", nameBytesMax)

	for label, test := range map[string]struct {
		format                    uint32
		name, file, want, wantKey string
	}{
		"explicit":            {format: catalog.Format7, name: " Week\n2 ", file: "w2.csv", want: "Week 2"},
		"of the file":         {format: catalog.Format7, file: "w2.csv", want: "w2.csv"},
		"longest":             {format: catalog.Format7, name: longest, want: longest},
		"too long":            {format: catalog.Format7, name: longest + "x", wantKey: wire.KeyInvalidQueryParams},
		"long file name":      {format: catalog.Format7, file: longest[1:] + "ä", want: longest[1:]},
		"explicit, too early": {format: catalog.Format6, name: "Week 2", wantKey: wire.KeyUnavailable},
		"default, too early":  {format: catalog.Format6, file: "w2.csv"},
	} {
		t.Run(label, func(t *testing.T) {
			s, u := newTeaShop(t, bootstraptest.Older(test.format)), upload(teaWeek)
			u.Name, u.FileName = test.name, test.file

			accepted, err := s.plans.ApplyFile(t.Context(), &s.Call, u)
			if test.wantKey != "" {
				s.Wants(err, test.wantKey)
				return
			}

			s.OK(err)

			ofJob := ""
			if file, _ := jobs.KeptOf(s.job(accepted.AsyncActionID)); file != nil {
				ofJob = file.Name
			}

			if got := s.stored(accepted.AsyncActionID).Name; got != test.want || ofJob != test.want {
				t.Errorf("name = %q, and %q in the job, want %q", got, ofJob, test.want)
			}
		})
	}
}
