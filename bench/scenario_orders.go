package bench

import (
	"context"
	"fmt"
)

const scenarioOrders = "orders"

// sampleOrder holds the JSON members of the order that is sent when no file is replayed.
const sampleOrder = `"amount":12500,"items":[` +
	`{"source_id":"p1","related_object":"product","quantity":1,"price":5000},` +
	`{"source_id":"p2","related_object":"product","quantity":2,"price":2500},` +
	`{"source_id":"p3","related_object":"product","quantity":1,"price":2500}]`

// orders redeems a hot code as a checkout does: with a customer, line items and the full response.
type orders struct {
	replay    []replayOrder // empty: every request has sampleOrder
	customers uint64        // number of returning customers; overrides those of replay
	sets      []*Set        // one per run
}

func (s *orders) prepare(ctx context.Context, b *bench) error {
	b.report.Settings.Answers = "full"
	s.customers = b.Customers
	if b.OrdersFile != "" {
		file, err := readOrders(b.OrdersFile, b.OrdersMap...)
		if err != nil {
			return fmt.Errorf("orders file %s: %w", b.OrdersFile, err)
		}
		s.replay = file.orders
		b.note("orders file: %d orders, %d line items, %d customers", len(file.orders), file.items, len(file.customers))
		if file.skipped > 0 {
			b.note("orders skipped: %d; the first at %s", file.skipped, file.firstProblem)
		}
	}
	for run := range b.Runs {
		set := b.newSet(fmt.Sprintf("orders-%d", run+1), max(1, b.Codes))
		set.oncePerCustomer = s.customers == 0 && len(s.replay) == 0
		s.sets = append(s.sets, set)
	}
	return b.fill(ctx, s.sets...)
}

func (s *orders) run(ctx context.Context, b *bench, run int) error {
	set, shape := s.sets[run], b.shape()
	shape.Full, shape.orders = true, s
	_, err := b.runPhase(ctx, &phase{
		label: scenarioOrders, load: b.Load, shape: shape, sets: []*Set{set},
		script: func(lane int, l *Ledger) Script {
			return &redeemScript{ledger: l, codes: b.picker(set, false, nil, lane), keys: &b.keys}
		},
	}, run)
	return err
}

func (s *orders) conclude(*bench) {}

// appendBody renders the request body. It depends only on op, so the audit can retry a request.
func (s *orders) appendBody(dst []byte, shape *Shape, op *Op) []byte {
	next := replayOrder{members: sampleOrder, customer: op.Key + 1}
	if len(s.replay) > 0 {
		next = s.replay[op.Key%uint64(len(s.replay))]
	}
	if s.customers > 0 {
		next.customer = op.Key%s.customers + 1
	}
	dst = shape.Codes.Append(append(dst, `{"redeemables":[{"object":"voucher","id":"`...), op.Code)
	dst = append(dst, `"}],`...)
	if next.customer != 0 {
		dst = shape.AppendCustomer(append(dst, `"customer":{"source_id":"`...), next.customer)
		dst = shape.AppendCustomer(append(dst, `","email":"`...), next.customer)
		dst = append(dst, `@shop.example"},`...)
	}
	dst = shape.AppendKey(append(dst, `"order":{"source_id":"`...), op.Key)
	dst = append(append(dst, `",`...), next.members...)
	return append(dst, "}}"...)
}
