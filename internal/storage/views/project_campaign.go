package views

import (
	"encoding/binary"

	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/internal/journal"
)

// deleteBatchSize bounds the code states cleared per batch. A campaign may have millions.
const deleteBatchSize = 2048

// campaign removes a deleted campaign's codes from all lists. Code states are cleared first, in
// bounded batches; the remaining states track the progress.
func (p *projector) campaign(rec *journal.Record) (whole bool, err error) {
	if rec.Flags&journal.RecordEnd == 0 {
		return true, nil
	}
	if whole, err = p.clearCodeStates(rec); err != nil || !whole {
		return whole, err
	}
	own := campaignScope(rec.Project, rec.Campaign)
	l, err := p.open(own, classCodes)
	if err != nil {
		return false, err
	}
	defer l.close()
	live := l.head.n - l.head.marked
	if err := p.markRuns(l, projectScope(rec.Project)); err != nil {
		return false, err
	}
	if err := p.writeOffCampaign(rec); err != nil {
		return false, err
	}
	if err := p.markRange(own, classCodes, 0, l.head.n); err != nil {
		return false, err
	}
	return true, p.countCodes(rec, func(c *Counts) { c.Deleted += live })
}

// startsBatch reports whether rec reads the store directly and therefore requires a commit first.
func startsBatch(rec *journal.Record) bool {
	return rec.Kind == journal.KindCampaign && rec.Flags&journal.RecordEnd != 0
}

// clearCodeStates clears up to deleteBatchSize code states. All are in the store; see startsBatch.
func (p *projector) clearCodeStates(rec *journal.Record) (whole bool, err error) {
	prefix := appendCampaignCodes(nil, p.shard, rec.Campaign)
	var locations []Place
	it, err := committedStore{p.db, p}.NewIter(&pebble.IterOptions{LowerBound: prefix, UpperBound: prefixEnd(prefix)})
	if err != nil {
		return false, err
	}
	for ok := it.First(); ok && len(locations) <= deleteBatchSize; ok = it.Next() {
		at := it.Key()[len(prefix):]
		locations = append(locations, Place{binary.BigEndian.Uint16(at), binary.BigEndian.Uint32(at[2:])})
	}
	if err := it.Close(); err != nil {
		return false, err
	}
	whole = len(locations) <= deleteBatchSize
	for _, place := range locations[:min(len(locations), deleteBatchSize)] {
		off, err := p.unassign(rec.Project, rec.Campaign, place)
		if err != nil {
			return false, err
		}
		st, err := p.state(rec.Campaign, place)
		if err != nil {
			return false, err
		}
		*st = codeState{}
		if !off {
			continue
		}
		if err := p.countCodes(rec, func(c *Counts) { c.Disabled-- }); err != nil {
			return false, err
		}
	}
	return whole, nil
}

// markRuns marks the runs of l in the code list of s. Consecutive runs, as from an import, need no
// search.
func (p *projector) markRuns(l *list, s scope) error {
	other, err := p.open(s, classCodes)
	if err != nil {
		return err
	}
	defer other.close()
	var next int64
	for pos := int64(0); pos < l.head.n; {
		var r, o run
		if err := l.at(pos, &r); err != nil {
			return err
		}
		if next < other.head.n {
			if err := other.at(next, &o); err != nil {
				return err
			}
		}
		if o.seq != r.seq {
			if next, err = other.firstFrom(r.seq); err != nil {
				return err
			}
			if err := other.at(next, &o); err != nil {
				return err
			}
		}
		if o.seq != r.seq {
			return errFormat
		}
		if err := p.markRange(s, classCodes, o.start, o.end()); err != nil {
			return err
		}
		pos, next = r.end(), o.end()
	}
	return nil
}
