package plans

import (
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/jobs"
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
		name, file, want, wantKey string
	}{
		"explicit":       {name: " Week\n2 ", file: "w2.csv", want: "Week 2"},
		"of the file":    {file: "w2.csv", want: "w2.csv"},
		"longest":        {name: longest, want: longest},
		"too long":       {name: longest + "x", wantKey: wire.KeyInvalidQueryParams},
		"long file name": {file: longest[1:] + "ä", want: longest[1:]},
	} {
		t.Run(label, func(t *testing.T) {
			s, u := newTeaShop(t), upload(teaWeek)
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
