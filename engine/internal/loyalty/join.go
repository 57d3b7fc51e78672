package loyalty

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/vouchers/publications"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

const joinChannel = "AUTO_JOIN"

// join idempotently assigns the customer a card. It returns nil if none is available, so that other
// orders are not blocked.
func (ly *Loyalty) join(ctx context.Context, program *catalog.Campaign, customer coupon.ID) (*tables.CodeView, error) {
	c := core.SystemCall(program.Project)

	ctx, err := ly.core.BeginRequest(ctx, &c) // one barrier instead of one for each lookup
	if err != nil {
		return nil, err
	}

	given, err := ly.publications.PublishTo(ctx, &publications.Request{Call: &c, OnlyIDs: true, Req: &wire.PublicationCreate{JoinOnce: true, Channel: joinChannel,
		Customer: &wire.Customer{ID: ly.domain.CustomerID(customer)}, Campaign: &wire.PublishedCampaign{ID: program.ID}}})
	var card *shard.Look
	if err == nil {
		card, err = ly.vouchers.FindMember(ctx, &c, program.ID, given.VouchersID[0])
	}
	switch {
	case isCodeUnavailable(err):
		ly.abandonedEarnings.add("failed to enroll a customer; no points credited", "program", program.ID, "error", err)
		return nil, nil
	case err != nil || card.Now >= card.View.Until:
		return nil, err
	}
	return &card.View, nil
}
