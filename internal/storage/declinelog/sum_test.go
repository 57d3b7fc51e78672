package declinelog

import (
	"errors"
	"reflect"
	"testing"
)

// Without it: a refusal would be counted twice or not at all where several nodes refuse the same,
// or the answer would claim to know more than each of them.
func TestCountsOfSeveralNodesAddUp(t *testing.T) {
	row := func(time int64, key string, n uint64) Count {
		return Count{Time: time, Campaign: 1, Key: key, Operation: Redemption, N: n}
	}
	a := &Counts{Rows: []Count{row(60, "late", 1), row(120, "late", 2)}, Total: 3, AsOf: 500, Since: 10, MayMissSeconds: 1}
	b := &Counts{Rows: []Count{row(60, "full", 5), row(120, "late", 7)}, Total: 12, AsOf: 400, Since: 50}
	got, err := Sum([]*Counts{a, b})
	want := &Counts{Rows: []Count{row(60, "full", 5), row(60, "late", 1), row(120, "late", 9)}, Total: 15, AsOf: 400, Since: 50, MayMissSeconds: 1}
	if err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("%+v, %v\nwant %+v", got, err, want)
	}
	if one, err := Sum([]*Counts{a}); one != a || err != nil {
		t.Errorf("of one node: %+v, %v", one, err)
	}
	for i := range int64(rowsMax) {
		b.Rows = append(b.Rows, row(i+200, "late", 1))
	}
	if _, err := Sum([]*Counts{a, b}); !errors.Is(err, ErrTooManyRows) {
		t.Errorf("too many rows: %v", err)
	}
}
