package client

import (
	"context"
	"io"
	"net/http"

	"github.com/scrip-engine/scrip/wire"
)

// EndPINWait clears a card's PIN lockout and failed attempts.
func (c *Client) EndPINWait(ctx context.Context, code string, opts ...Option) (*wire.Voucher, error) {
	return send[wire.Voucher](ctx, c, writeCall(http.MethodDelete, opts, "vouchers", code, "pin-wait"), nil)
}

// PINsCSV writes the codes and PINs that a job generated to w. They are available for a day after
// the job finishes. It does not retry.
func (c *Client) PINsCSV(ctx context.Context, job string, w io.Writer) error {
	return c.download(ctx, w, "async-actions", job, "pins.csv")
}
