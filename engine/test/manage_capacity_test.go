package test

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/internal/dev/await"
	"github.com/scrip-engine/scrip/wire"
)

// Without it an import takes all memory, and the shop redeems nothing any more; and a code that has leaked cannot be
// switched off.
//
//test:norace
func TestRedemptionsHaveReservedCapacity(t *testing.T) {
	w := newWorld(t, 1, func(c *Config) { c.MemoryBudgetBytes = 16 << 20 })
	w.shop().Create("SALE", `{"discount":{"type":"AMOUNT","amount_off":100},"redemption":{"quantity":null}}`)
	spring := w.shop().TenPercent("spring", "", "").ID
	rows := func(n int) string {
		var file strings.Builder
		file.WriteString("Code\n")
		for i := range n {
			fmt.Fprintf(&file, "CODE-%07d-XQZ\n", i)
		}
		return file.String()
	}
	many := rows(400_000)
	_, tried, err := w.bulk.ImportFile(t.Context(), w.c, &ImportRequest{Campaign: spring, Format: FormatCSV, DryRun: true}, strings.NewReader(many))
	w.ok(err)
	if len(tried.Refused) != 1 || !strings.Contains(tried.Refused[0], "--memory-budget") {
		t.Errorf("a dry run says %q", tried.Refused)
	}
	_, err = w.bulk.Import(t.Context(), w.c, spring, FormatCSV, strings.NewReader(many))
	w.wants(err, wire.KeyCapacity)
	_, err = w.bulk.Generate(t.Context(), w.c, spring, 400_000, new(wire.GenerateRequest))
	w.wants(err, wire.KeyCapacity)
	if n := w.core.Shards[0].State.Issued(); n != 1 {
		t.Errorf("%d codes were made", n)
	}
	accepted := w.importJob(w.c, &ImportRequest{Campaign: spring, Format: FormatCSV}, rows(60_000))
	sold := w.shop().Redeem("SALE", "")

	// The server gets less memory than is taken, as if it had been full before there was this rule.
	held := w.core.Shards[0].State.Memory().Logical
	w.ok(w.Close())
	var log locked
	w.Engine = open(t, w.fs, func(c *Config) {
		c.Clock, c.MemoryBudgetBytes, c.Logger = w.clock, held, slog.New(slog.NewTextHandler(&log, nil))
	}, withoutEarlyArchiving)
	if text := log.String(); !strings.Contains(text, "redemptions are rejected") || strings.Contains(text, "redemptions continue") {
		t.Errorf("the log of a server that refuses redemptions says:\n%s", text)
	}
	w.c = w.campaigns.Default()
	undo, err := w.bulk.UndoJob(t.Context(), w.c, accepted.AsyncActionID)
	w.ok(err)
	await.Until(t, "the undoing waits for room", func() bool {
		job, err := w.bulk.AsyncAction(t.Context(), w.c, undo.AsyncActionID)
		w.ok(err)
		return strings.Contains(job.WaitsFor, "--memory-budget")
	})
	_, err = w.shop().Try("full", "SALE", "")
	w.wants(err, wire.KeyCapacity)
	if consents := w.Status().Refuses; !strings.Contains(consents, "--memory-budget") {
		t.Errorf("the status of a server that refuses redemptions says %q", consents)
	}
	if key, _ := w.node.WriteRejection(); key != wire.KeyCapacity {
		t.Errorf("its metric says %q", key)
	}
	_, err = w.Rollback(t.Context(), w.c, sold.ID, new(wire.RollbackRequest))
	w.ok(err)
	_, err = w.vouchers.SetVoucherEnabled(t.Context(), w.c, "SALE", false)
	w.ok(err)
	w.ok(w.vouchers.DeleteVoucher(t.Context(), w.c, "CODE-0059999-XQZ"))

	w.ok(w.Close())
	w.Engine = open(t, w.fs, func(c *Config) { c.Clock, c.MemoryBudgetBytes = w.clock, 64<<20 })
	w.c = w.campaigns.Default()
	w.awaitJobs()
	if consents := w.Status().Refuses; consents != "" {
		t.Errorf("the status of a server with room says %q", consents)
	}
	job, err := w.bulk.AsyncAction(t.Context(), w.c, undo.AsyncActionID)
	w.ok(err)
	if job.Status != wire.AsyncDone || w.domain.CountCodes(w.core.Catalog.View().Campaign(1)) != 0 {
		t.Errorf("the undoing did not go on: %+v", job)
	}
}
