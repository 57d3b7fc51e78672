package catalog

import "github.com/scrip-engine/scrip/internal/coupon"

// TryDocuments writes documents on a private copy of the state, which must not enter a shared cache. It
// returns that copy and the written documents, without those that would be rejected. Within is not supported.
func (v View) TryDocuments(project uint32, entries []DocumentEntry) (View, []*Document) {
	x := &txn{next: *v.r, version: NewestVersion, adds: true}
	x.next.index++

	x.next.beginBulk()
	defer x.next.endBulk()

	written := make([]*Document, 0, len(entries))

	for _, e := range entries {
		put := PutDocument{Project: project, Kind: e.Kind, Document: e.Document, Basis: e.Basis, Key: e.Key, Parent: e.Parent, Body: e.Body}

		d, old, outcome := x.prepareDocument(&put)
		if outcome != coupon.OK {
			continue
		}

		if old == nil {
			d.ID = x.mintDocument(d)
		}

		x.next.putDocument(old, d)
		written = append(written, d)
	}

	return View{&x.next}, written
}
