package lists

import (
	"bytes"
	"slices"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// A search scans only part of a long list per page. Exact matches come from an index and are listed
// first, regardless of age.

// ByText finds objects by an exact text, such as a code or email address.
type ByText[T any] func(text string) ([]T, error)

// texts returns the search terms, including code suffix filters.
func (w *ListFilter) texts() (all []string) {
	if w == nil {
		return nil
	}
	for _, s := range w.search {
		all = append(all, s.raw)
	}
	for _, f := range w.filters {
		if end, ok := f.Ending("code"); ok {
			all = append(all, end)
		}
	}
	return all
}

// prependExactMatches starts the first page with the exact matches. They appear again at their usual
// position on later pages.
func (s *selection[T]) prependExactMatches() error {
	if s.Exact == nil {
		return nil
	}
	for _, text := range s.Filter.texts() {
		found, err := s.Exact(text)
		if err != nil {
			return err
		}
		for i := range found {
			object, err := s.Encode(nil, &found[i])
			if err != nil {
				return err
			}
			// Leave one slot for the scan, so that the cursor advances.
			if len(s.out.Data) < s.limit-1 && s.Filter.Matches(object) && !s.isExactMatch(object) {
				s.first, s.out.Data = append(s.first, object), append(s.out.Data, found[i])
			}
		}
	}
	return nil
}

func (s *selection[T]) isExactMatch(object []byte) bool {
	return slices.ContainsFunc(s.first, func(first []byte) bool { return bytes.Equal(first, object) })
}

// CustomerByText finds a customer by ID, email or phone, and returns which matched.
func (svc *Service) CustomerByText(p *catalog.Project, text string) (id coupon.ID, by string) {
	var v tables.CustomerView
	if svc.domain.FindCustomer(p, text, &v) {
		return v.ID, wire.FoundBySourceID
	}
	for _, requested := range [...]struct {
		who wire.Customer
		by  string
	}{{wire.Customer{Email: text}, wire.FoundByEmail}, {wire.Customer{Phone: text}, wire.FoundByPhone}} {
		for _, n := range svc.domain.RequestIdentifiers(nil, p, &requested.who) {
			if id == (coupon.ID{}) {
				id, by = svc.core.ShardOf(n.Hash.Slot()).State.Named(n.Hash).ID, requested.by
			}
		}
	}
	return id, by
}
