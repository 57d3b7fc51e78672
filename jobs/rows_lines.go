package jobs

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/scrip-engine/scrip/internal/importer/csvrows"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
)

// FormatLines is a file with one JSON object a line. The engine writes it of an upload whose rows are not one object each,
// so a job goes on as it began, however a later version would read the upload.
const FormatLines = "lines"

func eachLine(in io.Reader, yield func(*Row, *csvrows.Error) error) error {
	lines := bufio.NewReader(in)
	for {
		line, err := lines.ReadBytes('\n')
		switch {
		case errors.Is(err, io.EOF) && len(line) == 0:
			return nil
		case err != nil:
			return fmt.Errorf("read the spooled file: %w", err)
		}
		if err := yield(&Row{Object: line}, nil); err != nil {
			return err
		}
	}
}

// ReadTable lends a spooled file to read. Each call of open begins it anew.
func (r *Runner) ReadTable(ctx context.Context, name string, o spreadsheet.Options, read func(open func() (*spreadsheet.Table, error)) error) error {
	return (&source{ctx: ctx, fs: r.cfg.FS, path: r.path(name)}).lendTable(o, read)
}
