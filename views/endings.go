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

// Codes are found by their last characters: that is what people see who do not see codes, and what
// is left of a torn slip. The codes of a shard are numbered in order of creation. When endingBlock
// of them are there, one value for each of 256 parts of a hash says which of them end how. A question
// reads the values of one part, which lie beside each other, and looks at the codes that are in
// no block yet.

const (
	// endingChars are the characters by which a code is found.
	endingChars = 4
	// endingCharsMin is how long such a code is: the end of a shorter one would tell too much of it.
	endingCharsMin = 8
	// endingShift: a block is 8,192 codes, which are looked at within some milliseconds.
	endingShift = 13
	endingBlock = 1 << endingShift
	// endingParts is how many values a block has.
	endingParts = 1 << 8
	// endingsMax bounds the codes that one question looks at: as many of ten million end alike
	// where codes are numbers.
	endingsMax = 4096
)

// endingOf is the hash of a code's end, without a look at capitals.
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

// endingEntry has the lower 19 bits of a hash, whose upper 8 are in the key, and a place in the block.
func endingEntry(hash uint32, at int) uint32 { return hash<<endingShift | uint32(at) }

// issuedUpTo notes how many codes there are, and writes down the ends of those of full blocks.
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
	var long [endingBlock]bool  // a code that is found by its end
	var begins [endingParts]int // of the parts, counted in entries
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

// CodesEnding returns codes of a project whose last four characters are these, the newest of
// each shard first, at most limit of each. Deleted ones are among them: wanted says which are
// meant.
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

// endingSearch looks for an end in one shard.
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

// ask looks at a code whose end may be the one.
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
