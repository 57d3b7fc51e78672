package shard

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"maps"
	"slices"

	"github.com/scrip-engine/scrip/coupon"
)

func (j *Joining) joinRest() error {
	s := j.joined
	budget := int64(0)
	for _, l := range j.logs {
		if err := j.joinSlots(l.State); err != nil {
			return err
		}
		s.now, budget = max(s.now, l.State.now), budget+l.State.budget.Load()
		s.growMeta(uint32(len(l.State.campaigns)-1), uint32(len(l.State.fences)-1))
		for project, fence := range l.State.fences {
			s.fences[project] = max(s.fences[project], fence)
		}
		for project, fence := range l.State.softFences {
			s.softFences.raise(uint32(project), fence)
		}
		for _, place := range l.State.cancelled.list() {
			s.cancelled.set(uint64(place))
		}
		for i := range l.State.merges.n {
			_, row := s.merges.add(s.common, mergeRowBytes)
			copy(row, l.State.merges.at(l.State.common, i, mergeRowBytes))
		}
		if seq, until := l.State.EarlyArchive(); seq != 0 {
			s.early.set(j.archived, max(until, s.early.until.Load()))
		}
		j.joinCampaigns(l)
		j.joinJobs(l)
	}
	s.budget.Store(min(budget, BudgetBytesMax))
	s.generation.Store(j.logs[0].State.generation.Load())
	s.sweepAt = [2]uint64{j.archived + 1, j.archived + 1}
	s.jobOrder = slices.Sorted(maps.Keys(s.jobs))
	s.jobOrder = s.jobOrder[max(0, len(s.jobOrder)-jobsMax):] // evict the oldest
	j.joinErasures()
	j.joinReservations()
	return nil
}

// joinSlots adopts a log's tables without copying them out of their arenas.
func (j *Joining) joinSlots(from *Shard) error {
	for slot := range uint16(coupon.Slots) {
		t := &from.slots[slot]
		switch {
		case from.owns(slot):
			j.joined.slots[slot] = *t
		case t.codes.n|t.uses.n|t.customers.n|t.meters.n|t.names.n != 0:
			return fmt.Errorf("the log from slot %d on has rows on slot %d of another: %w", from.cfg.First, slot, ErrFormat)
		}
	}
	return nil
}

// joinCampaigns sums the counters. Terms are equal in all logs, since no change is in progress.
func (j *Joining) joinCampaigns(l *joinedLog) {
	for ordinal, c := range l.State.campaigns {
		if c == nil {
			continue
		}
		merged := j.joined.campaigns[ordinal]
		if merged == nil {
			merged = &campaignState{Campaign: c.Campaign}
			j.joined.campaigns[ordinal] = merged
		}
		merged.fence, merged.endedAt, merged.Ended = max(merged.fence, c.fence), max(merged.endedAt, c.endedAt), merged.Ended || c.Ended
		// The logs began counting at different times. Use the latest: it may leave a rolled-back
		// use counted, but never refunds an uncounted one.
		merged.countedFrom = max(merged.countedFrom, l.fromOn(c.countedFrom))
		sums := merged.Counters.list()
		for i, v := range c.Counters.list() {
			addSaturating(sums[i], *v)
		}
	}
}

// joinJobs sums job progress. No job is active.
func (j *Joining) joinJobs(l *joinedLog) {
	for _, id := range l.State.jobOrder {
		job, merged := l.State.jobs[id], j.joined.jobs[id]
		if merged == nil {
			merged = &jobState{}
			j.joined.jobs[id] = merged
		}
		merged.chunk, merged.created, merged.failed = merged.chunk+job.chunk, merged.created+job.created, merged.failed+job.failed
		merged.last = max(merged.last, l.seqOf(job.last))
	}
}

func (j *Joining) joinErasures() {
	var all []Forgotten
	for _, l := range j.logs {
		for i := range l.State.erasures.n {
			gone, _ := l.State.Forgotten(i)
			all = append(all, gone)
		}
	}
	slices.SortStableFunc(all, func(a, b Forgotten) int { return cmp.Compare(a.Stamp, b.Stamp) })
	for _, gone := range all {
		j.joined.recordErasure(gone.ID, gone.Stamp)
	}
}

// joinReservations copies unexpired reservations. A session present in two logs keeps the later
// one.
func (j *Joining) joinReservations() {
	s := j.joined
	for _, l := range j.logs {
		for _, h := range l.State.reservations.queue {
			if other := s.reservations.byName[h.name]; h.until > s.now && (other == nil || other.until < h.until) {
				s.swapReservationLocked(other, h)
			}
		}
	}
}

// renumber rewrites the record references and the lower bound in p.
func (p termsHistory) renumber(exact, fromOn func(uint64) uint64) {
	if len(p) == 0 {
		return
	}
	le := binary.LittleEndian
	le.PutUint64(p, exact(p.changed()))
	le.PutUint64(p[8:], fromOn(p.counted()))
	for rest := p[historyFixedBytes:]; len(rest) > 0; {
		e, next, ok := rest.entry()
		if !ok {
			return
		}
		le.PutUint64(rest, exact(e.until))
		rest = next
	}
}
