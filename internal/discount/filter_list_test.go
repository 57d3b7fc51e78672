package discount

import (
	"testing"
	"time"

	"github.com/scrip-engine/scrip/wire"
)

// filterNow is a Tuesday in December.
var filterNow = time.Date(2026, 12, 15, 23, 30, 0, 0, time.UTC).UnixMilli()

// TestFilterOfList asks as clients of lists do, whose values are texts. Without it a list shows
// what was to be left out.
func TestFilterOfList(t *testing.T) {
	object := map[string]string{
		"name": `"Summer"`, "price": `1500`, "active": `[true,"enabled","active"]`, "flag": `false`,
		"metadata.color": `"brown"`, "metadata.sizes": `["S","M"]`, "metadata.seq": `7`, "metadata.text": `"12"`,
		"created_at": `"2026-12-10T12:00:00.000Z"`, "expires": `"2026-12-20T00:00:00.000Z"`, "birthdate": `"1990-01-31"`,
	}
	for text, want := range map[string]bool{
		`{"name":{"conditions":{"$is":["Summer"]}}}`:                       true,
		`{"name":{"conditions":{"$is":"Summer"}}}`:                         true,
		`{"name":{"conditions":{"$is":["summer"]}}}`:                       false,
		`{"name":{"conditions":{"$in":["a","Summer"]}}}`:                   true,
		`{"name":{"conditions":{"$not_in":["a","Summer"]}}}`:               false,
		`{"name":{"conditions":{"$is_not":["a"]}}}`:                        true,
		`{"name":{"conditions":{"$starts_with":["Su"],"$ends_with":"x"}}}`: false,
		`{"name":{"conditions":{"$contains":["mm"]}}}`:                     true,
		`{"name":{"conditions":{"$has_value":""}}}`:                        true,
		`{"none":{"conditions":{"$has_value":[""]}}}`:                      false,
		`{"none":{"conditions":{"$is_unknown":true}}}`:                     true,
		`{"none":{"conditions":{"$is_not":["x"]}}}`:                        true,
		`{"price":{"conditions":{"$is":["1500"]}}}`:                        true,
		`{"price":{"conditions":{"$more_than":["1499"]}}}`:                 true,
		`{"price":{"conditions":{"$less_than_or_equal":[1499]}}}`:          false,
		`{"metadata.seq":{"conditions":{"$is":"7.0"}}}`:                    true,
		`{"metadata.text":{"conditions":{"$is":"12.0"}}}`:                  false,
		`{"metadata.sizes":{"conditions":{"$is":["M"]}}}`:                  true,
		`{"active":{"conditions":{"$active":"true"}}}`:                     true,
		`{"active":{"conditions":{"$enabled":{}}}}`:                        true,
		`{"active":{"conditions":{"$enabled":""}}}`:                        true,
		`{"active":{"conditions":{"$expired":"true"}}}`:                    false,
		`{"active":{"conditions":{"$expired":"false"}}}`:                   true,
		`{"active":{"conditions":{"$is":"TRUE"}}}`:                         true,
		`{"flag":{"conditions":{"$is":["FALSE"]}}}`:                        true,
		`{"flag":{"conditions":{"$is_not":["FALSE"]}}}`:                    false,
		`{"created_at":{"conditions":{"$after":["2026-12-10"]}}}`:          true,
		`{"created_at":{"conditions":{"$before":["2026-12-10"]}}}`:         false,
		`{"created_at":{"conditions":{"$more_than":["2026-12-10"]}}}`:      true,
		`{"created_at":{"conditions":{"$is":["2026-12-10"]}}}`:             true,
		`{"created_at":{"conditions":{"$is_not":["2026-12-10"]}}}`:         false,
		`{"created_at":{"conditions":{"$more_than":[4]}}}`:                 true,
		`{"created_at":{"conditions":{"$more_than":["5"]}}}`:               false,
		`{"created_at":{"conditions":{"$less_than":["6"]}}}`:               true,
		`{"created_at":{"conditions":{"$less_than_ago":[5]}}}`:             false,
		`{"expires":{"conditions":{"$more_than_future":[4]}}}`:             true,
		`{"expires":{"conditions":{"$less_than_future":[4]}}}`:             false,
		`{"expires":{"conditions":{"$is_days_in_future":["5"]}}}`:          true,
		`{"expires":{"conditions":{"$less_than":["10"]}}}`:                 false, // it has not been yet
	} {
		f, err := ReadFilter("filters", wire.Raw(text))
		if err != nil {
			t.Errorf("%s: %v", text, err)
			continue
		}
		if got := f.Meets(filterNow, time.UTC, func(name string) []byte { return []byte(object[name]) }); got != want {
			t.Errorf("%s: %v, want %v", text, got, want)
		}
	}
}

// TestFilterNarrows: what a list may leave out unread.
func TestFilterNarrows(t *testing.T) {
	for text, want := range map[string]string{
		`{"campaign":{"conditions":{"$is":"a"}},"x":{"conditions":{"$is":1}}}`:                   "a",
		`{"campaign":{"conditions":{"$in":["a"],"$starts_with":"b"}}}`:                           "a",
		`{"campaign":{"conditions":{"$in":["a","b"]}}}`:                                          "",
		`{"campaign":{"conditions":{"$is_not":["a"]}}}`:                                          "",
		`{"junction":"or","campaign":{"conditions":{"$is":"a"}}}`:                                "a",
		`{"junction":"or","campaign":{"conditions":{"$is":"a"}},"x":{"conditions":{"$is":"1"}}}`: "",
	} {
		f, err := ReadFilter("filters", wire.Raw(text))
		if err != nil {
			t.Fatal(err)
		}
		if got, ok := f.Only("campaign"); got != want || ok != (want != "") {
			t.Errorf("%s: only %q, %v; want %q", text, got, ok, want)
		}
	}
	f, err := ReadFilter("filters", wire.Raw(`{"at":{"conditions":{"$after":"1970-01-01T00:00:01Z","$before":"1970-01-01T00:00:03Z"}}}`))
	if err != nil {
		t.Fatal(err)
	}
	if from, until := f.Between("at", time.UTC); from != 1001 || until != 3000 {
		t.Errorf("between %d and %d", from, until)
	}
}
