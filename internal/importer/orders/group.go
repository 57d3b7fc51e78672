package orders

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/maphash"
	"slices"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/importer/extsort"
)

// A file is grouped if the rows of each order are adjacent, and the first has all cells that
// describe the order. Most exports are, and are streamed. Other files are sorted into that form.

var numberSeeds = [...]maphash.Seed{maphash.MakeSeed(), maphash.MakeSeed()}

// numberKey sorts rows by a 128-bit hash of the order number, then by line.
func (r *row) numberKey() extsort.Key {
	return extsort.Key{maphash.String(numberSeeds[0], r.number), maphash.String(numberSeeds[1], r.number), uint64(r.line)}
}

// continues reports whether r belongs to the order of first. Rows without a number never do.
func (r *row) continues(first *row) bool { return r.number != "" && r.number == first.number }

// copyTo retains a row beyond the reader's next call.
func (r *row) copyTo(dst *row) {
	cells := append(dst.cells[:0], r.cells...)
	for len(cells) < len(r.header) {
		cells = append(cells, "")
	}

	*dst = *r
	dst.cells = cells
}

// groupCheck determines whether a file is grouped.
type groupCheck struct {
	firstRows *extsort.Sorter // of each sequence of rows with one number
	first     row
	ungrouped bool
}

func (c *groupCheck) add(r *row) error {
	if c.ungrouped || r.number == "" {
		return nil
	}

	if r.continues(&c.first) {
		// An excluded row is no order's first row, so what follows it must be completed anew.
		c.ungrouped = c.first.complete(r) || c.first.isExcluded()
		return nil
	}

	r.copyTo(&c.first)

	return c.firstRows.Add(r.numberKey(), nil)
}

func (c *groupCheck) isGrouped() (bool, error) {
	if c.ungrouped {
		return false, nil
	}

	var previous [2]uint64
	err := c.firstRows.Each(func(key extsort.Key, _ []byte) error {
		hash := [2]uint64(key[:2])
		c.ungrouped = c.ungrouped || hash == previous
		previous = hash
		return nil
	})

	return !c.ungrouped, err
}

// eachGroupedRow visits the rows in grouped form. Orders follow the sequence of their first lines.
func (f *File) eachGroupedRow(yield func(*row) error) (err error) {
	if f.grouped {
		return f.eachIncludedRow(yield)
	}

	byFirstLine := extsort.New(f.options.Sort)
	defer func() { err = errors.Join(err, byFirstLine.Close()) }()

	if err := f.group(byFirstLine); err != nil {
		return err
	}

	return f.eachSortedRow(byFirstLine, yield)
}

// group adds each row to out under the first line of its order.
func (f *File) group(out *extsort.Sorter) (err error) {
	byNumber := extsort.New(f.options.Sort)
	defer func() { err = errors.Join(err, byNumber.Close()) }()

	var encoded []byte
	err = f.eachIncludedRow(func(r *row) error {
		encoded = r.appendTo(encoded[:0])
		return byNumber.Add(r.numberKey(), encoded)
	})
	if err != nil {
		return err
	}

	var first row // added last, once it is complete
	add := func(r *row) error {
		if r.File == nil { // no order has begun
			return nil
		}
		encoded = r.appendTo(encoded[:0])
		return out.Add(extsort.Key{uint64(first.line), uint64(r.line)}, encoded)
	}

	err = f.eachSortedRow(byNumber, func(r *row) error {
		if r.continues(&first) {
			first.complete(r)
			return add(r)
		}

		err := add(&first)
		r.copyTo(&first)
		return err
	})
	if err != nil {
		return err
	}

	return add(&first)
}

// mappedIndexes returns the columns that have a field. Only those are sorted.
func (f *File) mappedIndexes() (all []int) {
	for _, indexes := range f.indexes {
		all = append(all, indexes...)
	}
	slices.Sort(all)

	return slices.Compact(all)
}

func (r *row) appendTo(dst []byte) []byte {
	appendText := func(text string) {
		dst = append(binary.AppendUvarint(dst, uint64(len(text))), text...)
	}

	dst = binary.AppendUvarint(dst, uint64(r.line))
	appendText(r.number)
	appendText(r.problem)
	for _, at := range r.mapped {
		appendText(r.rawCell(at))
	}

	return dst
}

func (f *File) eachSortedRow(rows *extsort.Sorter, yield func(*row) error) error {
	r := &row{File: f, cells: make([]string, len(f.header))}

	return rows.Each(func(_ extsort.Key, encoded []byte) error {
		in := binread.New(encoded)
		r.line = int(in.Uvarint())
		r.number = string(in.Bytes(len(encoded)))
		r.problem = string(in.Bytes(len(encoded)))
		for _, at := range f.mapped {
			r.cells[at] = string(in.Bytes(len(encoded)))
		}
		if !in.Ok() {
			return fmt.Errorf("decode a sorted row: %s", in.Fault())
		}

		return yield(r)
	})
}
