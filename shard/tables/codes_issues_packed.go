package tables

import (
	"encoding/binary"
	"math/bits"
	"slices"
)

// packedIssues is a full page of issues, compressed without loss and readable at any position in constant
// time (docs/adr/0112). Snapshots and the budget depend on its bytes, so the encoding must not change:
//
//	column of stamps | column of sequences | column of positions among the origins | origins
type packedIssues []byte

// issueOrigin is an issueRow without its stamp and sequence. A mailing has one for all of its issues.
type issueOrigin [issueOriginBytes]byte

const (
	issueOriginBytes     = issueRowBytes - 16
	packedIssuesBytesMax = 3*(columnHeaderBytes+8*issuePageRows) + issuePageRows*issueOriginBytes
)

// packIssues compresses a full page of issueRows.
func packIssues(rows []byte) (packed packedIssues) {
	var stamps, seqs, positions columnValues
	var origins []issueOrigin

	for i := range issuePageRows {
		row := issueRow(rows[i*issueRowBytes:])

		var origin issueOrigin
		copy(origin[:8], row[:8])
		copy(origin[8:], row[24:])

		position := slices.Index(origins, origin)
		if position < 0 {
			position, origins = len(origins), append(origins, origin)
		}

		stamps[i], seqs[i], positions[i] = row.stamp(), int64(row.seq()), int64(position)
	}

	packed = positions.appendTo(seqs.appendTo(stamps.appendTo(nil)))
	for _, origin := range origins {
		packed = append(packed, origin[:]...)
	}

	return packed
}

func (p packedIssues) at(i uint32) (row issueRow) {
	stamps := column(p)
	seqs := stamps.next()
	positions := seqs.next()
	origin := positions.next()[positions.at(i)*issueOriginBytes:][:issueOriginBytes]

	copy(row[:8], origin[:8])
	row.setStamp(stamps.at(i))
	row.setSeq(uint64(seqs.at(i)))
	copy(row[24:], origin[8:])

	return row
}

// hasCampaign reports whether any row is of a campaign.
func (p packedIssues) hasCampaign(campaign uint32) bool {
	for origin := range slices.Chunk(column(p).next().next().next(), issueOriginBytes) {
		if binary.LittleEndian.Uint32(origin) == campaign {
			return true
		}
	}

	return false
}

// isValid reports whether all rows can be read.
func (p packedIssues) isValid() bool {
	stamps := column(p)
	if !stamps.isValid() || !stamps.next().isValid() || !stamps.next().next().isValid() {
		return false
	}

	positions := stamps.next().next()
	originBytes := len(positions.next())

	for i := range uint32(issuePageRows) {
		if uint64(positions.at(i)) >= uint64(originBytes/issueOriginBytes) {
			return false
		}
	}

	return originBytes%issueOriginBytes == 0
}

// column starts with one field of a page, stored as each value's distance above a straight line. Stamps and
// sequences rise steadily during a mailing, so the distances take a few bits. Arithmetic wraps around.
//
//	0 start of the line i64   8 its rise over the page i64   16 bits per distance u8   17 distances, in u64 words
type column []byte

const columnHeaderBytes = 17

type columnValues [issuePageRows]int64

func lineAt(rise int64, i uint32) int64 { return rise * int64(i) / (issuePageRows - 1) }

// fit returns the start of the highest line with a rise that is below all values, and the bits of their distances.
func (v *columnValues) fit(rise int64) (start int64, width uint32) {
	low, high := v[0], v[0]

	for i, value := range v {
		residual := value - lineAt(rise, uint32(i))
		low, high = min(low, residual), max(high, residual)
	}

	return low, uint32(bits.Len64(uint64(high - low)))
}

func (v *columnValues) appendTo(dst []byte) []byte {
	rise := v[issuePageRows-1] - v[0]

	start, width := v.fit(rise)
	if flatStart, flatWidth := v.fit(0); flatWidth <= width {
		start, rise, width = flatStart, 0, flatWidth
	}

	var words [issuePageRows + 1]uint64

	for i := range uint32(issuePageRows) {
		distance := uint64(v[i] - lineAt(rise, i) - start)
		word, shift := i*width/64, i*width%64

		words[word] |= distance << shift
		words[word+1] |= distance >> (64 - shift)
	}

	dst = binary.LittleEndian.AppendUint64(dst, uint64(start))
	dst = binary.LittleEndian.AppendUint64(dst, uint64(rise))
	dst = append(dst, byte(width))

	for _, word := range words[:issuePageRows*width/64] {
		dst = binary.LittleEndian.AppendUint64(dst, word)
	}

	return dst
}

func (c column) width() uint32 { return uint32(c[16]) }
func (c column) size() int     { return columnHeaderBytes + int(c.width())*issuePageRows/8 }

// next returns the bytes after the column.
func (c column) next() column { return c[c.size():] }

func (c column) isValid() bool {
	return len(c) >= columnHeaderBytes && c.width() <= 64 && len(c) >= c.size()
}

func (c column) at(i uint32) int64 {
	start, rise := int64(binary.LittleEndian.Uint64(c)), int64(binary.LittleEndian.Uint64(c[8:]))
	return start + lineAt(rise, i) + int64(c.distance(i))
}

func (c column) distance(i uint32) uint64 {
	width := c.width()
	if width == 0 {
		return 0
	}

	words, shift := c[columnHeaderBytes+i*width/64*8:], i*width%64

	distance := binary.LittleEndian.Uint64(words) >> shift
	if shift+width > 64 {
		distance |= binary.LittleEndian.Uint64(words[8:]) << (64 - shift)
	}

	return distance & (1<<width - 1)
}
