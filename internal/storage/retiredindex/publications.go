package retiredindex

import (
	"errors"

	"github.com/cockroachdb/pebble/v2"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal/retired"
)

// Publications have no filter in memory. Unlike a code's text, their names cannot be guessed at a checkout,
// so the filters of Pebble's tables suffice.

// Publication implements retired.Index.
func (x *Index) Publication(name coupon.Hash) (retired.FoundPublication, error) {
	x.mu.RLock()
	defer x.mu.RUnlock()

	found := retired.FoundPublication{UpTo: x.chains[retired.PublicationChain(name.Slot())].position()}
	if found.UpTo == 0 {
		return found, nil
	}

	stored, err := get(x.db, publicationKey(name))
	if stored == nil {
		return found, x.reportDamage(err)
	}

	entry, isListed := retired.Publications(stored).Find(name)
	if !isListed {
		return retired.FoundPublication{}, x.reportDamage(errors.New("a publication is stored under another name"))
	}

	found.Entry = entry

	return found, nil
}

// putPublications adds lists of entries, oldest first.
func putPublications(write *pebble.Batch, lists [][]byte) error {
	var value retired.Publications

	for _, content := range lists {
		list := retired.Publications(content)
		if !list.IsValid() {
			return errors.New("an incomplete list of publications")
		}

		for entry := range list.All() {
			value = value[:0].With(entry)

			if err := write.Set(publicationKey(entry.Name), value, nil); err != nil {
				return err
			}
		}
	}

	return nil
}
