package spreadsheet

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"regexp"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/csvrows"
)

// A vertically merged cell is stored in its first row but applies to all. Merges are listed after
// the last row.

type merged struct {
	column, first, last int
	text, bad           string // from the first row
}

var mergedCell = regexp.MustCompile(`^(?:\w+:)?mergeCell\s[^>]*?\bref\s*=\s*["']([A-Z]{1,3})([0-9]{1,7}):[A-Z]{1,3}([0-9]{1,7})["']`)

// readMerged scans for vertical merges below the header without parsing rows.
func (s *sheet) readMerged(header int) error {
	packed, err := s.book.parts[s.part.part].Open()
	if err != nil {
		return damaged(err)
	}
	in := bufio.NewReader(io.LimitReader(packed, sheetBytesMax))
	for err == nil || errors.Is(err, bufio.ErrBufferFull) {
		var element []byte
		if element, err = in.ReadSlice('<'); !bytes.Contains(element, []byte("mergeCell")) {
			continue
		}
		found := mergedCell.FindSubmatch(element)
		if found == nil {
			continue
		}
		var m merged
		m.column, _ = columnOf(string(found[1])) // validated by the pattern
		m.first, _ = strconv.Atoi(string(found[2]))
		m.last, _ = strconv.Atoi(string(found[3]))
		if m.first <= header || m.last <= m.first || m.column >= csvrows.ColumnsMax {
			continue
		}
		if len(s.merged) == mergedMax {
			return fileErrorf("the sheet has more than %d merged cells: unmerge them and fill in each row", mergedMax)
		}
		s.merged = append(s.merged, m)
	}
	if !errors.Is(err, io.EOF) {
		return damaged(err)
	}
	slices.SortStableFunc(s.merged, func(a, b merged) int { return a.first - b.first })
	return packed.Close()
}

// fillMerged copies merged values and their errors (T2) into a non-empty row.
func (s *sheet) fillMerged() {
	s.activeMerges = slices.DeleteFunc(s.activeMerges, func(m merged) bool { return m.last < s.line })
	has := countFilled(s.cells) > 0
	for _, m := range s.activeMerges {
		if !has || m.column < len(s.cells) && s.cells[m.column] != "" {
			continue
		}
		if s.bytes += len(m.text); s.bytes > coupon.CSVLineBytesMax {
			m.text, m.bad = "", "has merged cells that make it too long"
		}
		for len(s.cells) <= m.column {
			s.cells = append(s.cells, "")
		}
		if s.cells[m.column] = m.text; s.bad == "" {
			s.bad = m.bad
		}
	}
	for ; len(s.merged) > 0 && s.merged[0].first <= s.line; s.merged = s.merged[1:] {
		m := s.merged[0]
		if m.first < s.line || slices.ContainsFunc(s.activeMerges, func(o merged) bool { return o.column == m.column }) {
			continue // empty first row, or invalid overlap
		}
		if m.column < len(s.cells) {
			m.text = s.cells[m.column]
		}
		if slices.Contains(s.badColumns, m.column) {
			m.bad = "has the merged cell " + cellName(m.column, m.first) + ", which cannot be read"
		}
		s.activeMerges = append(s.activeMerges, m)
	}
}
