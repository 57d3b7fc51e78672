package shard

import (
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/shard/tables"
)

// reviveCodes loads the earlier publications that q is compared with, and revives their codes and those of q.
func (pb *publisher) reviveCodes(q *Publish, r *Reply) bool {
	pb.earlier = pb.earlier[:0]

	if !pb.reviver.isNeeded() {
		return true
	}

	if !q.Source.IsZero() {
		found, _ := pb.reviver.carriedPublication(q.Source)
		pb.loadEarlier(q.Source, found, r)
	}

	for _, id := range pb.customers.IDs(q.Customer) {
		pb.loadAssignments(q, id, r)
	}

	return pb.reviver.atAll(q.Codes, r) && pb.reviver.withTexts(q.Project, q.Rules, q.New, r)
}

// loadAssignments loads the entries of one customer ID in the scope of q.
func (pb *publisher) loadAssignments(q *Publish, customer coupon.ID, r *Reply) {
	var previous retired.FoundPublication

	for n := range publicationsMax {
		name := publicationName(q.scope(), customer, n)

		// Entries are numbered without gaps, so a search that found none also covers the later numbers.
		// Concurrent publications to one customer would otherwise keep outdating each other's searches.
		found, isCarried := pb.reviver.carriedPublication(name)
		if !isCarried && !previous.Entry.Exists() {
			found = previous
		}

		if !pb.loadEarlier(name, found, r) {
			return
		}

		previous = found
	}
}

// loadEarlier makes an entry available to publication, revives its code, and reports whether there is one.
func (pb *publisher) loadEarlier(name coupon.Hash, found retired.FoundPublication, r *Reply) (exists bool) {
	entry, isDecided := pb.meters.NewestPublication(name, found)
	if !isDecided {
		askForRetired(r)
		return false
	}

	if entry.Exists() {
		pb.earlier = pb.earlier.With(entry)
		pb.reviver.at(tables.PublicationOf(entry).Code, r)
	}

	return entry.Exists()
}

// publication returns an entry that is resident, or that reviveCodes has loaded.
func (pb *publisher) publication(name coupon.Hash) (p tables.Publication, exists bool) {
	if p, isResident := pb.meters.Publication(name); isResident {
		return p, true
	}

	entry, isListed := pb.earlier.Find(name)

	return tables.PublicationOf(entry), isListed
}
