package test

import (
	"fmt"
	"net/http"
	"strings"

	"github.com/scrip-engine/scrip/internal/dev/shopsim"
)

// withLedgers adds both ledgers to a difference between two reads of a card. They show the order in
// which workers and requests wrote, which a rerun may not repeat. difference may be nil.
func (s *simulation) withLedgers(d *simDeployment, read shopsim.Operation, difference error) error {
	readsVoucher := read.Method == http.MethodGet && strings.HasPrefix(read.Path, "/v1/vouchers/")
	if difference == nil || !readsVoucher {
		return difference
	}

	return fmt.Errorf("%w\n%s%s", difference, s.ledger(s.twin, read.Path), s.ledger(d, read.Path))
}

func (s *simulation) ledger(d *simDeployment, cardPath string) string {
	list := shopsim.Request{Method: http.MethodGet, Path: cardPath + "/transactions?limit=100"}
	fields := s.perform(d, 0, shopsim.Operation{Request: list}).Fields

	var text strings.Builder
	fmt.Fprintf(&text, "ledger of %s:\n", d.name)

	for i := 0; ; i++ {
		field := func(name string) string { return fields[fmt.Sprintf("data.%d.%s", i, name)] }
		if field("id") == "" {
			return text.String()
		}

		fmt.Fprintf(&text, "\t%s %s amount=%s balance=%s debt=%s %s\n", field("created_at"), field("type"),
			field("details.balance.amount"), field("details.balance.balance"), field("details.balance.debt"), field("reason"))
	}
}
