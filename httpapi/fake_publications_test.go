package httpapi

import (
	"context"
	"fmt"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/wire"
)

func (f *fake) Publish(_ context.Context, c engine.Call, req *wire.PublicationCreate) (*wire.Publication, error) {
	what := ""
	if req.Campaign != nil {
		what = fmt.Sprint(req.Campaign.Name, " ", req.Campaign.Count.Or(1))
	}
	if req.Voucher != nil {
		what += req.Voucher.Code
	}
	return &wire.Publication{ID: "pub_1", Vouchers: []string{"SPRING-7KQ2"}}, f.saw(c, "Publish", req.Customer.SourceID, what, fmt.Sprint(req.JoinOnce))
}
