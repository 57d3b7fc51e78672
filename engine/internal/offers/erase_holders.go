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

// Only its holder redeems a card. The money on it is owed all the same when she was erased, so her gift cards become those of
// whoever has them. The leader looks at everybody who was erased. How far it has come is noted now and then, so that the next
// one looks again at the last ones only.

const (
	// holdersEvery is how often the leader looks who was erased.
	holdersEvery = 200 * time.Millisecond
	// holdersNotedEvery is how often it notes how far it has come. Who was erased since then is looked at again by the next
	// leader: a card that somebody gave her at that moment may have come later.
	holdersNotedEvery = time.Minute
	// holdersKey is the name of the document, which is of the kind of another worker's note, and in the first project.
	holdersKey = "erased_holders"
)

// holdersMark says how many of the customers who were erased need not be looked at again, by shard.
type holdersMark struct {
	// Cluster is where that was. A restored one may lack what was done for them.
	Cluster string   `json:"cluster"`
	Done    []uint32 `json:"done"`
}

// HoldersDone returns the mark, and the document that has it; nil for none.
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

// noteHolders notes how far it has come with those who were erased a while ago.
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

// runHolders runs until ctx ends.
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
				e.core.Log.Debug("failed to store erasure progress", "error", err) // the next time notes it
			}
		}
	}
}

// freeCards does it for the customers of a shard who were erased since the first done.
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
