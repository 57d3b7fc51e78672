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
func (w *wanted) texts() (all []string) {
	if w == nil {
		return nil
	}
	for _, s := range w.search {
		all = append(all, s.said)
	}
	for _, f := range w.filters {
		if end, ok := f.Ending("code"); ok {
			all = append(all, end)
		}
	}
	return all
}

// beginNamed starts the first page with the exact matches. They appear again at their usual
// position on later pages.
func (s *selection[T]) beginNamed() error {
	if s.named == nil {
		return nil
	}
	for _, text := range s.Wanted.texts() {
		found, err := s.named(text)
		if err != nil {
			return err
		}
		for i := range found {
			object, err := s.Encode(nil, &found[i])
			if err != nil {
				return err
			}
			// Leave one slot for the scan, so that the cursor advances.
			if len(s.out.Data) < s.limit-1 && s.Wanted.Takes(object) && !s.isNamed(object) {
				s.first, s.out.Data = append(s.first, object), append(s.out.Data, found[i])
			}
		}
	}
	return nil
}

func (s *selection[T]) isNamed(object []byte) bool {
	return slices.ContainsFunc(s.first, func(first []byte) bool { return bytes.Equal(first, object) })
}

// codesByText finds codes by text, ID or last four characters.
func (e *Offers) codesByText(c *core.Call, v catalog.View, p *catalog.Project, q views.CodeQuery) byText[wire.Voucher] {
	return func(text string) (found []wire.Voucher, err error) {
		add := func(o *wire.Voucher) {
			if e.isAmong(v, &q, o) {
				found = append(found, *o)
			}
		}
		for _, o := range e.oneVoucher(v, p, text).Data {
			add(&o)
		}
		ending, err := e.Views.CodesEnding(p.Ordinal, text, foundMax, func(o *shard.CodeView) bool {
			return !e.Gone(o) && !e.isTierCode(o.Code) && (q.Campaign == 0 || q.Campaign == o.Campaign)
		})
		if err != nil {
			return nil, ViewError(c, err)
		}
		var look shard.Look
		for _, ref := range ending {
			if e.LookAt(p, ref, &look); look.View.Found {
				add(e.showVoucher(v, &look.View))
			}
		}
		return found, nil
	}
}

// customerByText finds a customer by ID, email or phone, and returns which matched.
func (e *Offers) customerByText(p *catalog.Project, text string) (id coupon.ID, by string) {
	var v shard.CustomerView
	if e.FindCustomer(p, text, &v) {
		return v.ID, wire.FoundBySourceID
	}
	for _, said := range [...]struct {
		who wire.Customer
		by  string
	}{{wire.Customer{Email: text}, wire.FoundByEmail}, {wire.Customer{Phone: text}, wire.FoundByPhone}} {
		for _, n := range e.SaidNames(nil, p, &said.who) {
			if id == (coupon.ID{}) {
				id, by = e.core.ShardOf(n.Hash.Slot()).State.Named(n.Hash).ID, said.by
			}
		}
	}
	return id, by
}

// customersByText is customerByText within a range of creation times.
func (e *Offers) customersByText(c *core.Call, p *catalog.Project, from, until int64) byText[wire.CustomerAnswer] {
	return func(text string) ([]wire.CustomerAnswer, error) {
		id, _ := e.customerByText(p, text)
		if id == (coupon.ID{}) {
			return nil, nil
		}
		a, err := e.listedCustomer(c, id)
		if a == nil || err != nil || int64(a.CreatedAt) < from || until != 0 && int64(a.CreatedAt) >= until {
			return nil, err
		}
		return []wire.CustomerAnswer{*a}, nil
	}
}
