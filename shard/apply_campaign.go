package shard

import (
	"math"
	"sort"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/shard/internal/codec"
)

// campaignState holds a campaign's defaults, fence and counters. It is guarded by meta.
type campaignState struct {
	Campaign
	fence   uint64
	endedAt int64 // replicated time; 0: not ended
	Counters
	// countedFrom is the first record counted per customer, or 0 if that limit never changed.
	countedFrom uint64
	reopened    uint64 // not in snapshots; see Reopened
}

// Counters holds a campaign's totals, in uses and minor units.
type Counters struct {
	codes                 int64 // issued, less deleted
	redeemed, rolledBack  int64
	applied, appliedBack  int64 // discounts granted and refunded
	credits, creditsBack  int64 // gift credits spent and refunded
	creditsIn, creditsOut int64 // balance adjustments
}

func (c *Counters) addRedemption(applied, credits int64) {
	c.redeemed++
	addSaturating(&c.applied, applied)
	addSaturating(&c.credits, credits)
}

// addRefund counts a rollback or a return.
func (c *Counters) addRefund(b *refund) {
	if b.red.IsPast() {
		return // never counted
	}
	addSaturating(&c.creditsBack, b.credits())
	addSaturating(&c.appliedBack, b.amountIn(MeasureDiscount))
	if b.isFinal() && !b.useRemains {
		c.rolledBack++
	}
}

// addSaturating adds v ≥ 0 to sum, saturating. A saturated sum exceeds every limit; see net.
func addSaturating(sum *int64, v int64) {
	if *sum > math.MaxInt64-v {
		*sum = math.MaxInt64
		return
	}
	*sum += v
}

type jobState struct {
	chunk           uint32
	created, failed uint64
	last            uint64 // journal sequence of the newest chunk
}

func (s *Shard) countCampaign(ordinal uint32, f func(*campaignState)) {
	c := s.campaignOf(ordinal)
	if c == nil {
		return
	}
	s.meta.Lock()
	s.saveCampaignUndo(c)
	f(c)
	s.meta.Unlock()
}

// applyCampaign creates or ends a campaign. It is idempotent.
func (s *Shard) applyCampaign(h *Header, body []byte, r *Reply) error {
	var q Campaign
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	if q.Ordinal >= campaignsMax || q.Project >= projectsMax || s.reserveExhausted(recordOverheadMax) {
		r.Outcome = coupon.CapacityExceeded
		return nil
	}
	old := s.campaignOf(q.Ordinal)
	if old != nil && (old.Ended || !q.Ended) {
		r.Replayed = true
		return nil
	}
	// ---- no declines below this line ----
	rec := s.newRecord(h)
	rec.Project, rec.Campaign = q.Project, q.Ordinal
	if q.Ended {
		rec.Flags |= RecordEnd
	}
	p := s.lock(h.Slot)
	s.commit(h.Slot, rec)
	p.mu.Unlock()
	s.meta.Lock()
	defer s.meta.Unlock()
	s.growMeta(q.Ordinal, q.Project)
	if old != nil {
		s.saveCampaignUndo(old)
		old.Ended, old.endedAt = true, s.now
	} else {
		c := &campaignState{Campaign: q, fence: q.CreatedIndex}
		if q.Ended {
			c.endedAt = s.now
		}
		s.campaigns[q.Ordinal] = c
	}
	r.fill(rec)
	return nil
}

// growMeta extends the campaign and fence tables. meta must be held for writing.
func (s *Shard) growMeta(campaign, project uint32) {
	if n := int(campaign) + 1; n > len(s.campaigns) {
		s.campaigns = append(s.campaigns, make([]*campaignState, n-len(s.campaigns))...)
	}
	if n := int(project) + 1; n > len(s.fences) {
		s.fences = append(s.fences, make([]uint64, n-len(s.fences))...)
	}
}

// applyFence raises a fence; a lower one changes nothing (P7).
func (s *Shard) applyFence(_ *Header, body []byte, r *Reply) error {
	var q Fence
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	s.meta.Lock()
	defer s.meta.Unlock()
	switch {
	case q.Scope == FenceProject && q.Ordinal < projectsMax:
		s.growMeta(0, q.Ordinal)
		s.fences[q.Ordinal] = max(s.fences[q.Ordinal], q.Index)
	case q.Scope == FenceSoft && q.Ordinal < projectsMax:
		s.softFences.raise(q.Ordinal, q.Index)
	case q.Scope == FenceCampaign:
		c := s.campaignOf(q.Ordinal)
		if c == nil {
			r.Outcome = coupon.ResourceNotFound
			return nil
		}
		s.saveCampaignUndo(c)
		c.revise(&q, s.journal.rows.len()+1)
		c.fence = max(c.fence, q.Index)
	default:
		r.Outcome = coupon.CapacityExceeded
	}
	return nil
}

// fenceOf returns the higher of the project and campaign fences.
func (s *Shard) fenceOf(project, campaign uint32) uint64 {
	f := s.projectFence(project)
	if c := s.campaignOf(campaign); c != nil {
		f = max(f, c.fence)
	}
	return f
}

// jobFits reports whether another job can be tracked. Only finished jobs are evicted, because
// evicting an active one could apply its chunks twice.
func (s *Shard) jobFits(oldestActive uint64) bool {
	return len(s.jobOrder) < jobsMax || s.jobOrder[0] < oldestActive
}

func (s *Shard) recordProgress(id uint64, chunk uint32, seq, created, failed uint64) {
	s.meta.Lock()
	defer s.meta.Unlock()
	j := s.jobs[id]
	if j == nil {
		if len(s.jobOrder) == jobsMax { // the oldest has finished; see jobFits
			delete(s.jobs, s.jobOrder[0])
			s.jobOrder = s.jobOrder[1:]
		}
		j = &jobState{}
		s.jobs[id] = j
		at := sort.Search(len(s.jobOrder), func(i int) bool { return s.jobOrder[i] > id })
		s.jobOrder = append(s.jobOrder, 0)
		copy(s.jobOrder[at+1:], s.jobOrder[at:])
		s.jobOrder[at] = id
	}
	j.chunk, j.last = chunk, seq
	j.created += created
	j.failed += failed
}
