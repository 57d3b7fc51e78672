package spreadsheet

import (
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
)

type sharedStrings struct {
	all  []byte
	ends []uint32
}

func (x *sharedStrings) at(i int) (text string, ok bool) {
	if i < 0 || i >= len(x.ends) {
		return "", false
	}
	begin := uint32(0)
	if i > 0 {
		begin = x.ends[i-1]
	}
	return string(x.all[begin:x.ends[i]]), true
}

func (x *sharedStrings) read(w *workbook, name string) error {
	in, err := w.part(name, sheetBytesMax)
	if in == nil || err != nil {
		return err
	}
	for {
		e, err := in.next()
		switch {
		case errors.Is(err, io.EOF):
			return damaged(io.ErrUnexpectedEOF)
		case err != nil:
			return damaged(err)
		}
		switch e.kind {
		case nodeBegin:
			if string(e.name) != "si" {
				continue
			}
			if x.all, err = in.text(x.all, "si"); err != nil {
				return damaged(err)
			}
			if len(x.all)+4*len(x.ends) > sharedStringsBytesMax {
				return fileErrorf("the workbook has more than %d MB of text: save the sheet as CSV UTF-8", sharedStringsBytesMax>>20)
			}
			x.ends = append(x.ends, uint32(len(x.all)))
		case nodeEnd:
			if string(e.name) == "sst" {
				return in.finish()
			}
		}
	}
}

// finish drains the part so that its ZIP checksum is verified.
func (p *partReader) finish() error {
	if _, err := io.Copy(io.Discard, p.in); err != nil {
		return damaged(err)
	}
	return nil
}

// text appends the <t> runs up to the closing tag until, skipping phonetic <rPh> runs.
func (p *partReader) text(to []byte, until string) ([]byte, error) {
	begin, inside, phonetic := len(to), false, false
	for {
		e, err := p.next()
		if err != nil {
			return to, unexpectedEOF(err)
		}
		switch e.kind {
		case nodeBegin:
			inside, phonetic = string(e.name) == "t", phonetic || string(e.name) == "rPh"
		case nodeText:
			if inside && !phonetic {
				to = append(to, e.text...)
			}
		case nodeEnd:
			inside, phonetic = false, phonetic && string(e.name) != "rPh"
			if string(e.name) == until {
				return append(to[:begin], unescape(string(to[begin:]))...), nil
			}
		}
	}
}

// unescape decodes OOXML escapes such as _x000D_.
func unescape(text string) string {
	const begin, length = "_x", len("_x0000_")
	if !strings.Contains(text, begin) {
		return text
	}
	var out strings.Builder
	for {
		i := strings.Index(text, begin)
		if i < 0 || len(text) < i+length {
			return out.String() + text
		}
		c, err := strconv.ParseUint(text[i+len(begin):i+length-1], 16, 16)
		if err != nil || text[i+length-1] != '_' {
			out.WriteString(text[:i+1])
			text = text[i+1:]
			continue
		}
		out.WriteString(text[:i])
		out.WriteRune(rune(c))
		text = text[i+length:]
	}
}

// columnOf returns the zero-based column of a cell reference.
func columnOf(name string) (int, error) {
	n := 0
	for i := 0; i < len(name) && name[i] >= 'A' && name[i] <= 'Z' && i < 4; i++ {
		n = n*26 + int(name[i]-'A') + 1
	}
	if n == 0 {
		return 0, fmt.Errorf("%q is not a cell reference", name)
	}
	return n - 1, nil
}
