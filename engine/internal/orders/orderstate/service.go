package orderstate

import (
	"context"
	"errors"
	"sync"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/customers"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard/tables"
)

// Service reads orders and composes their next state.
type Service struct {
	core      *core.Core
	node      *node.Node
	domain    *domain.Service
	render    *render.Service
	customers *customers.Service

	results sync.Pool // of *discount.Result, for rendering

	Cards cardIssuer // set by the engine before it opens
}

// New returns the service of one engine.
func New(c *core.Core, n *node.Node, d *domain.Service, r *render.Service, cu *customers.Service) *Service {
	return &Service{core: c, node: n, domain: d, render: r, customers: cu, Cards: noCards{}}
}

// cardIssuer issues and cancels the gift cards that orders sell.
type cardIssuer interface {
	// SellsCards is called before a product becomes a gift card, to start watching the project's
	// orders.
	SellsCards(ctx context.Context, project uint32) error
	// EndCards immediately cancels the gift cards that an order sold and no longer pays for.
	EndCards(ctx context.Context, o *ShopOrder) error
	// SpentOfCards returns the amount spent from the sold cards at the given indexes.
	SpentOfCards(o *ShopOrder, cards []journal.SoldCard, which []int) (int64, error)
	// RefundsCanceledCard reports whether a rollback put money on a card whose sale was cancelled.
	RefundsCanceledCard(rollback *journal.Record) (bool, error)
	// ExpectRefunds is called before redemptions are refunded, so that DeliverRefund survives a crash.
	ExpectRefunds(ctx context.Context, project uint32, redemptions []coupon.ID) error
	// DeliverRefund makes the money of a rollback spendable if its card was replaced or deleted, or has expired.
	DeliverRefund(ctx context.Context, rollback *journal.Record) error
	// ExpectStoreCredit is called before a refund is paid as store credit, so that IssueStoreCredit survives a crash.
	ExpectStoreCredit(ctx context.Context, project uint32) error
	// IssueStoreCredit returns the gift card of a return that pays store credit, and creates it if it does not exist.
	IssueStoreCredit(ctx context.Context, refund *journal.Record) (*tables.CodeView, error)
	// ReplacementOf returns the card that was credited for a refund to a deleted card, or nil.
	ReplacementOf(rollback *journal.Record) (*tables.CodeView, error)
	// SuccessorOf returns the latest replacement of a disabled card, or nil if it has none.
	SuccessorOf(card *tables.CodeView) (*tables.CodeView, error)
}

// noCards is the default cardIssuer, so that packages can be tested in isolation.
type noCards struct{}

func (noCards) SellsCards(context.Context, uint32) error                          { return nil }
func (noCards) EndCards(context.Context, *ShopOrder) error                        { return nil }
func (noCards) SpentOfCards(*ShopOrder, []journal.SoldCard, []int) (int64, error) { return 0, nil }
func (noCards) ExpectRefunds(context.Context, uint32, []coupon.ID) error          { return nil }
func (noCards) DeliverRefund(context.Context, *journal.Record) error              { return nil }
func (noCards) ReplacementOf(*journal.Record) (*tables.CodeView, error)           { return nil, nil }
func (noCards) SuccessorOf(*tables.CodeView) (*tables.CodeView, error)            { return nil, nil }
func (noCards) RefundsCanceledCard(*journal.Record) (bool, error)                 { return false, nil }

func (noCards) ExpectStoreCredit(context.Context, uint32) error {
	return errors.New("this engine issues no gift cards")
}

func (noCards) IssueStoreCredit(context.Context, *journal.Record) (*tables.CodeView, error) {
	return nil, errors.New("this engine issues no gift cards")
}
