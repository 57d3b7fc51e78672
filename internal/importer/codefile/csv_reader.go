package codefile

import (
	"bufio"
	"errors"
	"fmt"
	"io"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
)

// CSVReader streams RFC 4180 rows ending in CRLF or LF, skipping a byte order mark and empty lines.
// It buffers one row of at most CSVLineBytesMax. An unclosed quote invalidates only its own row.
type CSVReader struct {
	in   *bufio.Reader
	rows *csvrows.Reader
}

// CSVError describes an invalid row. Reading can continue with the next one.
type CSVError struct {
	Line    int
	Message string
	// Code is the code cell, or else the first cell, as far as it was read.
	Code string
	// LeftOut reports that the row was skipped deliberately.
	LeftOut bool
}

// Error returns the line number and message.
func (e *CSVError) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Message) }

// NewCSVReader reads from in, which it buffers.
func NewCSVReader(in io.Reader) *CSVReader {
	buffered := bufio.NewReaderSize(in, headBytes)
	if head, _ := buffered.Peek(len(byteOrderMark)); string(head) == byteOrderMark {
		_, _ = buffered.Discard(len(byteOrderMark)) // already buffered
	}
	return &CSVReader{in: buffered, rows: csvrows.New(buffered, csvrows.Options{})}
}

const byteOrderMark = "\xef\xbb\xbf"

// Line returns the starting line of the last row read.
func (r *CSVReader) Line() int { return r.rows.Line() }

// Read returns the next row, valid until the next call, or io.EOF. A *CSVError affects only that
// row; other errors come from the underlying reader.
func (r *CSVReader) Read() ([]string, error) {
	cells, err := r.rows.Read()
	var bad *csvrows.Error
	if errors.As(err, &bad) {
		return nil, &CSVError{Line: bad.Line, Message: bad.Message, Code: bad.Code}
	}
	return cells, err
}
