package mapping

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

const weeklyPlan = "id,type,expiration_date,Ab\nA,Prozent,2080-01-07,2080-01-01\n"

func savedMapping(list, header, entries string) (key string, saved map[string]wire.ImportAnswer) {
	key = NewTalk(list, strings.Split(header, ","), "", nil).savedKey()

	return key, map[string]wire.ImportAnswer{key: {ColumnMeaning: wire.ColumnMeaning{Works: strings.Fields(entries)}}}
}

func TestPlanSavesOnlyTranslations(t *testing.T) {
	t.Parallel()

	header, _, _ := strings.Cut(weeklyPlan, "\n")

	for name, tc := range map[string]struct{ saved, entries, want string }{
		"unknown column":         {"", "Ab=start_date @dates=dmy", "Ab=start_date @dates=dmy"},
		"unknown column ignored": {"", "Ab=ignore", "Ab=ignore"},
		"unknown type":           {"", "type[prozent]=percent_off", "type[prozent]=percent_off"},
		"own column ignored":     {"", "expiration_date=ignore Ab=ignore", "Ab=ignore"},
		"own column remapped":    {"", "expiration_date=name", ""},
		"own column displaced":   {"", "Ab=expiration_date", ""},
		"own type remapped":      {"", "type[amount_off]=unit_price", ""},
		"rows skipped":           {"", "type[custom]=skip id[a]=skip", ""},
		"translation ignored":    {"Ab=start_date", "Ab=ignore", "Ab=start_date"},
		"translation skipped":    {"type[prozent]=percent_off", "type[prozent]=skip", "type[prozent]=percent_off"},
		"constant of the layout": {"", "Ab=ignore @sale=yes @in_store=yes", "Ab=ignore @sale=yes @in_store=yes"},
		"constant of one list":   {"", "Ab=ignore @start_date=2080-01-01 @stores=north @products=*", "Ab=ignore"},
		"saved override removed": {"expiration_date=ignore", "expiration_date=auto", ""},
		"saved override undone":  {"expiration_date=ignore", "expiration_date=expiration_date", "expiration_date=expiration_date"},
	} {
		t.Run(name, func(t *testing.T) {
			key, saved := savedMapping(planFile, header, tc.saved)

			var report wire.ImportReport
			maps.Copy(saved, ReadPlan([]byte(weeklyPlan), PlanOptions{Map: strings.Fields(tc.entries), Saved: saved}, &report).Learned)

			if got := strings.Join(saved[key].Works, " "); got != tc.want || len(report.MappingErrors) > 0 {
				t.Errorf("saved = %q, want %q; errors %q", got, tc.want, report.MappingErrors)
			}
		})
	}
}

func TestSavedOverridesAreNamed(t *testing.T) {
	t.Parallel()

	for _, list := range []string{planFile, codeFile, orderFile, "products", "customers"} {
		_, saved := savedMapping(list, "End,Region,Buyer", "End=ignore Region[north]=skip Buyer=ignore")

		talk := NewTalk(list, []string{"End", "Region", "Buyer"}, "", saved)
		talk.Map(nil)
		talk.Bind([]string{"expiration_date", "", ""}, nil, new(wire.ImportReading))

		var report wire.ImportReport
		talk.Report(&report, Detection{})

		namesBoth := func(note string) bool { return strings.Contains(note, `: "End", "Region".`) }
		if !slices.ContainsFunc(report.Notes, namesBoth) {
			t.Errorf("%s: notes = %q, want the two overrides", list, report.Notes)
		}
	}
}
