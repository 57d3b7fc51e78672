package discount

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// Without this a segment takes in who does not belong to it, a birthday is missed over the turn
// of the year, or a condition that is not understood takes in everybody.
func TestFilter(t *testing.T) {
	zone, err := time.LoadLocation("Pacific/Auckland") // there it is the 31st already
	if err != nil {
		t.Fatal(err)
	}
	now := time.Date(2026, 12, 30, 12, 0, 0, 0, time.UTC).UnixMilli()
	object := map[string]string{
		"name": `"Ada"`, "metadata.club": `"Gold"`, "price": "5001", "metadata.tags": `["a","b"]`,
		"birthdate": `"1990-01-02"`, "leap": `"1992-02-29"`, "created_at": `"2026-12-20T23:30:00.000Z"`, "ends": `"2027-01-05"`,
	}
	f := func(filter string, want bool) {
		t.Helper()
		read, err := ReadFilter("filter", wire.Raw(filter))
		if err != nil {
			t.Fatalf("%s: %v", filter, err)
		}
		if got := read.Meets(now, zone, func(field string) []byte { return []byte(object[field]) }); got != want {
			t.Errorf("%s: %v", filter, got)
		}
	}
	one := func(field, conditions string, want bool) {
		t.Helper()
		f(`{"`+field+`":{"conditions":{`+conditions+`}}}`, want)
	}
	one("name", `"$is":["Ada"]`, true)
	one("name", `"$is":"Ada"`, true)
	one("name", `"$is_not":["Ada"]`, false)
	one("other", `"$is_not":["Ada"]`, true)
	one("other", `"$is_unknown":[true]`, true)
	one("metadata.tags", `"$in":["b","c"]`, true)
	one("price", `"$more_than":[5000]`, true)
	one("price", `"$more_than":[5000],"$less_than":[5001]`, false)
	one("created_at", `"$after":["2026-12-20T23:29:59.000Z"]`, true)
	one("created_at", `"$more_than":[9]`, true) // days ago: the 21st in Auckland
	one("created_at", `"$more_than":[10]`, false)
	one("created_at", `"$is_days_ago":[10]`, true)
	one("created_at", `"$less_than_ago":[10]`, false)
	one("created_at", `"$less_than_future":[3]`, false)
	one("ends", `"$is_days_in_future":[5]`, true)
	one("ends", `"$more_than_future":[4]`, true)
	one("ends", `"$less_than_ago":[4]`, false)
	one("birthdate", `"$next_month":[true]`, true)
	one("birthdate", `"$this_week":[true]`, true) // 28 December to 3 January
	one("birthdate", `"$this_month":[true]`, false)
	one("leap", `"$next_month":[true]`, false)
	one("leap", `"$next_month_md":[true]`, false)
	one("created_at", `"$this_month":[true]`, true)
	one("created_at", `"$last_week":[true]`, true)
	one("created_at", `"$today":[true]`, false)
	f(`{"junction":"and","name":{"conditions":{"$is":["Ada"]}},"price":{"conditions":{"$is":[1]}}}`, false)
	f(`{"junction":"OR","name":{"conditions":{"$is":["Ada"]}},"price":{"conditions":{"$is":[1]}}}`, true)
	f(`{"junction":"or","name":{"conditions":{"$is":["Bo"]}},"price":{"conditions":{"$is":[1]}}}`, false)

	bad := func(filter, field string) {
		t.Helper()
		var input *wire.FieldError
		if _, err := ReadFilter("filter", wire.Raw(filter)); !errors.As(err, &input) || input.Field != field {
			t.Errorf("%s: %v; want an error of %s", filter, err, field)
		}
	}
	bad(``, "filter")
	bad(`{"junction":"and"}`, "filter")
	bad(`{"junction":"nor","a":{"conditions":{"$is":[1]}}}`, "filter.junction")
	bad(`{"a":{"conditions":{}}}`, "filter.a")
	bad(`{"a":{"$is":[1]}}`, "filter.a")
	bad(`{"a":{"conditions":{"$near":[1]}}}`, "filter.a.conditions.$near")
	bad(`{"a":{"conditions":{"$more_than":["x"]}}}`, "filter.a.conditions.$more_than")
	bad(`{"a":{"conditions":{"$today":[false]}}}`, "filter.a.conditions.$today")
	bad(`{"a":{"conditions":{"$is_days_ago":[-1]}}}`, "filter.a.conditions.$is_days_ago")
	many, err := json.Marshal(make([]int, filterValuesMax+1))
	if err != nil {
		t.Fatal(err)
	}
	bad(`{"a":{"conditions":{"$in":`+string(many)+`}}}`, "filter")
	bad(`{`+strings.TrimSuffix(strings.Repeat(`"a":{"conditions":{"$is":[1]}},`, 2), ",")+`,"b":1}`, "filter.b")
}
