//go:build e2e

package test

import (
	"strings"

	"github.com/scrip-engine/scrip/wire"
)

// tellHistory is an order of another system that comes along.
func tellHistory(s *surface) {
	const file = "Name,Email,Financial Status,Total,Created at\nmoved-1,moved@customer.example,paid,12.50,03/04/2025 10:00\n"
	report, err := s.c.TryHistory(s.ctx, strings.NewReader(file), wire.ImportHints{})
	if s.ok(err); len(report.Refused) != 1 {
		s.Errorf("a date that may be two days is read: %+v", report)
	}
	job, err := s.c.ImportHistory(s.ctx, strings.NewReader(file), wire.ImportHints{Dates: wire.DatesDMY})
	s.ok(err)
	eventually(s.T, "the import", func() bool {
		now, err := s.c.AsyncAction(s.ctx, job.AsyncActionID)
		s.ok(err)
		return now.Status == wire.AsyncDone
	})
	order, err := s.c.Order(s.ctx, "moved-1")
	if s.ok(err); !order.Past || order.Amount != 1250 || !strings.HasPrefix(order.CreatedAt.String(), "2025-04-03") {
		s.Errorf("the order is %+v", order)
	}
}
