package bulk

import (
	"context"
	"encoding/binary"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/encoding/binread"
)

// fetchFromAnyPeer fetches a file that only a minority may have; see backfillSpool. Absence is
// confirmed only if all peers respond.
func (b *Bulk) fetchFromAnyPeer(ctx context.Context, name string) error {
	nodes, responses := b.broadcast(spoolRPCTimeout, core.RPCSpoolStatus, append(binary.LittleEndian.AppendUint64(nil, 0), name...))
	var all []peerResponse
	var reason []error
	for range nodes {
		select {
		case a := <-responses:
			all = append(all, a)
			reason = append(reason, a.err)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	if err := b.fetchNewest(ctx, name, all); err != nil {
		return err
	}
	here, err := b.Jobs.Runner.Standing(name, 0)
	if err != nil || here.Bytes > 0 {
		return err
	}
	return errors.Join(reason...)
}

const backfillInterval = 5 * time.Second

// backfillSpool copies spool files to new nodes, since a formerly standalone server has the only
// copy.
func (b *Bulk) backfillSpool(ctx context.Context) {
	t := time.NewTicker(backfillInterval)
	defer t.Stop()
	given := map[string]bool{}
	for {
		others := b.node.Others()
		maps.DeleteFunc(given, func(node string, _ bool) bool { return !slices.Contains(others, node) })
		done := make([]bool, len(others))
		var wg sync.WaitGroup
		for i, node := range others {
			if !given[node] {
				wg.Go(func() { done[i] = b.backfillNode(ctx, node) == nil }) // retried on the next tick
			}
		}
		wg.Wait()
		for i, node := range others {
			given[node] = given[node] || done[i]
		}
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
	}
}

func (b *Bulk) backfillNode(ctx context.Context, node string) error {
	names, err := b.Jobs.Runner.Kept()
	if err != nil {
		return err
	}
	for _, name := range names {
		here, err := b.Jobs.Runner.Standing(name, 0)
		if err != nil {
			return err
		}
		rpcCtx, cancel := context.WithTimeout(ctx, spoolRPCTimeout)
		body, err := b.core.Host.Ask(rpcCtx, node, core.RPCSpoolStatus, append(binary.LittleEndian.AppendUint64(nil, 0), name...))
		cancel()
		q := binread.New(body)
		if other := readFileVersion(&q); err == nil && q.Ok() && other.Less(here) {
			rpcCtx, cancel = context.WithTimeout(ctx, copyTimeout(here))
			_, err = b.core.Host.Ask(rpcCtx, node, core.RPCSpoolCopy, append(appendFileVersion(nil, here), name...))
			cancel()
		}
		if err != nil {
			return err
		}
	}
	return nil
}
