package retiredindex

import (
	"errors"
	"maps"
	"slices"

	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/internal/journal/retired"
)

// commitBytes bounds the batches that a rebuild holds in memory and writes at once.
const commitBytes = 1 << 20

// A filter is stored again once 1/unsavedShare of its hashes are new. Storing it with every batch would make
// the writes of a pass grow with all codes that were ever retired.
const unsavedShare = 12

// The methods in this file need the turn.

func (x *Index) clearChain(number uint16) error {
	x.chains[number].forget()
	return x.reportDamage(x.db.DeleteRange(chainPrefix(number), chainPrefix(number+1), pebble.NoSync))
}

// indexBatches adds consecutive batches to a chain.
func (x *Index) indexBatches(number uint16, links []retired.Link) error {
	var contents [][]byte
	size := 0

	for i, link := range links {
		batch, err := x.readBatch(number, link)
		if err != nil {
			return err
		}

		contents = append(contents, batch.Content)
		size += len(batch.Content)

		if size < commitBytes && i < len(links)-1 {
			continue
		}

		if err := x.commit(number, contents, link); err != nil {
			return x.reportDamage(err)
		}

		contents, size = contents[:0], 0
	}

	return nil
}

// commit writes the contents of a chain's batches up to last (I1), and shows them to readers.
func (x *Index) commit(number uint16, contents [][]byte, last retired.Link) (err error) {
	c := &x.chains[number]

	write := x.db.NewBatch()
	defer func() { err = errors.Join(err, write.Close()) }()

	switch {
	case number < retired.CreationChain:
		err = x.putCodes(write, number, last.Seq, contents)
	case number == retired.CreationChain:
		err = putCreationPages(write, contents)
	default:
		err = putPublications(write, contents)
	}

	if err != nil {
		return err
	}

	if err := write.Set(keyOf(number, kindPosition), encodePosition(last), nil); err != nil {
		return err
	}

	if err := write.Commit(pebble.NoSync); err != nil {
		return err
	}

	c.stored = last
	c.publish(last.Seq, c.filter)

	return nil
}

func putCreationPages(write *pebble.Batch, contents [][]byte) error {
	for _, content := range contents {
		page := retired.CreationPage(content)
		if !page.IsValid() {
			return errors.New("an incomplete page of the creation log")
		}

		if err := write.Set(pageKey(retired.CreationChain, page.Number()), page, nil); err != nil {
			return err
		}
	}

	return nil
}

// codePage holds the codes of a page by position. An entry without a text is empty.
type codePage [pageOrdinals]retired.Code

func (p *codePage) add(list retired.List) {
	for code := range list.All() {
		p[code.Ordinal()%pageOrdinals] = code
	}
}

func (p *codePage) encode() (list retired.List) {
	for i := range p {
		if len(p[i].Text) > 0 {
			list = list.With(&p[i])
		}
	}

	return list
}

// putCodes adds lists of codes, which end with the batch in record seq, to a slot's pages, hashes and filter.
func (x *Index) putCodes(write *pebble.Batch, slot uint16, seq uint64, lists [][]byte) error {
	pages, added, err := x.mergePages(slot, lists)
	if err != nil {
		return err
	}

	if err := putHashes(write, slot, seq, added); err != nil {
		return err
	}

	for _, number := range slices.Sorted(maps.Keys(pages)) {
		if err := write.Set(pageKey(slot, number), pages[number].encode(), nil); err != nil {
			return err
		}
	}

	return x.putFilter(write, slot, added)
}

// mergePages returns the stored pages that the lists change, with those changes. added has the codes
// that were not retired before.
func (x *Index) mergePages(slot uint16, lists [][]byte) (pages map[uint32]*codePage, added []hashEntry, err error) {
	pages = map[uint32]*codePage{}

	for _, list := range lists {
		for code := range retired.List(list).All() {
			number := code.Ordinal() / pageOrdinals

			if pages[number] == nil {
				stored, err := get(x.db, pageKey(slot, number))
				if err != nil {
					return nil, nil, err
				}

				pages[number] = new(codePage)
				pages[number].add(stored)
			}

			entry := &pages[number][code.Ordinal()%pageOrdinals]
			if len(entry.Text) == 0 && code.Hash != retired.NoHash {
				added = append(added, hashEntry{code.Hash, code.Ordinal()})
			}

			*entry = code
		}
	}

	return pages, added, nil
}

// putFilter adds hashes to a slot's filter. Readers may see them before the commit, as false positives.
func (x *Index) putFilter(write *pebble.Batch, slot uint16, hashes []hashEntry) error {
	c := &x.chains[slot]

	switch {
	case len(hashes) == 0:
		return nil
	case c.filter.hasRoom(len(hashes)):
		c.mu.Lock()
		c.filter.add(hashes)
		c.mu.Unlock()

		unsaved, err := get(x.db, keyOf(slot, kindUnsaved))
		if err != nil {
			return err
		}

		if len(unsaved)/hashBytes+len(hashes) <= c.filter.hashes/unsavedShare {
			return write.Set(keyOf(slot, kindUnsaved), appendHashes(unsaved, hashes), nil)
		}
	default:
		err := eachHash(x.db, slot, 0, buckets, func(e hashEntry) { hashes = append(hashes, e) })
		if err != nil {
			return err
		}

		larger := newFilter(len(hashes))
		larger.add(hashes)
		c.publish(c.stored.Seq, larger)
	}

	if err := write.Delete(keyOf(slot, kindUnsaved), nil); err != nil {
		return err
	}

	return write.Set(keyOf(slot, kindFilter), c.filter.encode(), nil)
}
