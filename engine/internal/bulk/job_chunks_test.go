package bulk

import (
	"context"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Without this the job of a campaign that is deleted meanwhile asks for its chunk for
// ever, and keeps its place from other jobs.
func TestChunkOfDeletedCampaignResolves(t *testing.T) {
	w := newWorld(t, 1)
	w.TenPercent("ten", "", "")
	p := domain.ProjectOf(&w.Call, w.Core.Catalog.View())
	ask := func(chunk uint32, text string, want coupon.Outcome, replayed bool) {
		t.Helper()
		ref := w.Domain.Resolve(p, text, nil)
		q := &shard.Import{Project: p.Ordinal, Campaign: 1, Rules: ref.Query.Rules, Job: 99, Chunk: chunk,
			Codes: []tables.NewCode{{Hash: ref.Query.Hash, Issued: []byte(text)}}}
		r, err := w.Jobs.IssueChunk(context.Background(), 0, q)
		w.OK(err)
		if r.Outcome != want || r.Replayed != replayed {
			t.Errorf("chunk %d: %+v, want %v, replayed %v", chunk, r, want, replayed)
		}
	}
	ask(1, "A", coupon.OK, false)
	_, err := w.Campaigns.DeleteCampaign(context.Background(), w.Call, "ten")
	w.OK(err)
	ask(1, "A", coupon.OK, true)
	ask(2, "B", coupon.ResourceNotFound, false)
	ask(3, "C", coupon.Reevaluate, false) // sent while 2 was on its way
}
