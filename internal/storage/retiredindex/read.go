package retiredindex

import "github.com/scrip-engine/scrip/internal/journal/retired"

// cachedBytesMax fits a page of the creation log, and one of codes with few overrides.
const cachedBytesMax = 4100

// MayContain implements retired.Index.
func (x *Index) MayContain(slot uint16, hash uint32, head uint64) bool {
	upTo, mayContain := x.chains[slot].test(hash)
	return mayContain || upTo < head
}

func (c *chain) test(hash uint32) (upTo uint64, mayContain bool) {
	c.mu.RLock()
	defer c.mu.RUnlock()

	return c.upTo, c.upTo != 0 && c.filter.mayContain(hash)
}

// ByHash implements retired.Index.
func (x *Index) ByHash(slot uint16, hash uint32) (retired.Found, error) {
	x.mu.RLock()
	defer x.mu.RUnlock()

	upTo, mayContain := x.chains[slot].test(hash)
	if !mayContain {
		return retired.Found{UpTo: upTo}, nil
	}

	var ordinals []uint32

	err := eachHash(x.db, slot, bucketOf(hash), bucketOf(hash)+1, func(e hashEntry) {
		if e.hash == hash {
			ordinals = append(ordinals, e.ordinal)
		}
	})
	if err != nil {
		return retired.Found{}, x.reportDamage(err)
	}

	found := retired.Found{UpTo: upTo}

	for _, ordinal := range ordinals {
		page, err := x.page(slot, upTo, ordinal/pageOrdinals)
		if err != nil {
			return retired.Found{}, err
		}

		for code := range retired.List(page).All() {
			if code.Ordinal() == ordinal {
				found.Codes = found.Codes.With(&code)
			}
		}
	}

	return found, nil
}

// ByOrdinal implements retired.Index.
func (x *Index) ByOrdinal(slot uint16, ordinal uint32) (retired.Found, error) {
	x.mu.RLock()
	defer x.mu.RUnlock()

	upTo := x.chains[slot].position()
	page, err := x.page(slot, upTo, ordinal/pageOrdinals)

	return retired.Found{UpTo: upTo, Codes: page}, err
}

// CreationPage implements retired.Index.
func (x *Index) CreationPage(number uint32) (retired.CreationPage, error) {
	x.mu.RLock()
	defer x.mu.RUnlock()

	return x.page(retired.CreationChain, x.chains[retired.CreationChain].position(), number)
}

// page returns a page as of the chain's position upTo or later, or nil. The caller holds mu.
func (x *Index) page(chain uint16, upTo uint64, number uint32) ([]byte, error) {
	if upTo == 0 {
		return nil, nil
	}

	cache := &x.chains[chain].cached
	if p := cache.Load(); p != nil && p.upTo == upTo && p.number == number {
		return p.content, nil
	}

	content, err := get(x.db, pageKey(chain, number))
	if err != nil {
		return nil, x.reportDamage(err)
	}

	if len(content) <= cachedBytesMax {
		cache.Store(&cachedPage{upTo: upTo, number: number, content: content})
	}

	return content, nil
}
