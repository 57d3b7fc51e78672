package offers

import (
	"bytes"
	"slices"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/views"
	"github.com/scrip-engine/scrip/wire"
)

// A search scans only part of a long list per page. Exact matches come from an index and are listed
// first, regardless of age.

// byText finds objects by an exact text, such as a code or email address.
type byText[T any] func(text string) ([]T, error)

// texts returns the search terms, including code suffix filters.
func (w *listFilter) texts() (all []string) {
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
	if s.exact == nil {
		return nil
	}
	for _, text := range s.Filter.texts() {
		found, err := s.exact(text)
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

// codesByText finds codes by text, ID or last four characters.
func (svc *Offers) codesByText(c *core.Call, v catalog.View, p *catalog.Project, q views.CodeQuery) byText[wire.Voucher] {
	return func(text string) (found []wire.Voucher, err error) {
		add := func(o *wire.Voucher) {
			if svc.matchesQuery(v, &q, o) {
				found = append(found, *o)
			}
		}
		for _, o := range svc.oneVoucher(v, p, text).Data {
			add(&o)
		}
		ending, err := svc.Views.CodesEnding(p.Ordinal, text, foundMax, func(o *shard.CodeView) bool {
			return !svc.IsDeleted(o) && !svc.isTierCode(o.Code) && (q.Campaign == 0 || q.Campaign == o.Campaign)
		})
		if err != nil {
			return nil, ViewError(c, err)
		}
		var look shard.Look
		for _, ref := range ending {
			if svc.LookupRef(p, ref, &look); look.View.Found {
				add(svc.renderFullVoucher(v, &look.View))
			}
		}
		return found, nil
	}
}

// customerByText finds a customer by ID, email or phone, and returns which matched.
func (svc *Offers) customerByText(p *catalog.Project, text string) (id coupon.ID, by string) {
	var v shard.CustomerView
	if svc.FindCustomer(p, text, &v) {
		return v.ID, wire.FoundBySourceID
	}
	for _, requested := range [...]struct {
		who wire.Customer
		by  string
	}{{wire.Customer{Email: text}, wire.FoundByEmail}, {wire.Customer{Phone: text}, wire.FoundByPhone}} {
		for _, n := range svc.RequestIdentifiers(nil, p, &requested.who) {
			if id == (coupon.ID{}) {
				id, by = svc.core.ShardOf(n.Hash.Slot()).State.Named(n.Hash).ID, requested.by
			}
		}
	}
	return id, by
}

// customersByText is customerByText within a range of creation times.
func (svc *Offers) customersByText(c *core.Call, p *catalog.Project, from, until int64) byText[wire.CustomerAnswer] {
	return func(text string) ([]wire.CustomerAnswer, error) {
		id, _ := svc.customerByText(p, text)
		if id == (coupon.ID{}) {
			return nil, nil
		}
		a, err := svc.listedCustomer(c, id)
		if a == nil || err != nil || int64(a.CreatedAt) < from || until != 0 && int64(a.CreatedAt) >= until {
			return nil, err
		}
		return []wire.CustomerAnswer{*a}, nil
	}
}
