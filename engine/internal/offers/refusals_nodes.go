package offers

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/refusals"
	"github.com/scrip-engine/scrip/wire"
)

// Each node stores its own declines. A query fans out to all nodes and names those that did not
// respond.

const nodesWait = 2 * time.Second

// nodeRefusals holds one node's recent declines and the time its log was opened.
type nodeRefusals struct {
	Opened int64
	refusals.Recent
}

// nodeCounts holds one node's counts; nil if there are too many rows.
type nodeCounts struct{ Counts *refusals.Counts }

func (e *Offers) recentHere(q *refusals.RecentQuery) (*nodeRefusals, error) {
	return &nodeRefusals{e.RefusalLog.Opened(), e.RefusalLog.Recent(q)}, nil
}

func (e *Offers) countsHere(q *refusals.CountQuery) (*nodeCounts, error) {
	c, err := e.RefusalLog.Counts(q)
	if err != nil && !errors.Is(err, refusals.ErrTooManyRows) {
		return nil, err
	}
	return &nodeCounts{c}, nil
}

// TellRefusals registers the RPC handlers for declines and latency.
func (e *Offers) TellRefusals() {
	e.core.Host.Handle(core.QuestionRefusals, telling(e.recentHere))
	e.core.Host.Handle(core.QuestionRefusalCounts, telling(e.countsHere))
	e.core.Host.Handle(core.QuestionPace, telling(e.paceHere))
}

// telling adapts f to an RPC handler. JSON keeps different versions compatible.
func telling[Q, A any](f func(*Q) (*A, error)) func(context.Context, string, []byte) ([]byte, error) {
	return func(_ context.Context, _ string, question []byte) ([]byte, error) {
		q := new(Q)
		if err := json.Unmarshal(question, q); err != nil {
			return nil, fmt.Errorf("query declined redemptions: %w", err)
		}
		a, err := f(q)
		if err != nil {
			return nil, err
		}
		return json.Marshal(a)
	}
}

type nodeAnswer[A any] struct {
	node string
	said *A
	err  error
}

// askNodes calls all nodes concurrently. The local node uses here instead of an RPC.
func askNodes[Q, A any](ctx context.Context, e *Offers, kind uint8, here func(*Q) (*A, error), of func(node string) *Q) []nodeAnswer[A] {
	nodes := e.core.Host.Nodes()
	all := make([]nodeAnswer[A], len(nodes))
	ctx, cancel := context.WithTimeout(ctx, nodesWait)
	defer cancel()
	var others sync.WaitGroup
	for i, node := range nodes {
		a := &all[i]
		a.node = node
		if node == e.core.Host.NodeID() {
			a.said, a.err = here(of(node))
			continue
		}
		others.Go(func() {
			question, err := json.Marshal(of(node))
			if err == nil {
				question, err = e.core.Host.Ask(ctx, node, kind, question)
			}
			if err == nil {
				a.said = new(A)
				err = json.Unmarshal(question, a.said)
			}
			a.err = err
		})
	}
	others.Wait()
	return all
}

// refusalPlace is a cursor's position in one node's declines.
type refusalPlace struct {
	node   string
	opened int64
	before uint64 // ticket of the last decline returned
}

// recentOfAll returns a page of all nodes' declines, newest first. Empty places start at the
// newest.
func (e *Offers) recentOfAll(ctx context.Context, c *core.Call, rq *refusals.RecentQuery, places []refusalPlace) (
	found nodeRefusals, next []refusalPlace, missing []string, err error) {
	placeOf := func(node string) (refusalPlace, bool) {
		i := slices.IndexFunc(places, func(p refusalPlace) bool { return p.node == node })
		if i < 0 {
			return refusalPlace{node: node}, len(places) == 0
		}
		return places[i], true
	}
	answers := askNodes(ctx, e, core.QuestionRefusals, e.recentHere, func(node string) *refusals.RecentQuery {
		q, p := *rq, refusalPlace{}
		p, _ = placeOf(node)
		q.Before = p.before
		return &q
	})
	var lists []*nodeRefusals
	for _, a := range answers {
		p, known := placeOf(a.node)
		if a.err != nil || !known { // a node missing from the first page stays excluded
			missing = append(missing, a.node)
			continue
		}
		if p.opened != 0 && p.opened != a.said.Opened {
			return found, nil, nil, core.Field(c, wire.KeyInvalidQueryParams, "cursor", "is no longer valid because a node restarted; start from the first page")
		}
		p.opened = a.said.Opened
		next, lists = append(next, p), append(lists, a.said)
		found.Opened = max(found.Opened, a.said.Opened)
		found.Total += a.said.Total
		found.Dropped += a.said.Dropped
	}
	found.Records, found.More = newestOf(lists, rq.Limit, next)
	return found, next, missing, nil
}

// newestOf merges newest-first lists and updates places.
func newestOf(lists []*nodeRefusals, limit int, places []refusalPlace) (page []refusals.Record, more bool) {
	taken := make([]int, len(lists))
	for len(page) < limit {
		newest := -1
		for i, l := range lists {
			if taken[i] < len(l.Records) && (newest < 0 || l.Records[taken[i]].Time > lists[newest].Records[taken[newest]].Time) {
				newest = i
			}
		}
		if newest < 0 {
			break
		}
		page = append(page, lists[newest].Records[taken[newest]])
		taken[newest]++
	}
	for i, l := range lists {
		more = more || l.More || taken[i] < len(l.Records)
		switch {
		case taken[i] > 0:
			places[i].before = l.Records[taken[i]-1].Ticket
		case len(l.Records) > 0:
			places[i].before = l.Records[0].Ticket + 1
		default:
			places[i].before = 1 // exhausted; newer entries must not appear on later pages
		}
	}
	return page, more
}

// countsOfAll sums the counts of all nodes.
func (e *Offers) countsOfAll(ctx context.Context, cq *refusals.CountQuery) (sum *refusals.Counts, missing []string, err error) {
	var all []*refusals.Counts
	for _, a := range askNodes(ctx, e, core.QuestionRefusalCounts, e.countsHere, func(string) *refusals.CountQuery { return cq }) {
		switch {
		case a.err != nil && a.node == e.core.Host.NodeID():
			return nil, nil, a.err
		case a.err != nil:
			missing = append(missing, a.node)
		case a.said.Counts == nil:
			return nil, nil, refusals.ErrTooManyRows
		default:
			all = append(all, a.said.Counts)
		}
	}
	sum, err = refusals.Sum(all)
	return sum, missing, err
}

// appendPlaces encodes each position as opened u64, before u64, name length u8, node name.
func appendPlaces(places []refusalPlace) (b []byte) {
	for _, p := range places {
		b = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(b, uint64(p.opened)), p.before)
		b = append(append(b, byte(len(p.node))), p.node...)
	}
	return b
}

// readPlaces reverses appendPlaces. It returns false for malformed input.
func readPlaces(b []byte) (places []refusalPlace, ok bool) {
	for len(b) > 0 {
		if len(b) < 17 || len(b) < 17+int(b[16]) {
			return nil, false
		}
		end := 17 + int(b[16])
		places = append(places, refusalPlace{node: string(b[17:end]), opened: int64(binary.LittleEndian.Uint64(b)), before: binary.LittleEndian.Uint64(b[8:])})
		b = b[end:]
	}
	return places, true
}
