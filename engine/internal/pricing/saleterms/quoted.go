package saleterms

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// Quoted holds the terms of a quote, for a sale that has the quoted lines at other positions.
type Quoted struct {
	record *Record
}

// ReadQuoted decodes the terms of a quote, and returns nil if there are none.
func ReadQuoted(src []byte, lines int) (*Quoted, error) {
	if len(src) == 0 {
		return nil, nil
	}

	// The quoted lines would supply only their identities, which the sale has itself.
	record, err := decodeRecord(src, make([]wire.OrderItem, lines))
	if err != nil {
		return nil, fmt.Errorf("decode the terms of a quote: %w", err)
	}

	return &Quoted{record: record}, nil
}

// Record returns the terms of the sale. addLines must add the current facts of all of its lines; those
// that were quoted then get the facts of that time. positions holds the index in the sale of each quoted
// line, or -1.
func (q *Quoted) Record(positions []int, addLines func(*Record)) *Record {
	r := *q.record
	r.Lines, r.Collections = nil, slices.Clone(r.Collections)

	addLines(&r)

	r.ConfinedRows = slices.Clone(r.ConfinedRows)
	for i := range r.ConfinedRows {
		r.ConfinedRows[i].Open = slices.Repeat([]discount.Answer{discount.No}, len(r.Lines))
	}

	for line, quoted := range q.record.Lines {
		position := positions[line]
		if position < 0 {
			continue
		}

		r.Lines[position].Metadata = quoted.Metadata
		r.Lines[position].Family = quoted.Family

		if quoted.Price.Set {
			r.Lines[position].Price = quoted.Price
		}

		for i := range r.Collections {
			r.Collections[i].Lines[position] = q.record.Collections[i].Lines[line]
		}

		for i := range r.ConfinedRows {
			r.ConfinedRows[i].Open[position] = q.record.ConfinedRows[i].Open[line]
		}
	}

	return &r
}
