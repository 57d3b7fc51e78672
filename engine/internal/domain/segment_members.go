package domain

import (
	"cmp"
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/discount"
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

func (page membersContent) appendTo(members Members) Members {
	for list := page.List; len(list) >= 8; list = list[8:] {
		members = append(members, binary.LittleEndian.Uint64(list))
	}

	return members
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

// Sorted returns a copy in ascending order, without duplicates.
func (m Members) Sorted() Members { return slices.Compact(slices.Sorted(slices.Values(m))) }

// MemberSet is a decoded segment or collection.
type MemberSet struct {
	Filter  *discount.Filter // nil if static
	Members Members
}

// setCache caches decoded sets. A member list changes only together with the document of its set.
type setCache struct {
	core.Decoded[catalog.Document, MemberSet]
}

// Of decodes a set. It returns false if a newer version wrote it.
func (k *setCache) Of(v catalog.View, d *catalog.Document) (*MemberSet, bool) {
	if set, ok := k.ofVersion(v, d); ok {
		return set, true
	}

	return k.ofVersion(v, cmp.Or(v.Document(d.Ordinal), d))
}

var errOtherVersion = errors.New("domain: the view has another version of the set")

// ofVersion fails instead of caching the pages of v for another version of the set.
func (k *setCache) ofVersion(v catalog.View, d *catalog.Document) (*MemberSet, bool) {
	return k.Find(d, func() (set MemberSet, err error) {
		if current := v.Document(d.Ordinal); current != nil && current.Version != d.Version {
			return set, errOtherVersion
		}

		var content SetContent
		if err := json.Unmarshal(d.Body, &content); err != nil {
			return set, err
		}
		if len(content.Filter) > 0 {
			if set.Filter, err = discount.ReadFilter("filter", content.Filter); err == nil {
				set.Filter.Fold("email") // case-insensitive, as in rules and lists
			}
			return set, err
		}
		for _, part := range v.DocumentsOfParent(d.Ordinal) {
			var some membersContent
			if err := json.Unmarshal(part.Body, &some); err != nil {
				return set, err
			}
			set.Members = some.appendTo(set.Members)
		}
		return set, nil
	})
}

// CreateSet stores a set and its members atomically. The caller must validate the filter.
func (svc *Service) CreateSet(ctx context.Context, c *core.Call, k core.DocumentKind, requested any, name string, content *SetContent, list Members) (*catalog.Document, error) {
	body, err := json.Marshal(content)
	if err != nil {
		return nil, core.AsWire(c, err)
	}
	if err := core.CheckBytes(c, k.Invalid, "filter", len(body), catalog.RawBytesMax); err != nil {
		return nil, err
	}
	put := &catalog.PutDocuments{Project: c.Caller.Project, Fence: k.Fence,
		Documents: []catalog.DocumentEntry{{Kind: k.Kind, Key: name, Body: body}}}
	put.Documents = append(put.Documents, memberPages(list, nil)...)
	reply, err := svc.core.ChangeCatalog(ctx, c, k.Op, requested, put)
	return svc.core.DocumentOf(ctx, c, k, name, &reply, err)
}

// ReplaceMembers renames a static set and replaces its list atomically. core.IsReevaluate identifies a
// concurrent edit.
func (svc *Service) ReplaceMembers(ctx context.Context, c *core.Call, k core.DocumentKind, requested any, set *catalog.Document, name string, list Members) (*catalog.Document, error) {
	entries := []catalog.DocumentEntry{{Kind: set.Kind, Document: set.Ordinal, Basis: set.Version, Key: name, Body: set.Body}}
	entries = append(entries, memberPages(list, svc.core.Catalog.View().DocumentsOfParent(set.Ordinal))...)

	reply, err := svc.core.ChangeCatalog(ctx, c, k.Op, requested, &catalog.PutDocuments{Project: set.Project, Fence: k.Fence, Documents: entries})

	return svc.core.DocumentOf(ctx, c, k, name, &reply, err)
}

// memberPages returns the entries that follow a set in its command. They overwrite the stored pages in
// order. A surplus page stays, empty, until the list grows again.
func memberPages(list Members, stored []*catalog.Document) (entries []catalog.DocumentEntry) {
	rest := list.Sorted()

	for i := 0; len(rest) > 0 || i < len(stored); i++ {
		count := min(len(rest), membersPerDocument)

		var page membersContent
		for _, n := range rest[:count] {
			page.List = binary.LittleEndian.AppendUint64(page.List, n)
		}

		entry := catalog.DocumentEntry{Kind: catalog.DocumentMembers, Within: 1, Body: json.RawMessage(MustJSON(&page))}
		if i < len(stored) {
			entry.Document, entry.Basis = stored[i].Ordinal, stored[i].Version
		}

		entries = append(entries, entry)
		rest = rest[count:]
	}

	return entries
}

// NeedsSummary reports whether the filter uses the customer summary, which comes from the views.
func (s *MemberSet) NeedsSummary() bool {
	return slices.ContainsFunc(s.Filter.Fields(), func(field string) bool { return strings.HasPrefix(field, summaryField) })
}

// MembersOf returns the list in the entries that CreateSet or ReplaceMembers writes.
func MembersOf(entries []catalog.DocumentEntry) (list Members) {
	for _, entry := range entries {
		var page membersContent
		if entry.Kind == catalog.DocumentMembers && json.Unmarshal(entry.Body, &page) == nil {
			list = page.appendTo(list)
		}
	}

	return list
}
