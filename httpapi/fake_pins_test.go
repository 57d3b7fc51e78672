package httpapi

import (
	"context"
	"io"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

var _ pinService = (*fake)(nil)

func (f *fake) EndPINWait(_ context.Context, c engine.Call, code string) (*wire.Voucher, error) {
	return new(wire.Voucher), f.saw(c, "EndPINWait", code)
}

func (f *fake) MayReadPINs(_ context.Context, c engine.Call, job string) error {
	return f.saw(c, "MayReadPINs", job)
}

func (f *fake) PINsCSV(_ context.Context, c engine.Call, job string, w io.Writer) error {
	if err := f.saw(c, "PINsCSV", job); err != nil {
		return err
	}
	_, err := io.WriteString(w, "Code,PIN\n")
	return err
}
