package domain

import (
	"context"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/internal/storage/views"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Views forwards to a views.Views, and keeps its type out of the engine's packages. Each package whose
// types lead to it compiles Pebble's generic code again, which takes seconds (docs/adr/0032). An
// inlined method would expose the type too, and an interface would move arguments to the heap.
type Views struct{ wrapped any }

// WrapViews returns the engine's handle for open views.
func WrapViews(opened *views.Views) *Views { return &Views{opened} }

// unwrap is not a method, because the signatures of all methods are part of a type.
func unwrap(v *Views) *views.Views { return v.wrapped.(*views.Views) }

//go:noinline
func (v *Views) ByCampaign(project uint32, campaigns []uint32, from, until int64) (whole views.Bucket, each []views.Bucket, asOf int64, err error) {
	return unwrap(v).ByCampaign(project, campaigns, from, until)
}

//go:noinline
func (v *Views) CampaignCounts(project, campaign uint32) (c views.Counts, asOf int64, err error) {
	return unwrap(v).CampaignCounts(project, campaign)
}

//go:noinline
func (v *Views) CardsBefore(q views.OwedQuery) (cards []*views.OwedCard, next views.OwedPosition, more bool, err error) {
	return unwrap(v).CardsBefore(q)
}

//go:noinline
func (v *Views) Close() error {
	return unwrap(v).Close()
}

//go:noinline
func (v *Views) Codes(q views.CodeQuery) (page views.CodePage, err error) {
	return unwrap(v).Codes(q)
}

//go:noinline
func (v *Views) CodesEnding(project uint32, end string, limit int, wanted func(*tables.CodeView) bool) (found []views.CodeRef, err error) {
	return unwrap(v).CodesEnding(project, end, limit, wanted)
}

//go:noinline
func (v *Views) CustomerCounts(project uint32, ids ...coupon.ID) (c views.CustomerSums, asOf int64, err error) {
	return unwrap(v).CustomerCounts(project, ids...)
}

//go:noinline
func (v *Views) CustomerPast(project uint32, order []byte, ids ...coupon.ID) (c views.Counts, err error) {
	return unwrap(v).CustomerPast(project, order, ids...)
}

//go:noinline
func (v *Views) EachCampaign(project uint32, from, until int64, visit func(campaign uint32, sum *views.Bucket)) (whole views.Bucket, asOf int64, err error) {
	return unwrap(v).EachCampaign(project, from, until, visit)
}

//go:noinline
func (v *Views) EachResult(campaigns []uint32, visit func(index int, currency money.Currency, sums views.Results)) error {
	return unwrap(v).EachResult(campaigns, visit)
}

//go:noinline
func (v *Views) Expose(shard int, seq uint64) {
	unwrap(v).Expose(shard, seq)
}

//go:noinline
func (v *Views) ExposeOwnOrder(shard int, seq uint64) {
	unwrap(v).ExposeOwnOrder(shard, seq)
}

//go:noinline
func (v *Views) HasOrder(project uint32, name []byte) (bool, error) {
	return unwrap(v).HasOrder(project, name)
}

//go:noinline
func (v *Views) HasRedemptions(project uint32, name []byte) (bool, error) {
	return unwrap(v).HasRedemptions(project, name)
}

//go:noinline
func (v *Views) HasReports() bool {
	return unwrap(v).HasReports()
}

//go:noinline
func (v *Views) IndexesDuplicates() bool {
	return unwrap(v).IndexesDuplicates()
}

//go:noinline
func (v *Views) Liability(q views.LiabilityQuery) (list []views.Liability, asOf int64, err error) {
	return unwrap(v).Liability(q)
}

//go:noinline
func (v *Views) List(q views.ListQuery) (page views.ListPage, err error) {
	return unwrap(v).List(q)
}

//go:noinline
func (v *Views) Notify(shard int) {
	unwrap(v).Notify(shard)
}

//go:noinline
func (v *Views) locateRedemptions(shardAt int, project uint32, name []byte) (views.Located, error) {
	return unwrap(v).LocateRedemptions(shardAt, project, name)
}

//go:noinline
func (v *Views) locateReversal(shardAt int, kind journal.Kind, of coupon.ID) (views.Located, error) {
	return unwrap(v).LocateReversal(shardAt, kind, of)
}

//go:noinline
func (v *Views) Order(project uint32, name []byte) (o views.OrderRecords, err error) {
	return unwrap(v).Order(project, name)
}

//go:noinline
func (v *Views) OrderChanges(project uint32, name []byte) (refs []views.Ref, all bool, err error) {
	return unwrap(v).OrderChanges(project, name)
}

//go:noinline
func (v *Views) OwedOn(cards []*views.OwedCard, until int64) error {
	return unwrap(v).OwedOn(cards, until)
}

//go:noinline
func (v *Views) Paused() bool {
	return unwrap(v).Paused()
}

//go:noinline
func (v *Views) ProjectCounts(project uint32) (c views.Counts, asOf int64, err error) {
	return unwrap(v).ProjectCounts(project)
}

//go:noinline
func (v *Views) RecentOrder(ctx context.Context, project uint32, name []byte, seq uint64) (views.OrderRecords, bool) {
	return unwrap(v).RecentOrder(ctx, project, name, seq)
}

//go:noinline
func (v *Views) RoughPast(project uint32, order []byte, ids ...coupon.ID) (c views.Counts, err error) {
	return unwrap(v).RoughPast(project, order, ids...)
}

//go:noinline
func (v *Views) Spans(project, campaign uint32, edges []int64) (spans []views.Bucket, asOf int64, err error) {
	return unwrap(v).Spans(project, campaign, edges)
}

//go:noinline
func (v *Views) flush() error {
	return unwrap(v).Flush()
}

//go:noinline
func (v *Views) stalled() bool {
	return unwrap(v).Stalled()
}

//go:noinline
func (v *Views) Takings(project uint32, from, until int64) (map[views.TakingsOf]*views.Takings, error) {
	return unwrap(v).Takings(project, from, until)
}

//go:noinline
func (v *Views) WaitFor(ctx context.Context, shard int, seq uint64) error {
	return unwrap(v).WaitFor(ctx, shard, seq)
}

//go:noinline
func (v *Views) WaitForReports(ctx context.Context, shard int, seq uint64) error {
	return unwrap(v).WaitForReports(ctx, shard, seq)
}

//go:noinline
func (v *Views) Watermark(shard int) (seq uint64, stamp int64) {
	return unwrap(v).Watermark(shard)
}
