package reports

import (
	"slices"
	"testing"

	"github.com/scrip-engine/scrip/internal/storage/declinelog"
)

// Without it: a page would repeat what the page before had, or leave out refusals of a node that
// had none on it.
func TestPagesOfSeveralNodes(t *testing.T) {
	list := func(more bool, times ...int64) *nodeDeclines {
		l := &nodeDeclines{Recent: declinelog.Recent{More: more}}
		for i, at := range times {
			l.Records = append(l.Records, declinelog.Record{Time: at, Ticket: uint64(100 - i)})
		}
		return l
	}
	places := make([]declinePosition, 3)
	page, more := newestOf([]*nodeDeclines{list(false, 9, 5), list(false, 3), list(false)}, 2, places)
	if len(page) != 2 || page[1].Time != 5 || !more {
		t.Errorf("%+v, %v", page, more)
	}
	if places[0].before != 99 || places[1].before != 101 || places[2].before != 1 {
		t.Errorf("it goes on at %+v", places)
	}
	got, ok := readPositions(appendPositions(places))
	if !ok || !slices.Equal(got, places) {
		t.Errorf("%+v, %v", got, ok)
	}
	if _, ok := readPositions(appendPositions(places)[:20]); ok {
		t.Error("half a place is read")
	}
	if _, more = newestOf([]*nodeDeclines{list(false, 9), list(true, 3)}, 2, places); !more {
		t.Error("what a node did not send is forgotten")
	}
}
