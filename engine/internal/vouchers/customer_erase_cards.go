package vouchers

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// The balance of an erased customer's gift card is still owed, so the leader removes its owner
// restriction. Progress is checkpointed, so a new leader rescans only recent erasures.

const (
	erasedOwnersInterval = 200 * time.Millisecond
	// erasureCheckpointInterval is both the interval and the lag of the checkpoint. The lag lets a new
	// leader catch a card assigned concurrently with an erasure.
	erasureCheckpointInterval = time.Minute
	// erasureCheckpointKey names the checkpoint, an earnings document in the first project.
	erasureCheckpointKey = "erased_holders"
)

// erasureCheckpoint counts the processed erasures of each shard.
type erasureCheckpoint struct {
	// Cluster invalidates the checkpoint after a restore, which may have lost that work.
	Cluster string   `json:"cluster"`
	Done    []uint32 `json:"done"`
}

// ErasureProgress returns the checkpoint and its document, which may be nil.
func (svc *Service) ErasureProgress() (done []uint32, in *catalog.Document) {
	v := svc.core.Catalog.View()
	if projects := v.Projects(); len(projects) > 0 {
		in, _ = v.DocumentByRef(projects[0].Ordinal, catalog.DocumentEarnings, erasureCheckpointKey)
	}
	var mark erasureCheckpoint
	if in != nil && json.Unmarshal(in.Body, &mark) == nil && mark.Cluster == svc.core.Host.ClusterID() && len(mark.Done) == len(svc.core.Shards) {
		return mark.Done, in
	}
	return make([]uint32, len(svc.core.Shards)), in
}

// storeErasureProgress advances the checkpoint over erasures that are old enough.
func (svc *Service) storeErasureProgress(ctx context.Context, done []uint32) error {
	noted, in := svc.ErasureProgress()
	next, before := slices.Clone(noted), svc.core.Clock.UnixMilli()-erasureCheckpointInterval.Milliseconds()
	for i, g := range svc.core.Shards {
		for next[i] < done[i] {
			if gone, ok := g.State.Forgotten(next[i]); !ok || gone.Stamp > before {
				break
			}
			next[i]++
		}
	}
	projects := svc.core.Catalog.View().Projects()
	if slices.Equal(next, noted) || len(projects) == 0 {
		return nil
	}
	mark := &erasureCheckpoint{Cluster: svc.core.Host.ClusterID(), Done: next}
	text, err := json.Marshal(mark)
	if err != nil {
		return err
	}
	put := &catalog.PutDocument{Key: erasureCheckpointKey, Body: text}
	if in != nil {
		put.Document, put.Basis = in.Ordinal, in.Version
	}
	c := core.SystemCall(projects[0].Ordinal)
	_, err = svc.core.PutDocument(ctx, &c, domain.EarningsKind, mark, put)
	return err
}

func (svc *Service) RunErasedOwners(ctx context.Context) {
	t := time.NewTicker(erasedOwnersInterval)
	defer t.Stop()
	done, _ := svc.ErasureProgress()
	done = slices.Clone(done)
	for noted := int64(0); ; {
		select {
		case <-ctx.Done():
			return
		case <-t.C:
		}
		if svc.node.WaitsForOperator() {
			continue
		}
		for _, g := range svc.core.Shards {
			if err := svc.unassignErasedCards(ctx, g, &done[g.Index]); err != nil && ctx.Err() == nil {
				if _, due := svc.core.LogLimiter.Due("holders", time.Now()); due {
					svc.core.Log.Warn("releasing an erased customer's gift cards is delayed", "error", err)
				}
			}
		}
		if now := svc.core.Clock.UnixMilli(); now-noted >= erasureCheckpointInterval.Milliseconds() {
			noted = now
			if err := svc.storeErasureProgress(ctx, done); err != nil {
				// retried at the next interval
				svc.core.Log.Debug("failed to store erasure progress", "error", err)
			}
		}
	}
}

// unassignErasedCards processes a shard's erasures from *done on.
func (svc *Service) unassignErasedCards(ctx context.Context, g *core.ShardGroup, done *uint32) error {
	if *done >= g.State.ForgottenCount() {
		return nil
	}
	if err := svc.customers.AwaitViews(ctx); err != nil {
		return err
	}
	for ; *done < g.State.ForgottenCount() && ctx.Err() == nil; *done++ {
		gone, _ := g.State.Forgotten(*done)
		for _, p := range svc.core.Catalog.View().Projects() {
			if err := svc.unassignCardsOf(ctx, p.Ordinal, gone.ID); err != nil {
				return err
			}
		}
	}
	return ctx.Err()
}

func (svc *Service) unassignCardsOf(ctx context.Context, project uint32, holder coupon.ID) error {
	c := core.SystemCall(project)
	p := domain.ProjectOf(&c, svc.core.Catalog.View())
	for q := (views.CodeQuery{Project: project, Holder: holder, Limit: customers.HeldCardsMax}); ; {
		page, err := svc.domain.Views.Codes(q)
		if err != nil {
			return err
		}
		for _, ref := range page.Codes {
			var l shard.Look
			if err := svc.domain.LookupRef(p, ref, &l); err != nil {
				return err
			}
			if v := &l.View; !v.Found || !v.IsGift || v.InPoints() || v.Holder != holder || svc.domain.IsDeleted(v) {
				continue
			}
			free := wire.VoucherUpdate{HolderID: wire.Cleared[string](), HolderOnly: wire.Cleared[bool]()}
			if _, err := svc.UpdateVoucher(ctx, c, svc.domain.VoucherID(l.View.Slot, l.View.Ordinal), &free); err != nil && !core.IsKey(err, wire.KeyNotFound) {
				return errors.Join(err, ctx.Err())
			}
		}
		if !page.More {
			return nil
		}
		q.After = page.Next
	}
}

// keepHandedOut makes an update that unassigns an erased customer's card store an empty holder instead
// of none. They still have the code, so its campaign must not publish or export it again.
func (svc *Service) keepHandedOut(card *tables.CodeView, q *shard.Update) {
	unassigns := q.Clear&card.Mask&tables.SpecHolder != 0
	if !card.IsGift || !unassigns || svc.hasOwner(card) {
		return
	}

	q.Clear &^= tables.SpecHolder
	q.Set.Mask |= tables.SpecHolder
}

// hasOwner reports whether a code is assigned to a customer who has not been erased.
func (svc *Service) hasOwner(code *tables.CodeView) bool {
	project := svc.core.Catalog.View().Project(code.Project)

	return code.Holder != coupon.ID{} && svc.domain.FindCustomer(project, svc.domain.CustomerID(code.Holder), new(tables.CustomerView))
}
