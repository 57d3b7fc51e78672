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

// FormatLines is JSON Lines. The engine converts uploads with multi-row objects to it, so parser
// changes cannot affect a resumed job.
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

// ReadTable opens a spooled file for the duration of read. Each call to open starts from the
// beginning.
func (r *Runner) ReadTable(ctx context.Context, name string, o spreadsheet.Options, read func(open func() (*spreadsheet.Table, error)) error) error {
	return (&source{ctx: ctx, fs: r.cfg.FS, path: r.path(name)}).withTable(o, read)
}
