package reports

import (
	"cmp"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/storage/declinelog"
	"github.com/scrip-engine/scrip/wire"
)

// Each node stores its own declines. A query fans out to all nodes and names those that did not
// respond.

const rpcTimeout = 2 * time.Second

// nodeDeclines holds one node's recent declines and the time its log was opened.
type nodeDeclines struct {
	Opened int64
	declinelog.Recent
}

// nodeCounts holds one node's counts; nil if there are too many rows.
type nodeCounts struct{ Counts *declinelog.Counts }

func (svc *Service) localDeclines(q *declinelog.RecentQuery) (*nodeDeclines, error) {
	return &nodeDeclines{svc.redemption.RefusalLog.Opened(), svc.redemption.RefusalLog.Recent(q)}, nil
}

func (svc *Service) localDeclineCounts(q *declinelog.CountQuery) (*nodeCounts, error) {
	c, err := svc.redemption.RefusalLog.Counts(q)
	if err != nil && !errors.Is(err, declinelog.ErrTooManyRows) {
		return nil, err
	}
	return &nodeCounts{c}, nil
}

// RegisterRPCs registers the RPC handlers for declines and latency.
func (svc *Service) RegisterRPCs() {
	svc.core.Host.Handle(core.RPCDeclines, jsonRPCHandler(svc.localDeclines))
	svc.core.Host.Handle(core.RPCDeclineCounts, jsonRPCHandler(svc.localDeclineCounts))
	svc.core.Host.Handle(core.RPCLatency, jsonRPCHandler(svc.localLatency))
}

// jsonRPCHandler adapts f to an RPC handler. JSON keeps different versions compatible.
func jsonRPCHandler[Q, A any](f func(*Q) (*A, error)) func(context.Context, string, []byte) ([]byte, error) {
	return func(_ context.Context, _ string, request []byte) ([]byte, error) {
		q := new(Q)
		if err := json.Unmarshal(request, q); err != nil {
			return nil, fmt.Errorf("query declined redemptions: %w", err)
		}
		a, err := f(q)
		if err != nil {
			return nil, err
		}
		return json.Marshal(a)
	}
}

type rpcResult[A any] struct {
	node     string
	response *A
	err      error
}

// broadcastRPC calls all nodes concurrently. The local node uses here instead of an RPC.
func broadcastRPC[Q, A any](ctx context.Context, e *Service, kind uint8, here func(*Q) (*A, error), of func(node string) *Q) []rpcResult[A] {
	nodes := e.core.Host.Nodes()
	all := make([]rpcResult[A], len(nodes))
	ctx, cancel := context.WithTimeout(ctx, rpcTimeout)
	defer cancel()
	var others sync.WaitGroup
	for i, node := range nodes {
		a := &all[i]
		a.node = node
		if node == e.core.Host.NodeID() {
			a.response, a.err = here(of(node))
			continue
		}
		others.Go(func() {
			request, err := json.Marshal(of(node))
			if err == nil {
				request, err = e.core.Host.Ask(ctx, node, kind, request)
			}
			if err == nil {
				a.response = new(A)
				err = json.Unmarshal(request, a.response)
			}
			a.err = err
		})
	}
	others.Wait()
	return all
}

// declinePosition is a cursor's position in one node's declines.
type declinePosition struct {
	node   string
	opened int64
	before uint64 // ticket of the last decline returned
}

// clusterDeclines returns a page of all nodes' declines, newest first. Empty places start at the
// newest.
func (svc *Service) clusterDeclines(ctx context.Context, c *core.Call, rq *declinelog.RecentQuery, places []declinePosition) (
	found nodeDeclines, next []declinePosition, missing []string, err error) {
	placeOf := func(node string) (declinePosition, bool) {
		i := slices.IndexFunc(places, func(p declinePosition) bool { return p.node == node })
		if i < 0 {
			return declinePosition{node: node}, len(places) == 0
		}
		return places[i], true
	}
	responses := broadcastRPC(ctx, svc, core.RPCDeclines, svc.localDeclines, func(node string) *declinelog.RecentQuery {
		q, p := *rq, declinePosition{}
		p, _ = placeOf(node)
		q.Before = p.before
		return &q
	})
	var lists []*nodeDeclines
	for _, a := range responses {
		p, known := placeOf(a.node)
		if a.err != nil || !known { // a node missing from the first page stays excluded
			missing = append(missing, a.node)
			continue
		}
		if p.opened != 0 && p.opened != a.response.Opened {
			return found, nil, nil, core.Field(c, wire.KeyInvalidQueryParams, "cursor", "is no longer valid because a node restarted; start from the first page")
		}
		p.opened = a.response.Opened
		next, lists = append(next, p), append(lists, a.response)
		found.Since = max(found.Since, cmp.Or(a.response.Since, a.response.Opened)) // v1.2.0 sends only Opened
		found.Total += a.response.Total
		found.Dropped += a.response.Dropped
	}
	found.Records, found.More = newestOf(lists, rq.Limit, next)
	return found, next, missing, nil
}

// newestOf merges newest-first lists and updates places.
func newestOf(lists []*nodeDeclines, limit int, places []declinePosition) (page []declinelog.Record, more bool) {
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

// clusterDeclineCounts sums the counts of all nodes.
func (svc *Service) clusterDeclineCounts(ctx context.Context, cq *declinelog.CountQuery) (sum *declinelog.Counts, missing []string, err error) {
	var all []*declinelog.Counts
	for _, a := range broadcastRPC(ctx, svc, core.RPCDeclineCounts, svc.localDeclineCounts, func(string) *declinelog.CountQuery { return cq }) {
		switch {
		case a.err != nil && a.node == svc.core.Host.NodeID():
			return nil, nil, a.err
		case a.err != nil:
			missing = append(missing, a.node)
		case a.response.Counts == nil:
			return nil, nil, declinelog.ErrTooManyRows
		default:
			all = append(all, a.response.Counts)
		}
	}
	sum, err = declinelog.Sum(all)
	return sum, missing, err
}

// appendPositions encodes each position as opened u64, before u64, name length u8, node name.
func appendPositions(places []declinePosition) (b []byte) {
	for _, p := range places {
		b = binary.LittleEndian.AppendUint64(binary.LittleEndian.AppendUint64(b, uint64(p.opened)), p.before)
		b = append(append(b, byte(len(p.node))), p.node...)
	}
	return b
}

// readPositions reverses appendPositions. It returns false for malformed input.
func readPositions(b []byte) (places []declinePosition, ok bool) {
	for len(b) > 0 {
		if len(b) < 17 || len(b) < 17+int(b[16]) {
			return nil, false
		}
		end := 17 + int(b[16])
		places = append(places, declinePosition{node: string(b[17:end]), opened: int64(binary.LittleEndian.Uint64(b)), before: binary.LittleEndian.Uint64(b[8:])})
		b = b[end:]
	}
	return places, true
}
