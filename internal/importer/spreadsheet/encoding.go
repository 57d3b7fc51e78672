package spreadsheet

import (
	"bytes"
	"errors"
	"io"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Names of encodings in a table's notes. UTF-8 needs no note.
const (
	nameUTF16       = "UTF-16"
	nameWindows1252 = "Windows-1252"
)

// textFile is text in one of the encodings of Excel's CSV files: UTF-8, UTF-16 with a byte order
// mark, or Windows-1252.
type textFile struct {
	file     io.ReaderAt
	size     int64
	name     string            // of the encoding, or "" for UTF-8
	unmarked encoding.Encoding // applies if there is no byte order mark
}

// UTF8 converts text to UTF-8 without a byte order mark. Other encodings than those of Open yield a
// *FileError.
func UTF8(text []byte) ([]byte, error) {
	f, err := newTextFile(bytes.NewReader(text), int64(len(text)), text[:min(len(text), headBytes)])
	if err != nil {
		return nil, err
	}

	return io.ReadAll(f.reader())
}

// newTextFile validates the whole file, because its first letter outside ASCII can be in the last
// row. head is the start of the file.
func newTextFile(file io.ReaderAt, size int64, head []byte) (*textFile, error) {
	f := &textFile{file: file, size: size, unmarked: encoding.Nop}

	start, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), head)
	switch {
	case err != nil:
		return nil, err
	case isWideText(start):
		return nil, unknownEncoding(1)
	case !bytes.HasSuffix(head, start): // converted
		f.name = nameUTF16
		return f, nil
	case len(start) < len(head): // marked as UTF-8, so an invalid byte rejects only its row
		return f, nil
	}

	_, err = io.Copy(io.Discard, transform.NewReader(f.raw(), encoding.UTF8Validator))
	if !errors.Is(err, encoding.ErrInvalidUTF8) {
		return f, err
	}

	f.name, f.unmarked = nameWindows1252, charmap.Windows1252

	return f, checkWindows1252(f.raw())
}

func (f *textFile) raw() io.Reader { return io.NewSectionReader(f.file, 0, f.size) }

// reader returns the text from its start, as UTF-8.
func (f *textFile) reader() io.Reader {
	return transform.NewReader(f.raw(), unicode.BOMOverride(f.unmarked.NewDecoder()))
}
