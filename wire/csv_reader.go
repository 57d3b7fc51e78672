package wire

import (
	"bufio"
	"errors"
	"fmt"
	"io"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
)

// CSVReader reads rows of RFC 4180: cells parted by commas, a cell in quotes
// may hold commas, line breaks and doubled quotes, rows end in CRLF or LF. A
// byte order mark at the start is skipped, empty lines are too. It streams, and
// holds one row of at most CSVLineBytesMax at a time. A quote that nobody closed
// costs its own row.
type CSVReader struct {
	in   *bufio.Reader
	rows *csvrows.Reader
}

// CSVError is a row that cannot be read. The reader has moved past it, so that
// the rows after it are read all the same.
type CSVError struct {
	Line    int
	Message string
	// Code is what stands in the column of codes, or in the first, as far as it was read.
	Code string
	// LeftOut says that nothing is wrong with the row: somebody has said so.
	LeftOut bool
}

// Error gives the line and what is wrong with it.
func (e *CSVError) Error() string { return fmt.Sprintf("line %d: %s", e.Line, e.Message) }

// NewCSVReader reads from in, which it buffers.
func NewCSVReader(in io.Reader) *CSVReader {
	buffered := bufio.NewReaderSize(in, headBytes)
	if head, _ := buffered.Peek(len(byteOrderMark)); string(head) == byteOrderMark {
		_, _ = buffered.Discard(len(byteOrderMark)) // they are in the buffer
	}
	return &CSVReader{in: buffered, rows: csvrows.New(buffered, csvrows.Options{})}
}

// byteOrderMark is U+FEFF in UTF-8, with which some programs begin a file.
const byteOrderMark = "\xef\xbb\xbf"

// Line returns the line on which the row that was read last begins.
func (r *CSVReader) Line() int { return r.rows.Line() }

// Read returns the cells of the next row, valid until the next call. At the end
// the error is io.EOF; a *CSVError concerns this row alone; any other error is
// the input's.
func (r *CSVReader) Read() ([]string, error) {
	cells, err := r.rows.Read()
	var bad *csvrows.Error
	if errors.As(err, &bad) {
		return nil, &CSVError{Line: bad.Line, Message: bad.Message, Code: bad.Code}
	}
	return cells, err
}
