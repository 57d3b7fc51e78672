package discount

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/wire"
	"pgregory.net/rapid"
)

// guest is a request about one customer, without anything stored.
type guest struct{ who wire.Customer }

func (g *guest) Customer() (*wire.Customer, int64)             { return &g.who, 1 }
func (g *guest) Past() Past                                    { return Past{} }
func (g *guest) InSegment(string) (in, known bool)             { return false, false }
func (g *guest) IsHolder() bool                                { return false }
func (g *guest) InCollection(string, int) (in, known bool)     { return false, false }
func (g *guest) IsCollection(string) bool                      { return false }
func (g *guest) Product(int) (m wire.Raw, p int64, known bool) { return nil, 0, false }

// plainClockRule is a rule on the time or the customer as docs/concepts/rules.md speaks of it:
// what the clock of the zone shows is read as a person reads it.
type plainClockRule struct {
	text   string
	answer func(shown time.Time, customer *wire.Customer) int
}

func anyClockRule(t *rapid.T) plainClockRule {
	not := rapid.Bool().Draw(t, "not")
	is := "$is"
	if not {
		is = "$is_not"
	}
	yes := func(met bool) int { return yesNo(met != not) }
	switch rapid.IntRange(0, 4).Draw(t, "kind") {
	case 0:
		days := rapid.SliceOfNDistinct(rapid.IntRange(0, 6), 1, 6, rapid.ID).Draw(t, "days")
		text, _ := json.Marshal(days)
		return plainClockRule{fmt.Sprintf(`{"name":"redemption.day_of_week","conditions":{%q:%s}}`, is, text),
			func(shown time.Time, _ *wire.Customer) int { return yes(slices.Contains(days, int(shown.Weekday()))) }}
	case 1:
		from := rapid.IntRange(0, 22).Draw(t, "from")
		until := rapid.IntRange(from+1, 23).Draw(t, "until")
		a, b := fmt.Sprintf("%02d:30", from), fmt.Sprintf("%02d:30", until)
		return plainClockRule{fmt.Sprintf(`{"name":"redemption.time","conditions":{%q:[{"start_time":%q,"expiration_time":%q}]}}`, is, a, b),
			func(shown time.Time, _ *wire.Customer) int {
				clock := shown.Format("15:04")
				return yes(a <= clock && clock < b)
			}}
	case 2:
		day := fmt.Sprintf("2026-%02d-%02d", rapid.SampledFrom([]int{3, 10}).Draw(t, "month"), rapid.IntRange(24, 30).Draw(t, "day"))
		operator := rapid.SampledFrom([]string{"$is", "$after", "$before"}).Draw(t, "operator")
		return plainClockRule{fmt.Sprintf(`{"name":"redemption.date","conditions":{%q:[%q]}}`, operator, day),
			func(shown time.Time, _ *wire.Customer) int {
				order := strings.Compare(shown.Format(time.DateOnly), day)
				return yesNo(operator == "$is" && order == 0 || operator == "$after" && order > 0 || operator == "$before" && order < 0)
			}}
	case 3:
		age := rapid.IntRange(24, 28).Draw(t, "age")
		return plainClockRule{fmt.Sprintf(`{"name":"customer.age","conditions":{"$more_than_or_equal":[%d]}}`, age),
			func(shown time.Time, customer *wire.Customer) int {
				if customer.Birthdate == "" {
					return 0
				}
				year, _ := strconv.Atoi(customer.Birthdate[:4])
				return yesNo(shown.Format(time.DateOnly) >= fmt.Sprint(year+age)+customer.Birthdate[4:])
			}}
	}
	country := rapid.SampledFrom([]string{"DE", "PL"}).Draw(t, "country")
	return plainClockRule{fmt.Sprintf(`{"name":"customer.address.country","conditions":{%q:[%q]}}`, is, country),
		func(_ time.Time, customer *wire.Customer) int { return yes(customer.Address.Country == country) }}
}

// Without this a rule on the time is met at other hours than the clock on the wall shows, on the
// days on which it changes before all, or an answer is taken for longer than it holds (P9).
func TestTimeRulesMatchDocs(t *testing.T) {
	suite.Check(t, func(t *rapid.T) {
		zone, err := time.LoadLocation(rapid.SampledFrom([]string{"Europe/Berlin", "America/New_York", "Australia/Lord_Howe", "Asia/Kolkata", "UTC"}).Draw(t, "zone"))
		if err != nil {
			t.Fatal(err)
		}
		begin := time.Date(2026, time.Month(rapid.SampledFrom([]int{3, 10}).Draw(t, "month")), 24, 0, 0, 0, 0, time.UTC)
		now := begin.UnixMilli() + rapid.Int64Range(0, 7*24*3_600_000).Draw(t, "at")
		customer := &guest{wire.Customer{Birthdate: rapid.SampledFrom([]string{"", "2000-03-29", "2000-10-25"}).Draw(t, "born")}}
		customer.who.Address.Country = rapid.SampledFrom([]string{"", "DE", "PL"}).Draw(t, "country")
		rules := rapid.SliceOfN(rapid.Custom(anyClockRule), 1, 3).Draw(t, "rules")
		members := map[string]json.RawMessage{}
		for i, r := range rules {
			members[strconv.Itoa(i+1)] = json.RawMessage(r.text)
		}
		text, _ := json.Marshal(members)
		compiled, err := ReadRules(text, Message{})
		if err != nil {
			t.Fatalf("%s: %v", text, err)
		}
		ask := func(at int64) Interval {
			want := 1
			for _, r := range rules {
				want = min(want, r.answer(time.UnixMilli(at).In(zone), &customer.who))
			}
			q := &RuleRequest{Now: at, Zone: zone, Context: customer}
			if outcome, details := compiled.Check(q); (outcome == coupon.OK) != (want == 1) {
				t.Fatalf("%s at %s: %v (%s), want %d", text, time.UnixMilli(at).In(zone), outcome, details, want)
			}
			if same := q.Same(); at < same.From || at >= same.Until {
				t.Fatalf("%s: %d is not within %v", text, at, same)
			}
			return q.Same()
		}
		same := ask(now)
		met, _ := compiled.Check(&RuleRequest{Now: now, Zone: zone, Context: customer})
		other := rapid.Int64Range(max(same.From, now-100*24*3_600_000), min(same.Until, now+100*24*3_600_000)-1).Draw(t, "other")
		if again, _ := compiled.Check(&RuleRequest{Now: other, Zone: zone, Context: customer}); again != met {
			t.Fatalf("%s: %v at %d and %v at %d, within %v", text, met, now, again, other, same)
		}
	})
}
