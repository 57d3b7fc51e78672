package domain

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// Segments and product collections share one representation: a member list or a filter. Lists are
// split across child documents.

// SetContent is a stored segment or collection. Its name is the document key.
type SetContent struct {
	Type   string   `json:"type"`
	Filter wire.Raw `json:"filter,omitempty"`
}

// Members holds customer, product or SKU numbers in ascending order.
type Members []uint64

// membersContent is a chunk of a list, with 8 little-endian bytes per member.
type membersContent struct {
	List []byte `json:"list"`
}

// membersPerDocument fit in one document as base64.
const membersPerDocument = 1_500

func CustomerNumber(id coupon.ID) uint64 { return uint64(id.Slot)<<48 | id.Seq }

func CustomerOfNumber(n uint64) coupon.ID {
	return coupon.ID{Slot: uint16(n >> 48), Seq: n & coupon.SeqMax}
}

func (m Members) Has(n uint64) bool {
	_, found := slices.BinarySearch(m, n)
	return found
}

// MemberSet is a decoded segment or collection.
type MemberSet struct {
	Filter  *promo.Filter // nil if static
	Members Members
}

// setCache caches decoded sets. Member lists are immutable.
type setCache struct {
	core.Decoded[catalog.Document, MemberSet]
}

// Of decodes a set. It returns false if a newer version wrote it.
func (k *setCache) Of(v catalog.View, d *catalog.Document) (*MemberSet, bool) {
	return k.Find(d, func() (set MemberSet, err error) {
		var content SetContent
		if err := json.Unmarshal(d.Body, &content); err != nil {
			return set, err
		}
		if len(content.Filter) > 0 {
			if set.Filter, err = promo.ReadFilter("filter", content.Filter); err == nil {
				set.Filter.Fold("email") // case-insensitive, as in rules and lists
			}
			return set, err
		}
		for _, part := range v.DocumentsOfParent(d.Ordinal) {
			var some membersContent
			if err := json.Unmarshal(part.Body, &some); err != nil {
				return set, err
			}
			for list := some.List; len(list) >= 8; list = list[8:] {
				set.Members = append(set.Members, binary.LittleEndian.Uint64(list))
			}
		}
		return set, nil
	})
}

// CreateSet stores a set and its members atomically. The caller must validate the filter.
func (svc *Service) CreateSet(ctx context.Context, c *core.Call, k core.DocumentKind, requested any, name string, content *SetContent, list Members) (*catalog.Document, error) {
	slices.Sort(list)
	list = slices.Compact(list)
	body, err := json.Marshal(content)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if err := core.CheckBytes(c, k.Invalid, "filter", len(body), catalog.RawBytesMax); err != nil {
		return nil, err
	}
	put := &catalog.PutDocuments{Project: c.Caller.Project, Fence: k.Fence,
		Documents: []catalog.DocumentEntry{{Kind: k.Kind, Key: name, Body: body}}}
	for part := range slices.Chunk(list, membersPerDocument) {
		var some membersContent
		for _, n := range part {
			some.List = binary.LittleEndian.AppendUint64(some.List, n)
		}
		if body, err = json.Marshal(&some); err != nil {
			return nil, core.AsWire(c, err)
		}
		put.Documents = append(put.Documents, catalog.DocumentEntry{Kind: catalog.DocumentMembers, Within: 1, Body: body})
	}
	reply, err := svc.core.ChangeCatalog(ctx, c, k.Op, requested, put)
	return svc.core.DocumentOf(ctx, c, k, name, &reply, err)
}

// NeedsSummary reports whether the filter uses the customer summary, which comes from the views.
func (s *MemberSet) NeedsSummary() bool {
	return slices.ContainsFunc(s.Filter.Fields(), func(field string) bool { return strings.HasPrefix(field, summaryField) })
}

// CountMembers counts the members in the entries that CreateSet writes.
func CountMembers(entries []catalog.DocumentEntry) (count int) {
	const memberBytes = 8

	for _, entry := range entries {
		var page membersContent
		if entry.Kind == catalog.DocumentMembers && json.Unmarshal(entry.Body, &page) == nil {
			count += len(page.List) / memberBytes
		}
	}

	return count
}
