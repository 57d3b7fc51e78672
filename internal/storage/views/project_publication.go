package views

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/journal"
)

// publicationScope identifies the publications with a source ID.
func publicationScope(project uint32, source []byte) scope {
	return orderScope(project, append([]byte("\x00publication\x00"), source...))
}

// publish lists a publication and assigns its codes to the holder.
func (p *projector) publish(rec *journal.Record) error {
	p.scopes = append(p.scopes[:0], projectScope(rec.Project), customerScope(rec.Project, rec.Customer))
	if rec.Campaign != 0 {
		p.scopes = append(p.scopes, campaignScope(rec.Project, rec.Campaign))
	}
	if source := journal.DetailOf(rec.Details, journal.TagTracking); len(source) > 0 {
		p.scopes = append(p.scopes, publicationScope(rec.Project, source))
	}
	codes := journal.Published(nil, rec)
	for _, code := range codes {
		p.scopes = append(p.scopes, codeScope(rec.Project, Place(code)))
	}
	for _, s := range p.scopes {
		if _, err := p.append(s, classPublications, entryOf(rec)); err != nil {
			return err
		}
	}
	if err := p.minuteOfCodes(rec, func(m *Bucket) { m.HandedOut += int64(len(codes)) }); err != nil {
		return err
	}
	if rec.Flags&journal.RecordShared != 0 {
		return nil // shared codes have no holder
	}
	for _, code := range codes {
		single := *rec
		single.ID.Slot, single.Ordinal = code.Slot, code.Ordinal
		if _, err := p.unassign(rec.Project, rec.Campaign, Place(code)); err != nil {
			return err
		}
		if err := p.assign(&single, rec.Customer); err != nil {
			return err
		}
	}
	return nil
}

// isAbout reports whether rec involves code.
func isAbout(rec *journal.Record, code Place) bool {
	switch rec.Kind {
	case journal.KindPublish:
		return slices.Contains(journal.Published(nil, rec), journal.CodePlace(code))
	case journal.KindHappening:
		by, ok := rec.Referred()
		return ok && by.Code == journal.CodePlace(code)
	}
	return placeOf(rec) == code
}
