package client

import (
	"context"
	"io"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// EndPINWait lets a card take its PIN again at once, and forgets the wrong ones.
func (c *Client) EndPINWait(ctx context.Context, code string, opts ...Option) (*wire.Voucher, error) {
	return send[wire.Voucher](ctx, c, changing(http.MethodDelete, opts, "vouchers", code, "pin-wait"), nil)
}

// PINsCSV writes the codes that a job has generated to w, each with the PIN that it has drawn. The server tells them for a
// day after the end of the job. It has one attempt, like ExportCSV.
func (c *Client) PINsCSV(ctx context.Context, job string, w io.Writer) error {
	return c.download(ctx, w, "async-actions", job, "pins.csv")
}
