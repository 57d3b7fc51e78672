package listindex

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
)

// segmentRows is the number of ordinals in a segment. A row number is the low byte of an ordinal.
const segmentRows = 256

// Class is a set of flags whose meaning the caller defines. Queries select values by them.
type Class uint16

// segment holds the rows of a range of ordinals. It is immutable.
type segment struct {
	first  uint32 // ordinal of row 0
	rows   byteSet
	owners []uint32 // by row; nil if no row has an owner
	blocks []block
}

func firstOrdinal(ordinal uint32) uint32 { return ordinal - ordinal%segmentRows }

// cell is one value of one row.
type cell struct {
	value []byte
	class Class
	row   byte
}

// Row receives the values of an object. An object without values is absent from the column.
type Row struct {
	builder *segmentBuilder
	number  byte
}

// Add adds a copy of a value. If the row already has it, their classes are combined.
func (r Row) Add(class Class, value []byte) {
	b := r.builder

	start := len(b.values)
	b.values = append(b.values, value...)
	b.cells = append(b.cells, cell{value: b.values[start:], class: class, row: r.number})
}

// SetOwner records the ordinal of the object that this one belongs to.
func (r Row) SetOwner(owner uint32) {
	if r.builder.owners == nil {
		r.builder.owners = make([]uint32, segmentRows)
	}

	r.builder.owners[r.number] = owner
}

// segmentBuilder builds segments one after another, reusing its buffers.
type segmentBuilder struct {
	cells   []cell
	values  []byte
	owners  []uint32
	byClass map[Class][]cell
}

// start begins a segment with the rows of old, except for the replaced ordinals.
func (b *segmentBuilder) start(old *segment, replaced []uint32) {
	b.cells, b.values, b.owners = b.cells[:0], b.values[:0], slices.Clone(old.owners)

	var dropped byteSet
	for _, ordinal := range replaced {
		dropped.add(byte(ordinal))
	}

	for _, block := range old.blocks {
		for r := (blockReader{rest: block.data}); r.next(); {
			for _, row := range r.rows {
				if !dropped.has(row) {
					Row{b, row}.Add(block.class, r.value)
				}
			}
		}
	}
}

func (b *segmentBuilder) finish(first uint32) *segment {
	s := &segment{first: first, owners: b.owners}
	slices.SortFunc(b.cells, compareCells)

	for i, c := range b.cells {
		if isRepeated := i+1 < len(b.cells) && compareCells(c, b.cells[i+1]) == 0; isRepeated {
			b.cells[i+1].class |= c.class
			continue
		}

		s.rows.add(c.row)
		b.byClass[c.class] = append(b.byClass[c.class], c)
	}

	// Searches visit the higher classes first.
	for _, class := range slices.Backward(slices.Sorted(maps.Keys(b.byClass))) {
		if cells := b.byClass[class]; len(cells) > 0 {
			s.blocks = append(s.blocks, newBlock(class, cells))
			b.byClass[class] = cells[:0]
		}
	}

	return s
}

func compareCells(a, b cell) int {
	if order := bytes.Compare(a.value, b.value); order != 0 {
		return order
	}

	return cmp.Compare(a.row, b.row)
}
