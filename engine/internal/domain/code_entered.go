package domain

import (
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// ResolveEntered is Resolve for a code that a customer has entered. If that finds nothing, it returns the only code
// that differs from the text in its separators. With several, it returns none of them.
func (svc *Service) ResolveEntered(p *catalog.Project, text string, folded []byte) CodeRef {
	r := svc.Resolve(p, text, folded)
	if r.Query.ByPlace || len(text) > PastedBytesMax {
		return r
	}

	if !IsPlain(text) {
		text = strings.TrimSpace(coupon.AsTyped(text))
	}

	others := svc.otherGroupings(p, text)
	if len(others) == 0 {
		return r
	}

	var l shard.Look
	if r.err = r.Lookup(&l); r.err != nil || l.View.Found {
		return r
	}

	meant, matches := r, 0

	for _, grouping := range others {
		other := svc.ResolveText(p, grouping.Apply(text), nil)
		if other.err = other.Lookup(&l); other.err != nil {
			return other
		}

		if l.View.Found && !svc.IsDeleted(&l.View) {
			meant, matches = other, matches+1
			meant.IsRegrouped = true
		}
	}

	if matches > 1 {
		return r
	}

	return meant
}

// otherGroupings returns the other ways in which a project's codes group as many characters as text has. It returns
// none if they are too many to try all.
func (svc *Service) otherGroupings(p *catalog.Project, text string) (others []coupon.Grouping) {
	var space [32]byte

	own, characters := coupon.AppendGrouping(space[:0], text)

	for _, g := range svc.core.Shards {
		all := g.State.Groupings(p.Ordinal, characters)
		if len(all) > tables.GroupingsMax {
			return nil
		}

		for _, grouping := range all {
			if string(grouping) != string(own) && !slices.Contains(others, grouping) {
				others = append(others, grouping)
			}
		}
	}

	return others
}
