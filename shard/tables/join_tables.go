package tables

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// joinRest joins everything but the records and the order of creation.
func (j *Joining) joinRest() error {
	s := j.joined
	defer s.Tx.Commit()

	budget := int64(0)

	for _, l := range j.logs {
		from := l.State
		if err := j.joinSlots(from); err != nil {
			return err
		}

		budget += from.Budget.limit.Load()
		s.Clock.Set(max(s.Clock.Now(), from.Clock.Now()))

		for _, bucket := range from.Conflicts.cancelled.list() {
			s.Conflicts.cancelled.set(uint64(bucket))
		}

		for i := range from.Customers.merges.n {
			s.Customers.addMerge(from.Customers.mergeAt(i))
		}

		if seq, until := from.Journal.Early(); seq != 0 {
			s.Journal.early.set(j.archived, max(until, s.Journal.early.until.Load()))
		}

		j.joinCampaigns(l)
		j.joinJobs(l)
	}

	s.Budget.SetLimit(min(budget, BudgetBytesMax))
	s.Journal.SetGeneration(j.logs[0].State.Journal.Generation())
	s.Receipts.cursors = sweepCursors{j.archived + 1, j.archived + 1}
	s.Jobs.rows = s.Jobs.rows[max(0, len(s.Jobs.rows)-JobsMax):] // evict the oldest

	j.joinErasures()
	j.joinReservations()

	return nil
}

// joinSlots adopts a log's rows without copying them out of their arenas.
func (j *Joining) joinSlots(from *Set) error {
	for slot := range uint16(coupon.Slots) {
		codes, uses := &from.Codes.slots[slot], &from.Uses.slots[slot]
		customers, meters := &from.Customers.slots[slot], &from.Meters.slots[slot]

		switch {
		case from.config.Slots.Owns(slot):
			j.joined.Codes.slots[slot] = *codes
			j.joined.Uses.slots[slot] = *uses
			j.joined.Customers.slots[slot] = *customers
			j.joined.Meters.slots[slot] = *meters
			j.joined.Journal.slots[slot] = from.Journal.slots[slot]
			j.joined.releaseSlot(slot) // drops any undo of the log
		case codes.rows.n|uses.rows.n|customers.rows.n|customers.names.n|meters.rows.n != 0:
			return fmt.Errorf("the log from slot %d on has rows on slot %d of another: %w", from.config.Slots.First, slot, codec.ErrFormat)
		}
	}

	return nil
}

// joinCampaigns raises the fences and sums the counters. Terms are equal in all logs, since no change
// is in progress.
func (j *Joining) joinCampaigns(l *joinedLog) {
	from, joined := &l.State.Campaigns, &j.joined.Campaigns

	for project, fence := range from.fences {
		joined.fences.raise(uint32(project), fence)
	}

	for project, fence := range from.softFences {
		joined.softFences.raise(uint32(project), fence)
	}

	joined.extend(uint32(len(from.rows) - 1))

	for ordinal, c := range from.rows {
		if c == nil {
			continue
		}

		if joined.rows[ordinal] == nil {
			joined.rows[ordinal] = &campaignRow{Campaign: c.Campaign}
		}

		merged := joined.rows[ordinal]
		merged.fence = max(merged.fence, c.fence)
		merged.Ended, merged.endedAt = merged.Ended || c.Ended, max(merged.endedAt, c.endedAt)

		// The logs began counting at different times. Use the latest: it may leave a rolled-back
		// use counted, but never refunds an uncounted one.
		merged.countedFrom = max(merged.countedFrom, l.fromOn(c.countedFrom))

		sums := merged.list()
		for i, counter := range c.list() {
			addSaturating(sums[i], *counter)
		}
	}
}

// joinJobs sums job progress. No job is active.
func (j *Joining) joinJobs(l *joinedLog) {
	for _, job := range l.State.Jobs.rows {
		merged, _ := j.joined.Jobs.Get(job.ID)
		merged.Chunk += job.Chunk
		merged.Created += job.Created
		merged.Failed += job.Failed
		merged.Last = max(merged.Last, l.seqOf(job.Last))

		j.joined.Jobs.upsert(merged)
	}
}

func (j *Joining) joinErasures() {
	var all []Forgotten

	for _, l := range j.logs {
		for i := range l.State.Customers.Erasures() {
			all = append(all, l.State.Customers.Erasure(i))
		}
	}

	slices.SortStableFunc(all, func(a, b Forgotten) int { return cmp.Compare(a.Stamp, b.Stamp) })

	for _, erasure := range all {
		j.joined.Customers.addErasure(erasure)
	}
}

// joinReservations copies unexpired reservations. A session present in two logs keeps the later one.
func (j *Joining) joinReservations() {
	joined := &j.joined.Reservations

	for _, l := range j.logs {
		for res := range l.State.Reservations.All() {
			other := joined.Get(res.session.Name)

			isLatest := other == nil || other.session.Until < res.session.Until
			if isLatest && res.session.Until > j.joined.Clock.Now() {
				joined.Replace(other, res)
			}
		}
	}
}
