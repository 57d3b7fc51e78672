package views

import (
	"encoding/binary"
	"fmt"
	"runtime"
	"unicode"
	"unicode/utf8"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/shard"
)

// The suffix index finds masked or partly legible codes. Codes are grouped in creation order into
// blocks of endingBlock, and each full block is stored as 256 partitions by suffix hash. A query
// reads one partition's adjacent values and scans the codes of the partial block.

const (
	endingChars = 4
	// endingCharsMin is the shortest indexed code. A suffix would reveal too much of a shorter one.
	endingCharsMin = 8
	// endingShift gives blocks of 8,192 codes, which take a few milliseconds to scan.
	endingShift = 13
	endingBlock = 1 << endingShift
	endingParts = 1 << 8
	// endingsMax bounds the candidates per query, enough for ten million numeric codes.
	endingsMax = 4096
)

// endingOf returns the case-insensitive hash of a code's suffix.
func endingOf(code []byte) (hash uint32, ok bool) {
	if utf8.RuneCount(code) < endingCharsMin {
		return 0, false
	}
	at := len(code)
	for range endingChars {
		_, n := utf8.DecodeLastRune(code[:at])
		at -= n
	}
	return hashEnding(code[at:]), true
}

func hashEnding(end []byte) uint32 {
	var space [endingChars * utf8.UTFMax]byte
	folded := space[:0]
	for _, r := range string(end) {
		folded = utf8.AppendRune(folded, unicode.ToUpper(r))
	}
	return uint32(xxhash.Sum64(folded))
}

// endingEntry packs the low 19 bits of the hash with an index in the block. The high 8 bits are in
// the key.
func endingEntry(hash uint32, at int) uint32 { return hash<<endingShift | uint32(at) }

// issuedUpTo records the code count and indexes newly completed blocks.
func (p *projector) issuedUpTo(codes uint64) error {
	before := p.mark.codes
	p.mark.codes = codes
	for n := before >> endingShift; n < codes>>endingShift; n++ {
		if err := p.writeEndings(uint32(n)); err != nil {
			return err
		}
	}
	return nil
}

func (p *projector) writeEndings(n uint32) error {
	var hashes [endingBlock]uint32
	var long [endingBlock]bool  // long enough to index
	var begins [endingParts]int // partition offsets, in entries
	for i := 0; i < endingBlock; i += yieldKeys {
		runtime.Gosched()
		at := i
		if !p.src.EachCode(n<<endingShift+uint32(i), yieldKeys, func(code []byte) {
			if hashes[at], long[at] = endingOf(code); long[at] {
				begins[hashes[at]>>24]++
			}
			at++
		}) {
			return fmt.Errorf("code %d of block %d: %w", i, n, errFormat)
		}
	}
	all := 0
	for part, count := range begins {
		begins[part] = all
		all += count
	}
	form, ends := make([]byte, 4*all), begins
	for i, hash := range hashes {
		if end := &ends[hash>>24]; long[i] {
			binary.BigEndian.PutUint32(form[4**end:], endingEntry(hash, i))
			*end++
		}
	}
	for part, end := range ends {
		if begin := begins[part]; begin < end {
			p.key = binary.BigEndian.AppendUint32(appendEnding(p.key[:0], p.shard, byte(part)), n)
			p.buffer.set(p.key, form[4*begin:4*end])
		}
	}
	return nil
}

// lookAt reads the code with a shard-wide ordinal.
func lookAt(src Source, ordinal uint32, look *shard.Look) bool {
	slot, inSlot, ok := src.Place(ordinal)
	if !ok {
		return false
	}
	src.Look(&shard.Query{ByPlace: true, Slot: slot, Ordinal: inSlot}, look)
	return look.View.Found
}

// CodesEnding returns a project's codes with a four-character suffix, up to limit per shard, newest
// first. Deleted codes are included unless wanted rejects them.
func (v *Views) CodesEnding(project uint32, end string, limit int, wanted func(*shard.CodeView) bool) (found []CodeRef, err error) {
	if utf8.RuneCountInString(end) != endingChars {
		return nil, nil
	}
	hash := hashEnding([]byte(end))
	err = v.read(func(sn *snapshot) error {
		for i, f := range v.followers {
			s := endingSearch{src: f.src, shard: i, project: project, hash: hash, limit: len(found) + limit, wanted: wanted, found: found}
			if err := s.run(sn); err != nil {
				return err
			}
			found = s.found
		}
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("find codes by suffix: %w", err)
	}
	return found, nil
}

type endingSearch struct {
	src     Source
	shard   int
	project uint32
	hash    uint32
	limit   int
	looked  int
	wanted  func(*shard.CodeView) bool
	look    shard.Look
	found   []CodeRef
}

func (s *endingSearch) full() bool {
	return len(s.found) >= s.limit || s.looked >= endingsMax+endingBlock
}

func (s *endingSearch) run(sn *snapshot) error {
	codes := sn.marks[s.shard].codes
	for n := codes; n > codes>>endingShift<<endingShift && !s.full(); n-- {
		s.ask(uint32(n - 1))
	}
	prefix := appendEnding(nil, s.shard, byte(s.hash>>24))
	it, err := sn.iter(prefix, after(prefix))
	if err != nil {
		return err
	}
	want := endingEntry(s.hash, 0)
	for ok := it.Last(); ok && !s.full(); ok = it.Prev() {
		form, err := it.ValueAndErr()
		if err != nil {
			return err
		}
		if len(form)%4 != 0 || len(it.Key()) != len(prefix)+4 {
			return errFormat
		}
		block := binary.BigEndian.Uint32(it.Key()[len(prefix):]) << endingShift
		for ; len(form) > 0 && !s.full(); form = form[:len(form)-4] {
			entry := binary.BigEndian.Uint32(form[len(form)-4:])
			if entry>>endingShift == want>>endingShift {
				s.ask(block | entry&(endingBlock-1))
			}
		}
	}
	return it.Error()
}

func (s *endingSearch) ask(ordinal uint32) {
	s.looked++
	if !lookAt(s.src, ordinal, &s.look) || s.look.View.Project != s.project {
		return
	}
	c := &s.look.View
	if hash, ok := endingOf(c.Code); ok && hash == s.hash && s.wanted(c) {
		s.found = append(s.found, CodeRef{s.shard, c.Slot, c.Ordinal, c.Created})
	}
}
