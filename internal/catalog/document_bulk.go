package catalog

import (
	"encoding/json"
	"strconv"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// PutDocuments writes several documents atomically. Its outcomes are those of PutDocument.
type PutDocuments struct {
	Project   uint32          `json:"project"`
	Documents []DocumentEntry `json:"documents"`
	Fence     FenceScope      `json:"fence,omitempty"`

	// Itemized adds a journal record for each document, as PutDocument does, instead of one for all.
	Itemized bool `json:"itemized,omitempty"`
}

// DocumentEntry is one document of a PutDocuments; see PutDocument for the fields.
type DocumentEntry struct {
	Kind     DocumentKind `json:"kind"`
	Document uint32       `json:"document,omitempty"`
	Basis    uint64       `json:"basis,omitempty"`
	Key      string       `json:"key,omitempty"`
	Parent   uint32       `json:"parent,omitempty"`
	// Within sets the parent to an earlier entry of the command, counted from 1.
	Within int             `json:"within,omitempty"`
	Body   json.RawMessage `json:"body"`
}

// DocumentEntriesMax limits one command to blocking the catalog for tens of milliseconds.
const DocumentEntriesMax = 500

func (*PutDocuments) kind() Kind { return KindPutDocuments }

func (b *PutDocuments) scope() (uint32, string) {
	if len(b.Documents) == 0 {
		return b.Project, ""
	}
	return b.Project, string(rune(b.Documents[0].Kind))
}

func (b *PutDocuments) check() error {
	var c checker
	c.ordinal("project", b.Project)
	c.require(len(b.Documents) > 0 && len(b.Documents) <= DocumentEntriesMax, "documents", "none or too many")
	c.require(b.Fence <= ProjectFence, "fence", "unknown scope")
	for i := range b.Documents {
		d, at := &b.Documents[i], "documents["+strconv.Itoa(i)+"]"
		c.require(d.Kind.known(), at+".kind", "unknown")
		c.text(at+".key", d.Key, 0, RefBytesMax)
		c.require(len(d.Body) > 0, at+".body", "missing")
		c.raw(at+".body", d.Body, RawBytesMax)
		c.require(d.Within >= 0 && d.Within <= i && (d.Within == 0 || d.Parent == 0), at+".within", "no earlier entry")
	}
	return c.err
}

func (b *PutDocuments) apply(x *txn) Reply {
	if x.project(b.Project) == nil {
		return reject(coupon.ResourceNotFound)
	}

	x.next.beginBulk()
	defer x.next.endBulk()

	put := make([]*Document, len(b.Documents))
	for i := range b.Documents {
		e := &b.Documents[i]
		one := PutDocument{Project: b.Project, Kind: e.Kind, Document: e.Document, Basis: e.Basis, Key: e.Key, Parent: e.Parent, Body: e.Body}
		if e.Within != 0 {
			one.Parent = put[e.Within-1].Ordinal
		}
		d, old, outcome := x.prepareDocument(&one)
		if outcome != coupon.OK {
			return reject(outcome)
		}
		if old == nil {
			d.ID = x.mintDocument(d)
		}
		x.retainTier(old, d)
		x.retainProgramDocument(old, d)
		x.next.putDocument(old, d)
		x.raiseForDocument(b.Fence, d)
		put[i] = d
	}

	if b.Itemized {
		b.recordEach(x, put)
	} else {
		b.recordAll(x, put[0])
	}

	return x.doneIfFits(put[0].ID, put[0].Ordinal)
}

func (b *PutDocuments) recordEach(x *txn, put []*Document) {
	for i, d := range put {
		change := ".updated"
		if b.Documents[i].Document == 0 {
			change = ".created"
		}

		x.recordDocument(d, change)
	}
}

func (b *PutDocuments) recordAll(x *txn, first *Document) {
	switch first.Kind {
	case DocumentDueState, DocumentBacktest, DocumentPlanPage: // their other writes are not journaled either
		return
	}

	created := int64(0)

	for i := range b.Documents {
		if b.Documents[i].Document == 0 {
			created++
		}
	}

	x.record(first.Kind.String()+".put", b.Project, first.ID, summary{Name: first.Key, Created: created})
}

// documentNumbers is the first ID number for bulk creation. Lower numbers are log indexes.
const documentNumbers = 1 << (generationShift - 1)

// mintDocument derives the ID from the ordinal, for commands that create several documents.
func (x *txn) mintDocument(d *Document) string {
	return x.next.cluster.derived.FormatCatalogID(documentKinds[d.Kind].prefix,
		idNumber(x.next.cluster.Generation, documentNumbers|uint64(d.Ordinal)))
}
