package views

import (
	"encoding/binary"
	"fmt"
	"runtime"
	"unicode"
	"unicode/utf8"

	"github.com/cespare/xxhash/v2"

	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
)

// The suffix index finds masked or partly legible codes. Codes are grouped in creation order into
// blocks of suffixBlock, and each full block is stored as 256 partitions by suffix hash. A query
// reads one partition's adjacent values and scans the codes of the partial block.

const (
	suffixChars = 4
	// suffixCodeCharsMin is the shortest indexed code. A suffix would reveal too much of a shorter one.
	suffixCodeCharsMin = 8
	// suffixShift gives blocks of 8,192 codes, which take a few milliseconds to scan.
	suffixShift = 13
	suffixBlock = 1 << suffixShift
	suffixParts = 1 << 8
	// suffixCandidatesMax bounds the candidates per query, enough for ten million numeric codes.
	suffixCandidatesMax = 4096
)

// codeSuffixHash returns the case-insensitive hash of a code's suffix.
func codeSuffixHash(code []byte) (hash uint32, ok bool) {
	if utf8.RuneCount(code) < suffixCodeCharsMin {
		return 0, false
	}
	at := len(code)
	for range suffixChars {
		_, n := utf8.DecodeLastRune(code[:at])
		at -= n
	}
	return hashSuffix(code[at:]), true
}

func hashSuffix(end []byte) uint32 {
	var space [suffixChars * utf8.UTFMax]byte
	folded := space[:0]
	for _, r := range string(end) {
		folded = utf8.AppendRune(folded, unicode.ToUpper(r))
	}
	return uint32(xxhash.Sum64(folded))
}

// suffixEntry packs the low 19 bits of the hash with an index in the block. The high 8 bits are in
// the key.
func suffixEntry(hash uint32, at int) uint32 { return hash<<suffixShift | uint32(at) }

// issuedUpTo records the code count and indexes newly completed blocks.
func (p *projector) issuedUpTo(codes uint64) error {
	before := p.mark.codes
	p.mark.codes = codes
	for n := before >> suffixShift; n < codes>>suffixShift; n++ {
		if err := p.writeSuffixes(uint32(n)); err != nil {
			return err
		}
	}
	return nil
}

func (p *projector) writeSuffixes(n uint32) error {
	var hashes [suffixBlock]uint32
	var long [suffixBlock]bool  // long enough to index
	var begins [suffixParts]int // partition offsets, in entries
	for i := 0; i < suffixBlock; i += yieldKeys {
		runtime.Gosched()
		at := i
		if !p.src.EachCode(n<<suffixShift+uint32(i), yieldKeys, func(code []byte) {
			if hashes[at], long[at] = codeSuffixHash(code); long[at] {
				begins[hashes[at]>>24]++
			}
			at++
		}) {
			return unreadable("the text of a code")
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
			binary.BigEndian.PutUint32(form[4**end:], suffixEntry(hash, i))
			*end++
		}
	}
	for part, end := range ends {
		if begin := begins[part]; begin < end {
			p.key = binary.BigEndian.AppendUint32(appendSuffix(p.key[:0], p.shard, byte(part)), n)
			p.buffer.set(p.key, form[4*begin:4*end])
		}
	}
	return nil
}

// loadCode reads the code with a shard-wide ordinal.
func loadCode(src Source, ordinal uint32, look *shard.Look) bool {
	slot, inSlot, ok := src.Place(ordinal)
	if !ok {
		return false
	}
	src.Look(&shard.Query{ByPlace: true, Slot: slot, Ordinal: inSlot}, look)
	return look.View.Found
}

// CodesEnding returns a project's codes with a four-character suffix, up to limit per shard, newest
// first. Deleted codes are included unless wanted rejects them.
func (v *Views) CodesEnding(project uint32, end string, limit int, wanted func(*tables.CodeView) bool) (found []CodeRef, err error) {
	if utf8.RuneCountInString(end) != suffixChars {
		return nil, nil
	}
	hash := hashSuffix([]byte(end))
	err = v.read(func(sn *snapshot) error {
		for i, f := range v.followers {
			s := suffixSearch{src: f.src, shard: i, project: project, hash: hash, limit: len(found) + limit, wanted: wanted, found: found}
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

type suffixSearch struct {
	src     Source
	shard   int
	project uint32
	hash    uint32
	limit   int
	scanned int
	wanted  func(*tables.CodeView) bool
	look    shard.Look
	found   []CodeRef

	hasMissed bool // a code could not be read
}

func (s *suffixSearch) full() bool {
	return len(s.found) >= s.limit || s.scanned >= suffixCandidatesMax+suffixBlock
}

func (s *suffixSearch) run(sn *snapshot) error {
	codes := sn.marks[s.shard].codes
	for n := codes; n > codes>>suffixShift<<suffixShift && !s.full(); n-- {
		s.check(uint32(n - 1))
	}
	prefix := appendSuffix(nil, s.shard, byte(s.hash>>24))
	it, err := sn.iter(prefix, prefixEnd(prefix))
	if err != nil {
		return err
	}
	want := suffixEntry(s.hash, 0)
	for ok := it.Last(); ok && !s.full(); ok = it.Prev() {
		form, err := it.ValueAndErr()
		if err != nil {
			return err
		}
		if len(form)%4 != 0 || len(it.Key()) != len(prefix)+4 {
			return errFormat
		}
		block := binary.BigEndian.Uint32(it.Key()[len(prefix):]) << suffixShift
		for ; len(form) > 0 && !s.full(); form = form[:len(form)-4] {
			entry := binary.BigEndian.Uint32(form[len(form)-4:])
			if entry>>suffixShift == want>>suffixShift {
				s.check(block | entry&(suffixBlock-1))
			}
		}
	}
	if s.hasMissed {
		return ErrNotReady
	}
	return it.Error()
}

func (s *suffixSearch) check(ordinal uint32) {
	s.scanned++
	if !loadCode(s.src, ordinal, &s.look) {
		s.hasMissed = true
		return
	}
	if s.look.View.Project != s.project {
		return
	}
	c := &s.look.View
	if hash, ok := codeSuffixHash(c.Code); ok && hash == s.hash && s.wanted(c) {
		s.found = append(s.found, CodeRef{s.shard, c.Slot, c.Ordinal, c.Created})
	}
}
