package backtest

import (
	"context"
	"strings"
	"testing"
)

func TestPipelineReportsPanics(t *testing.T) {
	t.Parallel()
	for want, orders := range map[string]source{
		"in the source":   func(context.Context, func(*order) error) error { panic("in the source") },
		"in the consumer": func(_ context.Context, yield func(*order) error) error { return yield(new(order)) },
	} {
		err := pipeline(t.Context(), orders, func(*order) error { panic("in the consumer") })
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("a panic %s returned %v", want, err)
		}
	}
}
