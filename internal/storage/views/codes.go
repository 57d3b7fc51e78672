package views

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// CodeQuery selects undeleted codes that match all non-zero filters.
type CodeQuery struct {
	Project  uint32 // required
	Campaign uint32
	// Standalone selects codes without a campaign, if Campaign and Holder are zero.
	Standalone bool
	// Holder selects a customer's codes in assignment order; Created is then the assignment time.
	Holder coupon.ID
	// IncludeFormer adds the codes that were deleted, or are no longer assigned to Holder.
	IncludeFormer bool

	// From and Until bound Created, unix milliseconds: [From, Until). A zero Until
	// is no bound.
	From, Until int64

	Descending bool // newest first
	After      Position
	Offset     int64
	Limit      int // at most pageMax; 0: ListLimitDefault
}

// CodeRef names a code and when it was issued.
type CodeRef struct {
	Shard   int
	Slot    uint16
	Ordinal uint32
	Created int64 // unix milliseconds
}

// CodePage is a page of codes.
type CodePage struct {
	PageInfo
	Codes []CodeRef
	// At has the position of each of Codes.
	At []Position
	// Behind reports that records after AsOf are not yet indexed.
	Behind bool
}

// Codes lists codes in order of creation.
func (v *Views) Codes(q CodeQuery) (page CodePage, err error) {
	held := q.Holder != (coupon.ID{})
	s := projectScope(q.Project)
	var keep func(*item) (bool, error)
	switch {
	case held:
		s = customerScope(q.Project, q.Holder)
		if q.Campaign != 0 {
			keep = func(it *item) (bool, error) {
				campaign, _ := unpackHeld(it.first)
				return campaign == q.Campaign, nil
			}
		}
	case q.Campaign != 0 || q.Standalone:
		s = campaignScope(q.Project, q.Campaign)
	}
	selected := selectUnmarked
	if q.IncludeFormer {
		selected = selectAll
	}
	exposed := withOwnOrders
	if held {
		exposed = withoutOwnOrders
	}
	err = v.readWith(exposed, (*snapshot).open, func(sn *snapshot) error {
		var streams []*stream
		for i := range v.followers {
			l, err := sn.list(i, s, classCodes)
			if err != nil {
				return err
			}
			streams = append(streams, newStream(i, l, selected, true))
		}
		w := window{after: q.After, offset: q.Offset, limit: q.Limit, from: q.From, until: q.Until, descending: q.Descending}
		items, info, err := w.read(streams, keep)
		if err != nil {
			return err
		}
		page.PageInfo = info
		page.AsOf, page.Behind = sn.asOf, sn.behind
		for i := range items {
			ref, err := sn.codeRef(&items[i], held)
			if err != nil {
				return err
			}
			page.Codes = append(page.Codes, ref)
			page.At = append(page.At, items[i].position())
		}
		return nil
	})
	if err != nil {
		return CodePage{}, fmt.Errorf("list codes: %w", err)
	}
	return page, nil
}

func (sn *snapshot) codeRef(it *item, held bool) (CodeRef, error) {
	if held {
		_, at := unpackHeld(it.first)
		return CodeRef{it.shard, at.Slot, at.Ordinal, it.stamp}, nil
	}
	slot, ordinal, ok := sn.v.followers[it.shard].src.Place(uint32(it.first))
	if !ok {
		return CodeRef{}, ErrNotReady // the shard or its index of retired codes is being replaced
	}
	return CodeRef{it.shard, slot, ordinal, it.stamp}, nil
}
