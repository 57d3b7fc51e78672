package views

import (
	"encoding/binary"
	"fmt"
	"iter"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// create projects a new code. Every code is issued by a record, so the running count is its
// shard-wide ordinal.
func (p *projector) create(rec *journal.Record) error {
	if journal.HasField(rec.Details, journal.TagTier) { // promotion tiers are not listed
		return p.issuedUpTo(p.mark.codes + 1)
	}
	if err := p.issued(rec, run{count: 1, seq: rec.Seq, stamp: rec.Stamp, first: p.mark.codes}); err != nil {
		return err
	}
	c := classOther
	if rec.Flags&journal.RecordIsGift != 0 {
		c = classLedger
	}
	if err := p.appendToCode(rec, c); err != nil {
		return err
	}
	if err := p.cardMoved(rec); err != nil {
		return err
	}
	if rec.Flags&journal.RecordOff != 0 {
		if err := p.toggle(rec, true); err != nil {
			return err
		}
	}
	return p.assign(rec, rec.Customer)
}

// imported projects a chunk of codes as one run.
func (p *projector) imported(rec *journal.Record) error {
	if rec.Uses <= 0 {
		return nil
	}
	if err := p.issued(rec, run{count: rec.Uses, seq: rec.Seq, stamp: rec.Stamp, first: uint64(rec.Ordinal)}); err != nil {
		return err
	}
	if err := p.cardsIssued(rec); err != nil {
		return err
	}
	return journal.EachMarked(rec, func(m journal.Marked) error { return p.marked(rec, m) })
}

// marked projects the initial disabled state and holder of one imported code.
func (p *projector) marked(rec *journal.Record, m journal.Marked) error {
	slot, ordinal, ok := p.src.Place(rec.Ordinal + m.Offset)
	if !ok {
		return unreadable("the position of an imported code")
	}
	single := *rec
	single.ID.Slot, single.Ordinal = slot, ordinal
	if m.Off {
		if err := p.toggle(&single, true); err != nil {
			return err
		}
	}
	return p.assign(&single, m.Holder)
}

func (p *projector) issued(rec *journal.Record, r run) error {
	if err := p.issuedUpTo(r.first + uint64(r.count)); err != nil {
		return err
	}
	for _, s := range [...]scope{projectScope(rec.Project), campaignScope(rec.Project, rec.Campaign)} {
		if _, err := p.append(s, classCodes, r); err != nil {
			return err
		}
	}
	if err := p.minuteOfCodes(rec, func(m *Bucket) { m.Issued += r.count }); err != nil {
		return err
	}
	return p.countCodes(rec, func(c *Counts) { c.Issued += r.count })
}

func (p *projector) countCodes(rec *journal.Record, f func(*Counts)) error {
	if err := p.count(projectScope(rec.Project), f); err != nil {
		return err
	}
	return p.count(campaignScope(rec.Project, rec.Campaign), f)
}

// appendToCode adds a record to its code's list, and a ledger record also to the campaign's and
// project's.
func (p *projector) appendToCode(rec *journal.Record, c class) error {
	scopes := []scope{codeScope(rec.Project, placeOf(rec))}
	if c == classLedger {
		scopes = append(scopes, projectScope(rec.Project))
		if rec.Campaign != 0 {
			scopes = append(scopes, campaignScope(rec.Project, rec.Campaign))
		}
	}
	for _, s := range scopes {
		if _, err := p.append(s, c, entryOf(rec)); err != nil {
			return err
		}
	}
	return nil
}

// change projects a change to one code other than a redemption or rollback.
func (p *projector) change(rec *journal.Record) error {
	c := classOther
	if rec.Kind == journal.KindBalance || rec.Kind == journal.KindExpire {
		c = classLedger
	}
	if err := p.appendToCode(rec, c); err != nil {
		return err
	}
	if _, ok := rec.Earned(); ok {
		if _, err := p.append(p.orders.scope(rec.Project, rec.OrderName()), classLedger, entryOf(rec)); err != nil {
			return err
		}
	}
	p.scopes = formerScopes(p.scopes[:0], rec)
	for _, s := range p.scopes {
		if _, err := p.append(s, c, entryOf(rec)); err != nil {
			return err
		}
	}
	switch rec.Kind {
	case journal.KindEnable:
		if err := p.countCodes(rec, func(c *Counts) { c.ValidityChanged++ }); err != nil {
			return err
		}
		return p.toggle(rec, rec.Flags&journal.RecordOff != 0)
	case journal.KindUpdate:
		return p.update(rec)
	case journal.KindDelete:
		return p.delete(rec)
	default:
		if err := p.cardMoved(rec); err != nil {
			return err
		}
		return p.countCodes(rec, func(c *Counts) {
			c.CreditsIn += max(rec.Money(), 0)
			c.CreditsOut += max(-rec.Money(), 0)
		})
	}
}

// update projects the indexed fields named by the record's set and cleared masks.
func (p *projector) update(rec *journal.Record) error {
	masks := journal.DetailOf(rec.Details, journal.TagChanged)
	if len(masks) != 4 {
		return nil
	}
	set := tables.SpecMask(binary.LittleEndian.Uint16(masks))
	cleared := tables.SpecMask(binary.LittleEndian.Uint16(masks[2:]))
	if (set|cleared)&tables.SpecDisabled != 0 {
		if err := p.toggle(rec, set&tables.SpecDisabled != 0); err != nil {
			return err
		}
	}
	if (set|cleared)&tables.SpecLimit != 0 {
		if err := p.countCodes(rec, func(c *Counts) { c.LimitsChanged++ }); err != nil {
			return err
		}
	}
	if (set|cleared)&(tables.SpecDisabled|tables.SpecUntil) != 0 {
		if err := p.countCodes(rec, func(c *Counts) { c.ValidityChanged++ }); err != nil {
			return err
		}
	}
	if (set|cleared)&tables.SpecHolder == 0 {
		return nil
	}
	if _, err := p.unassign(rec.Project, rec.Campaign, placeOf(rec)); err != nil {
		return err
	}
	return p.assign(rec, rec.Customer)
}

func (p *projector) state(campaign uint32, place Place) (*codeState, error) {
	p.key = appendCode(p.key[:0], p.shard, campaign, place)
	return p.states.edit(p.db, p.key)
}

// toggle disables or enables a code. It is idempotent.
func (p *projector) toggle(rec *journal.Record, off bool) error {
	st, err := p.state(rec.Campaign, placeOf(rec))
	if err != nil || st.disabled == off {
		return err
	}
	st.disabled = off
	by := int64(1)
	if !off {
		by = -1
	}
	return p.countCodes(rec, func(c *Counts) { c.Disabled += by })
}

// assign assigns a code to holder, unless holder is zero.
func (p *projector) assign(rec *journal.Record, holder coupon.ID) error {
	if holder == (coupon.ID{}) {
		return nil
	}
	r := entryOf(rec)
	r.first = packHeld(rec.Campaign, placeOf(rec))
	pos, err := p.append(customerScope(rec.Project, holder), classCodes, r)
	if err != nil {
		return err
	}
	st, err := p.state(rec.Campaign, placeOf(rec))
	if err != nil {
		return err
	}
	st.holder, st.held = holder, pos
	return p.countCodes(rec, func(c *Counts) { c.Held++ })
}

// unassign unassigns a code and reports whether it is disabled.
func (p *projector) unassign(project, campaign uint32, place Place) (off bool, err error) {
	st, err := p.state(campaign, place)
	if err != nil || st.holder == (coupon.ID{}) {
		return err == nil && st.disabled, err
	}
	held, s := st.held, customerScope(project, st.holder)
	st.holder, st.held = coupon.ID{}, 0
	off = st.disabled
	rec := journal.Record{Project: project, Campaign: campaign}
	if err := p.countCodes(&rec, func(c *Counts) { c.Held-- }); err != nil {
		return off, err
	}
	return off, p.markRange(s, classCodes, held, held+1)
}

// delete takes a code out of every list of codes.
func (p *projector) delete(rec *journal.Record) error {
	off, err := p.unassign(rec.Project, rec.Campaign, placeOf(rec))
	if err != nil {
		return err
	}
	if off {
		if err := p.toggle(rec, false); err != nil {
			return err
		}
	}
	seq, offset, err := p.issueOf(rec)
	if err != nil {
		return err
	}
	if _, err := p.markSeq(campaignScope(rec.Project, rec.Campaign), classCodes, seq, offset); err != nil {
		return err
	}
	if _, err := p.markSeq(projectScope(rec.Project), classCodes, seq, offset); err != nil {
		return err
	}
	if err := p.cardDeleted(rec); err != nil {
		return err
	}
	return p.countCodes(rec, func(c *Counts) { c.Deleted++ })
}

// issueOf returns the record that issued a code and the code's offset in it, scanning at most
// coupon.ImportChunkCodesMax. Both are immutable (V1).
func (p *projector) issueOf(rec *journal.Record) (seq uint64, offset int64, err error) {
	var look shard.Look
	place := placeOf(rec)
	p.src.Look(&shard.Query{Project: rec.Project, ByPlace: true, Slot: place.Slot, Ordinal: place.Ordinal}, &look)
	if !look.View.Found {
		return 0, 0, unreadable("the creation of the code")
	}

	// The list has what is needed of that record (V9). The code of a promotion tier is not listed.
	issue, isListed, err := p.find(projectScope(rec.Project), classCodes, look.View.IssueSeq)
	if err != nil || !isListed || issue.count == 1 {
		return look.View.IssueSeq, 0, err
	}

	// A job deletes codes roughly in order, so the search starts at the previous result.
	for i := range outwardFrom(p.lastOffset, issue.count) {
		slot, ordinal, ok := p.src.Place(uint32(issue.first) + uint32(i))
		if !ok {
			return 0, 0, unreadable("the position of an imported code")
		}
		if (Place{slot, ordinal}) == place {
			p.lastOffset = i
			return issue.seq, i, nil
		}
	}
	return 0, 0, fmt.Errorf("views: record %d is about a code that its record did not issue", rec.Seq)
}

// outwardFrom yields each number below n once, in order of its distance from start. It wraps around.
func outwardFrom(start, n int64) iter.Seq[int64] {
	return func(yield func(int64) bool) {
		for step := range n {
			distance := (step + 1) / 2
			if step%2 == 0 {
				distance = n - distance
			}

			if !yield((start + distance) % n) {
				return
			}
		}
	}
}
