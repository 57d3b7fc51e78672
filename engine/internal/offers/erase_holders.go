package offers

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// The balance of an erased customer's gift card is still owed, so the leader removes its owner
// restriction. Progress is checkpointed, so a new leader rescans only recent erasures.

const (
	holdersEvery = 200 * time.Millisecond
	// holdersNotedEvery is both the interval and the lag of the checkpoint. The lag lets a new
	// leader catch a card assigned concurrently with an erasure.
	holdersNotedEvery = time.Minute
	// holdersKey names the checkpoint, an earnings document in the first project.
	holdersKey = "erased_holders"
)

// holdersMark counts the processed erasures of each shard.
type holdersMark struct {
	// Cluster invalidates the checkpoint after a restore, which may have lost that work.
	Cluster string   `json:"cluster"`
	Done    []uint32 `json:"done"`
}

// HoldersDone returns the checkpoint and its document, which may be nil.
func (e *Offers) HoldersDone() (done []uint32, in *catalog.Document) {
	v := e.core.Catalog.View()
	if projects := v.Projects(); len(projects) > 0 {
		in, _ = v.DocumentByRef(projects[0].Ordinal, catalog.DocumentEarnings, holdersKey)
	}
	var mark holdersMark
	if in != nil && json.Unmarshal(in.Body, &mark) == nil && mark.Cluster == e.core.Host.ClusterID() && len(mark.Done) == len(e.core.Shards) {
		return mark.Done, in
	}
	return make([]uint32, len(e.core.Shards)), in
}

// noteHolders advances the checkpoint over erasures that are old enough.
func (e *Offers) noteHolders(ctx context.Context, done []uint32) error {
	noted, in := e.HoldersDone()
	next, before := slices.Clone(noted), e.core.Clock.UnixMilli()-holdersNotedEvery.Milliseconds()
	for i, g := range e.core.Shards {
		for next[i] < done[i] {
			if gone, ok := g.State.Forgotten(next[i]); !ok || gone.Stamp > before {
				break
			}
			next[i]++
		}
	}
	projects := e.core.Catalog.View().Projects()
	if slices.Equal(next, noted) || len(projects) == 0 {
		return nil
	}
	mark := &holdersMark{Cluster: e.core.Host.ClusterID(), Done: next}
	text, err := json.Marshal(mark)
	if err != nil {
		return err
	}
	put := &catalog.PutDocument{Key: holdersKey, Body: text}
	if in != nil {
		put.Document, put.Basis = in.Ordinal, in.Version
	}
	c := core.OwnCall(projects[0].Ordinal)
	_, err = e.core.PutDocument(ctx, &c, EarningsKind, mark, put)
	return err
}

func (e *Offers) runHolders(ctx context.Context) {
	t := time.NewTicker(holdersEvery)
	defer t.Stop()
	done, _ := e.HoldersDone()
	done = slices.Clone(done)
	for noted := int64(0); ; {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		if e.node.WaitsForOperator() {
			continue
		}
		for _, g := range e.core.Shards {
			if err := e.freeCards(ctx, g, &done[g.Index]); err != nil && ctx.Err() == nil {
				if _, due := e.core.Seldom.Due("holders", time.Now()); due {
					e.core.Log.Warn("releasing an erased customer's gift cards is delayed", "error", err)
				}
			}
		}
		if now := e.core.Clock.UnixMilli(); now-noted >= holdersNotedEvery.Milliseconds() {
			noted = now
			if err := e.noteHolders(ctx, done); err != nil {
				// retried at the next interval
				e.core.Log.Debug("failed to store erasure progress", "error", err)
			}
		}
	}
}

// freeCards processes a shard's erasures from *done on.
func (e *Offers) freeCards(ctx context.Context, g *core.ShardGroup, done *uint32) error {
	if *done >= g.State.ForgottenCount() {
		return nil
	}
	if err := e.AwaitViews(ctx); err != nil {
		return err
	}
	for ; *done < g.State.ForgottenCount() && ctx.Err() == nil; *done++ {
		gone, _ := g.State.Forgotten(*done)
		for _, p := range e.core.Catalog.View().Projects() {
			if err := e.freeCardsOf(ctx, p.Ordinal, gone.ID); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}

func (e *Offers) freeCardsOf(ctx context.Context, project uint32, holder coupon.ID) error {
	c := core.OwnCall(project)
	p := ProjectOf(&c, e.core.Catalog.View())
	for q := (views.CodeQuery{Project: project, Holder: holder, Limit: heldCardsMax}); ; {
		page, err := e.Views.Codes(q)
		if err != nil {
			return err
		}
		for _, ref := range page.Codes {
			var l shard.Look
			e.LookAt(p, ref, &l)
			if v := &l.View; !v.Found || !v.IsGift || v.InPoints() || v.Holder != holder || e.Gone(v) {
				continue
			}
			free := wire.VoucherUpdate{HolderID: wire.Cleared[string](), HolderOnly: wire.Cleared[bool]()}
			if _, err := e.UpdateVoucher(ctx, c, e.VoucherID(l.View.Slot, l.View.Ordinal), &free); err != nil && !core.IsKey(err, wire.KeyNotFound) {
				return errors.Join(err, ctx.Err())
			}
		}
		if !page.More {
			return nil
		}
		q.After = page.Next
	}
}
