package httpapi

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/engine"
)

func (f *fake) PINsCSV(_ context.Context, c engine.Call, job string, w io.Writer) error {
	if err := f.saw(c, "PINsCSV", job); err != nil {
		return err
	}
	_, err := io.WriteString(w, "Code,PIN\n")
	return err
}
