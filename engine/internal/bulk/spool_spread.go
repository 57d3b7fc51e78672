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
	"github.com/scrip-engine/scrip/internal/binread"
)

// spooledAnywhere fetches a file that only a minority may have; see spreadSpool. Absence is
// confirmed only if all peers respond.
func (e *Bulk) spooledAnywhere(ctx context.Context, name string) error {
	nodes, answers := e.askOthers(standingWait, core.QuestionStanding, append(binary.LittleEndian.AppendUint64(nil, 0), name...))
	var all []nodeSaid
	var why []error
	for range nodes {
		select {
		case a := <-answers:
			all = append(all, a)
			why = append(why, a.err)
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	if err := e.takeNewest(ctx, name, all); err != nil {
		return err
	}
	here, err := e.Jobs.Runner.Standing(name, 0)
	if err != nil || here.Bytes > 0 {
		return err
	}
	return errors.Join(why...)
}

const spreadEvery = 5 * time.Second

// spreadSpool copies spool files to new nodes, since a formerly standalone server has the only
// copy.
func (e *Bulk) spreadSpool(ctx context.Context) {
	t := time.NewTicker(spreadEvery)
	defer t.Stop()
	given := map[string]bool{}
	for {
		others := e.node.Others()
		maps.DeleteFunc(given, func(node string, _ bool) bool { return !slices.Contains(others, node) })
		done := make([]bool, len(others))
		var over sync.WaitGroup
		for i, node := range others {
			if !given[node] {
				over.Go(func() { done[i] = e.giveSpool(ctx, node) == nil }) // retried on the next tick
			}
		}
		over.Wait()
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

func (e *Bulk) giveSpool(ctx context.Context, node string) error {
	names, err := e.Jobs.Runner.Kept()
	if err != nil {
		return err
	}
	for _, name := range names {
		here, err := e.Jobs.Runner.Standing(name, 0)
		if err != nil {
			return err
		}
		ask, cancel := context.WithTimeout(ctx, standingWait)
		body, err := e.core.Host.Ask(ask, node, core.QuestionStanding, append(binary.LittleEndian.AppendUint64(nil, 0), name...))
		cancel()
		q := binread.New(body)
		if its := readStanding(&q); err == nil && q.Ok() && its.Less(here) {
			ask, cancel = context.WithTimeout(ctx, keepWait(here))
			_, err = e.core.Host.Ask(ask, node, core.QuestionKeep, append(appendStanding(nil, here), name...))
			cancel()
		}
		if err != nil {
			return err
		}
	}
	return nil
}
