package catalog

import (
	"encoding/binary"
	"iter"
	"strings"
)

// A row of a price list is a promotion with a Listing. Pricing decides among the rows that overlap. The catalog only
// derives the dates of rows that newer ones replace, so that those leave the live indexes (docs/adr/0083).

// Listing places a promotion in a price list. It is immutable.
type Listing struct {
	// List is the ordinal of the list's plan, and so follows the order of uploads. ApplyPlan sets it if it is zero,
	// unless the row IsAdopted.
	List uint32 `json:"list,omitempty"`
	// Place ranks the rows of one list that overlap. The highest sets the price.
	Place uint16 `json:"place,omitempty"`
	// IsAdopted marks a row from before format 8. It precedes all numbered lists.
	IsAdopted bool `json:"adopted,omitempty"`
	// Newest marks a row that was listed while the newest list set the price. It does not count as a promotion tier.
	Newest bool `json:"newest,omitempty"`

	// Subject identifies the row's products and stores, and Terms its type and conditions.
	Subject string `json:"subject"`
	Terms   string `json:"terms,omitempty"`

	// Cover is set if the row was added beside those of earlier lists, instead of editing them. It can then share its
	// name and source ID with them.
	Cover *Cover `json:"cover,omitempty"`

	// Withdrawn marks a row whose list was undone.
	Withdrawn bool `json:"withdrawn,omitempty"`
	// Own has the campaign's dates, while it has others because it is replaced or withdrawn.
	Own *Dates `json:"own,omitempty"`
}

// Dates are a validity interval [Start, End), in which 0 is unbounded.
type Dates struct {
	Start int64 `json:"start,omitempty"`
	End   int64 `json:"end,omitempty"`
}

// Cover states which earlier rows of its subject a row replaces, and when. Later edits of the row do not change it, so
// that stopping a price never brings back an older one.
type Cover struct {
	Dates
	InStore  bool        `json:"in_store,omitempty"`
	Replaces Replacement `json:"replaces,omitempty"`
}

// Replacement selects earlier rows by their terms. The zero value selects none.
type Replacement string

// Values of Replacement.
const (
	ReplacesAlike Replacement = "alike" // those with the same Listing.Terms
	ReplacesAll   Replacement = "all"
)

// Adoption gives a row from before format 8 a Listing, so that a new row of the same subject can replace it.
type Adoption struct {
	Campaign uint32 `json:"campaign"`
	Terms    string `json:"terms,omitempty"`
}

// SharesIDs reports whether the row has a Cover. l may be nil.
func (l *Listing) SharesIDs() bool { return l != nil && l.Cover != nil }

func (l *Listing) isWithdrawn() bool { return l != nil && l.Withdrawn }

func (l *Listing) isNewest() bool { return l != nil && l.Newest }

func (l *Listing) check(c *checker) {
	c.word("listing.subject", l.Subject)
	c.wordOrNone("listing.terms", l.Terms)
}

// OwnDates returns the dates that a campaign has unless a price list replaces it.
func (m *Campaign) OwnDates() Dates {
	if m.Listing != nil && m.Listing.Own != nil {
		return *m.Listing.Own
	}

	return Dates{m.Start, m.End}
}

// ownEditedDates makes the dates of an edited row its own, if they differ from those of old.
func (m *Campaign) ownEditedDates(old *Campaign) {
	if m.Listing == nil || m.Start == old.Start && m.End == old.End {
		return
	}

	listing := *m.Listing
	listing.Own, listing.Withdrawn = nil, false
	m.Listing = &listing
}

// sharedPrefix begins the index keys of the rows that share a name, source ID or subject.
func sharedPrefix(project uint32, name string) string { return keyName(project, name) + "\x00" }

// sharedKey orders such rows from the oldest list to the newest.
func (m *Campaign) sharedKey(name string) string {
	return string(binary.BigEndian.AppendUint64([]byte(sharedPrefix(m.Project, name)), keyPair(m.Listing.List, m.Ordinal)))
}

// indexKey returns the key of the campaign's name or source ID.
func (m *Campaign) indexKey(name string) string {
	if m.Listing.SharesIDs() {
		return m.sharedKey(name)
	}

	return keyName(m.Project, name)
}

// sharing iterates over the rows that have a sharedKey of name, newest first.
func sharing(index nameTree[Campaign], project uint32, name string) iter.Seq[*Campaign] {
	return func(yield func(*Campaign) bool) {
		prefix := sharedPrefix(project, name)

		index.Descend(keyName(project, name)+"\x01", func(key string, m *Campaign) bool {
			return strings.HasPrefix(key, prefix) && yield(m)
		})
	}
}

// CampaignsBySourceID iterates over the undeleted campaigns with a source ID, newest first. Only rows of price lists
// can share one.
func (v View) CampaignsBySourceID(project uint32, sourceID string) iter.Seq[*Campaign] {
	return func(yield func(*Campaign) bool) {
		for m := range sharing(v.r.campaignSources, project, sourceID) {
			if !yield(m) {
				return
			}
		}

		if m, ok := v.r.campaignSources.Get(keyName(project, sourceID)); ok {
			yield(m)
		}
	}
}

// newestRow returns the first row that is not withdrawn, or else the first.
func newestRow(rows iter.Seq[*Campaign]) (newest *Campaign, found bool) {
	for m := range rows {
		if !m.Listing.isWithdrawn() {
			return m, true
		}

		if !found {
			newest, found = m, true
		}
	}

	return newest, found
}

// TakenIDs reports whether another campaign prevents the creation of m by having its name or source ID.
func (v View) TakenIDs(m *Campaign) (name, sourceID bool) {
	if m.Listing.SharesIDs() {
		return false, false
	}

	_, name = v.r.campaignNames.Get(keyName(m.Project, m.Name))

	if m.Listing != nil { // a newer list may have been approved first
		_, sourceID = v.r.campaignSources.Get(keyName(m.Project, m.SourceID))
	} else {
		_, sourceID = v.CampaignBySourceID(m.Project, m.SourceID)
	}

	return name, sourceID
}

// indexListing keeps a deleted row, which still replaces earlier ones.
func (r *root) indexListing(old, m *Campaign) {
	if old != nil && old.Listing != nil {
		r.listings = r.listings.Delete(old.sharedKey(old.Listing.Subject))
	}

	if m.Listing != nil {
		r.listings = r.listings.Put(m.sharedKey(m.Listing.Subject), m)
	}
}
