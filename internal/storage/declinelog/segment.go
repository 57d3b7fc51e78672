package declinelog

import (
	"encoding/binary"
	"errors"
	"math"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// A segment file is a sequence of little-endian blocks:
//
//	block    length u32 | CRC32C u32 of the payload | payload
//	payload  version u8 | kind u8 | stamp varint | body
//
// A counter block includes its key and cause strings, so it is self-contained. Its rows are sorted,
// with delta-encoded minutes.
const (
	blockVersion   = 1
	blockHeadBytes = 8
)

type blockKind uint8

const (
	kindHead   blockKind = 1 // file header
	kindCounts blockKind = 2 // counter increments
	kindClosed blockKind = 3 // clean shutdown marker
	kindRecord blockKind = 4 // one decline; see ringLog
)

var errDamaged = errors.New("refusals: damaged block")

// head begins every file.
type head struct {
	completeSince uint32 // minute before which counters may be missing
	min, max      uint32 // minutes of a finished segment; 0 in one that is appended to
	gaps          []Gap
}

// Gap is a period in which a crash may have lost counts.
type Gap struct {
	From, Until int64 // Unix ms; bounds the time of the crash
	Seconds     int64 // maximum time lost
}

// appendBlock appends a block whose body the function appends.
func appendBlock(dst []byte, kind blockKind, stamp int64, body func([]byte) []byte) []byte {
	start := len(dst)
	dst = append(dst, make([]byte, blockHeadBytes)...)
	dst = append(dst, blockVersion, byte(kind))
	dst = binary.AppendVarint(dst, stamp)
	if body != nil {
		dst = body(dst)
	}
	payload := dst[start+blockHeadBytes:]
	binary.LittleEndian.PutUint32(dst[start:], uint32(len(payload)))
	binary.LittleEndian.PutUint32(dst[start+4:], crc32c.Sum(payload))
	return dst
}

func appendHead(dst []byte, stamp int64, h *head) []byte {
	return appendBlock(dst, kindHead, stamp, func(b []byte) []byte {
		for _, v := range []uint32{h.completeSince, h.min, h.max, uint32(len(h.gaps))} {
			b = binary.AppendUvarint(b, uint64(v))
		}
		for _, g := range h.gaps {
			for _, v := range []int64{g.From, g.Until, g.Seconds} {
				b = binary.AppendVarint(b, v)
			}
		}
		return b
	})
}

// appendCounts appends all counters, in as many blocks as they need.
func appendCounts(dst []byte, stamp int64, m countMap, names *names) []byte {
	rows := m.sorted()
	for len(rows) > 0 {
		n := min(len(rows), blockCountersMax)
		part := rows[:n]
		rows = rows[n:]
		dst = appendBlock(dst, kindCounts, stamp, func(b []byte) []byte { return appendRows(b, part, m, names) })
	}
	return dst
}

func appendRows(b []byte, rows []counterKey, m countMap, names *names) []byte {
	textOf := func(c counterKey) string {
		if c.cause() == 0 {
			return names.texts[c.key()]
		}
		return names.texts[c.key()] + causeSeparator + causes[c.cause()]
	}
	local := map[string]uint64{}
	var texts []string
	for _, c := range rows {
		text := textOf(c)
		if _, ok := local[text]; !ok {
			local[text] = uint64(len(texts))
			texts = append(texts, text)
		}
	}
	b = binary.AppendUvarint(b, uint64(len(texts)))
	for _, text := range texts {
		b = append(binary.AppendUvarint(b, uint64(len(text))), text...)
	}
	b = binary.AppendUvarint(b, uint64(len(rows)))
	last := uint32(0)
	for _, c := range rows {
		b = binary.AppendUvarint(b, uint64(c.minute()-last))
		last = c.minute()
		b = binary.AppendUvarint(b, uint64(c.project()))
		b = binary.AppendUvarint(b, uint64(c.campaign()))
		b = binary.AppendUvarint(b, local[textOf(c)])
		b = append(b, byte(c.operation()))
		b = binary.AppendUvarint(b, m[c])
	}
	return b
}

// contents describes the readable part of a segment.
type contents struct {
	head   head
	stamp  int64 // of the last block
	closed bool  // ends with a clean shutdown marker
	intact bool  // nothing unreadable follows
}

// decodeSegment calls add for each counter in file order. The key aliases b.
func decodeSegment(b []byte, add func(minute, project, campaign uint32, key []byte, op Operation, n uint64)) contents {
	var c contents
	for len(b) > 0 {
		payload, rest, err := cutBlock(b)
		if err != nil {
			return c
		}
		r := reader{binread.New(payload[2:])}
		stamp := r.Varint()
		c.closed = false
		switch blockKind(payload[1]) {
		case kindHead:
			c.head = r.head()
		case kindCounts:
			r.rows(add)
		case kindClosed:
			c.closed = true
		default:
			r.Fail("kind of block")
		}
		if r.End() != "" {
			return c
		}
		c.stamp, b = stamp, rest
	}
	c.intact = true
	return c
}

func cutBlock(b []byte) (payload, rest []byte, err error) {
	if len(b) < blockHeadBytes {
		return nil, nil, errDamaged
	}
	n := binary.LittleEndian.Uint32(b)
	sum := binary.LittleEndian.Uint32(b[4:])
	b = b[blockHeadBytes:]
	if uint64(n) > uint64(len(b)) || n < 2 {
		return nil, nil, errDamaged
	}
	payload, rest = b[:n], b[n:]
	if crc32c.Sum(payload) != sum || payload[0] != blockVersion {
		return nil, nil, errDamaged
	}
	return payload, rest, nil
}

// reader reads the payload of a block.
type reader struct{ binread.Reader }

func (r *reader) u32() uint32 {
	v := r.Uvarint()
	if v > 1<<32-1 {
		r.Fail("number")
	}
	return uint32(v)
}

func (r *reader) head() (h head) {
	h.completeSince, h.min, h.max = r.u32(), r.u32(), r.u32()
	for n := r.Uvarint(); n > 0 && r.Ok(); n-- {
		h.gaps = append(h.gaps, Gap{From: r.Varint(), Until: r.Varint(), Seconds: r.Varint()})
	}
	if !r.Ok() {
		return head{}
	}
	return h
}

// rows visits all of a block's counters, or none if the block is malformed.
func (r *reader) rows(add func(minute, project, campaign uint32, key []byte, op Operation, n uint64)) {
	var texts [][]byte
	for n := r.Uvarint(); n > 0 && r.Ok(); n-- {
		texts = append(texts, r.Bytes(math.MaxInt))
	}
	n := r.Uvarint()
	check := *r
	check.eachRow(n, texts, nil)
	if fault := check.End(); fault != "" {
		r.Fail(fault)
		return
	}
	r.eachRow(n, texts, add)
}

func (r *reader) eachRow(n uint64, texts [][]byte, add func(minute, project, campaign uint32, key []byte, op Operation, n uint64)) {
	minute := uint32(0)
	for ; n > 0 && r.Ok(); n-- {
		minute += r.u32()
		project, campaign, key := r.u32(), r.u32(), r.Uvarint()
		op := Operation(r.U8())
		count := r.Uvarint()
		if key >= uint64(len(texts)) {
			r.Fail("key")
		}
		if add != nil && r.Ok() {
			add(minute, project, campaign, texts[key], op, count)
		}
	}
}
