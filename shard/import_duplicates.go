package shard

import (
	"slices"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/internal/journal/retired"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Importing an old file again would revive each of its codes only to reject it, and fill the memory that
// checkouts need. So the proposer carries only the deleted codes, whose texts may be reused, and marks the
// rows of the others after the body. A mark holds unless the code is resident again, or in a later batch.

// duplicatesVersion is the first log version in which an import can have marks.
const duplicatesVersion = 9

// retiredDuplicates has a bit for each row of an import, up to the last one that is set.
type retiredDuplicates []byte

func (d *retiredDuplicates) fields(c *codec.Coder) {
	if c.More(len(*d) > 0) {
		c.Bytes((*[]byte)(d), coupon.ImportChunkCodesMax/8+1)
		c.Check(len(*d) > 0, "empty list of duplicates")
	}
}

func (d retiredDuplicates) has(row int) bool { return row/8 < len(d) && d[row/8]&(1<<(row%8)) != 0 }

func (d *retiredDuplicates) add(row int) {
	for len(*d) <= row/8 {
		*d = append(*d, 0)
	}

	(*d)[row/8] |= 1 << (row % 8)
}

// WithSearches is WithRetired, but keeps an import from reviving codes that it cannot use.
func (s *Shard) WithSearches(cmd []byte, places []journal.CodePlace) ([]byte, error) {
	if s.LastRetirement() == 0 {
		return cmd, nil
	}

	var h Header

	body, err := DecodeHeader(cmd, &h)
	if err != nil {
		return nil, err
	}

	endsWithImport := h.Kind == journal.KindImport && h.Flags&FlagKeyCheck == 0

	switch {
	case endsWithImport && s.RoomForMany() <= 0:
		return cmd, nil // it will be declined, or ask again
	case endsWithImport && s.tables.Budget.LogVersion() >= duplicatesVersion:
		return s.withDuplicates(cmd, body)
	default:
		return s.WithRetired(cmd, places)
	}
}

func (s *Shard) withDuplicates(cmd, body []byte) ([]byte, error) {
	carried := carriedCodes{Found: retired.Found{UpTo: s.LastSeq()}} // before the search

	var q Import
	if err := decodeImport(body, &q); err != nil {
		return nil, err
	}

	queries, err := q.queries()
	if err != nil {
		return nil, err
	}

	var (
		duplicates retiredDuplicates
		view       tables.CodeView
		scratch    []byte
	)

	for row := range queries {
		if len(carried.Codes) > carriedBytesMax {
			carried.isPartial = true
			break
		}

		err := s.withCode(&queries[row], &scratch, func(code tables.Code) {
			stored := code.Stored()
			if stored == nil {
				return
			}

			code.Read(&view)

			if view.Deleted {
				carried.Codes = carried.Codes.With(stored)
			} else {
				duplicates.add(row)
			}
		})
		if err != nil {
			return nil, err
		}
	}

	marked := codec.NewEncoder(slices.Clip(cmd))
	duplicates.fields(marked)

	return carried.appendTo(marked.Out), nil
}
