package spreadsheet

import (
	"bytes"
	"errors"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

type textEncoding struct {
	name   string              // "" for UTF-8, which needs no note
	skip   int64               // BOM length
	from   encoding.Encoding   // nil for UTF-8
	others []encoding.Encoding // plausible alternatives
}

func (e *textEncoding) reader(file io.ReaderAt, size int64) io.Reader {
	raw := io.NewSectionReader(file, e.skip, size-e.skip)
	if e.from == nil {
		return raw
	}
	return transform.NewReader(raw, e.from.NewDecoder())
}

// byteOrderMarks is ordered longest first.
var byteOrderMarks = []struct {
	begin string
	is    textEncoding
}{
	{"\xef\xbb\xbf", textEncoding{}},
	{"\xff\xfe", textEncoding{name: "UTF-16", from: unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)}},
	{"\xfe\xff", textEncoding{name: "UTF-16", from: unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)}},
}

// UTF8 detects the encoding of text and converts it. UTF-8 input is returned unchanged.
func UTF8(text []byte) ([]byte, error) {
	file, size := bytes.NewReader(text), int64(len(text))
	e, err := detectEncoding(file, size, text[:min(len(text), headBytes)])
	if err != nil || e.from == nil {
		return text, err
	}
	return io.ReadAll(e.reader(file, size))
}

func detectEncoding(file io.ReaderAt, size int64, head []byte) (*textEncoding, error) {
	for _, m := range byteOrderMarks {
		if bytes.HasPrefix(head, []byte(m.begin)) {
			found := m.is
			found.skip = int64(len(m.begin))
			return &found, nil
		}
	}
	if little, big := detectUTF16(head); little || big {
		order := unicode.LittleEndian
		if big {
			order = unicode.BigEndian
		}
		return &textEncoding{name: "UTF-16", from: unicode.UTF16(order, unicode.IgnoreBOM)}, nil
	}
	return scanEncoding(file, size)
}

// detectUTF16 detects BOM-less UTF-16 by zero bytes at only even or only odd offsets.
func detectUTF16(head []byte) (little, big bool) {
	var at [2]int
	for i, c := range head {
		if c == 0 {
			at[i%2]++
		}
	}
	const enough = 8 // 1 byte in 8 allows for mostly non-Latin text
	return at[0] == 0 && at[1]*enough > len(head), at[1] == 0 && at[0]*enough > len(head)
}

// scanEncoding scans the file to choose UTF-8 or a code page. A few invalid UTF-8 bytes reject
// only their rows.
func scanEncoding(file io.ReaderAt, size int64) (*textEncoding, error) {
	in := io.NewSectionReader(file, 0, size)
	buf := make([]byte, 0, min(size+utf8.UTFMax, 256<<10))
	whole, broken, seen := 0, 0, triples{}
	for done := false; !done; {
		n, err := in.Read(buf[len(buf):cap(buf)])
		if err != nil && !errors.Is(err, io.EOF) {
			return nil, err
		}
		buf, done = buf[:len(buf)+n], err != nil
		good, bad, rest := countRunes(buf, done)
		if whole, broken = whole+good, broken+bad; bad > 0 {
			seen.add(buf[:len(buf)-rest])
		}
		buf = buf[:copy(buf, buf[len(buf)-rest:])]
	}
	if broken <= whole {
		return &textEncoding{}, nil
	}
	found, ok := seen.best()
	if !ok {
		return nil, fileErrorf("the file's character encoding is not recognized: save it as CSV UTF-8")
	}
	return &found, nil
}

// countRunes counts multibyte runes (all runes if text is valid), invalid bytes, and bytes of a
// trailing partial rune.
func countRunes(text []byte, last bool) (good, bad, rest int) {
	if utf8.Valid(text) {
		for _, b := range text {
			if b >= 0xc0 { // starts a multi-byte character
				good++
			}
		}
		return good, 0, 0
	}
	for len(text) > 0 && (last || utf8.FullRune(text)) {
		c, width := utf8.DecodeRune(text)
		if c == utf8.RuneError && width == 1 {
			bad++
		} else if width > 1 {
			good++
		}
		text = text[width:]
	}
	return good, bad, len(text)
}
