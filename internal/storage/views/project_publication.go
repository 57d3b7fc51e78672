package views

import (
	"slices"

	"github.com/scrip-engine/scrip/shard"
)

// publicationScope identifies the publications with a source ID.
func publicationScope(project uint32, source []byte) scope {
	return orderScope(project, append([]byte("\x00publication\x00"), source...))
}

// publish lists a publication and assigns its codes to the holder.
func (p *projector) publish(rec *shard.Record) error {
	p.scopes = append(p.scopes[:0], projectScope(rec.Project), customerScope(rec.Project, rec.Customer))
	if rec.Campaign != 0 {
		p.scopes = append(p.scopes, campaignScope(rec.Project, rec.Campaign))
	}
	if source := shard.DetailOf(rec.Details, shard.TagTracking); len(source) > 0 {
		p.scopes = append(p.scopes, publicationScope(rec.Project, source))
	}
	codes := shard.Published(nil, rec)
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
	if rec.Flags&shard.RecordShared != 0 {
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
func isAbout(rec *shard.Record, code Place) bool {
	switch rec.Kind {
	case shard.KindPublish:
		return slices.Contains(shard.Published(nil, rec), shard.CodePlace(code))
	case shard.KindHappening:
		by, ok := rec.Referred()
		return ok && by.Code == shard.CodePlace(code)
	}
	return placeOf(rec) == code
}
