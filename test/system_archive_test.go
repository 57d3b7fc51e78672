//go:build system

package test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
)

func TestSystemRunbooksOfTheArchive(t *testing.T) {
	t.Parallel()

	s := newShift(t)
	serve := func() {
		s.run(fmt.Sprintf("scrip serve --data n1 %s --http-addr %s --ops-addr %s &\n", flashSaleBudget, s.port("127.0.0.1:8101"), s.port("127.0.0.1:9101")))
		eventually(t, "the server to be ready", func() bool { return s.get(s.ops("n1")+"/readyz", nil) })
	}
	isPositive := func(metric string) bool {
		return slices.ContainsFunc(s.measured("n1", metric), func(v float64) bool { return v > 0 })
	}

	serve()
	s.watch("n1")
	c, archive := s.client("n1"), filepath.Join(s.dir, "n1/history/shard-0")
	sale := newFlashSale(t, c)

	sale.ok(os.Remove(archive))
	eventually(t, "archiving to fail", func() bool {
		sale.sellBatch(c)

		return isPositive("scrip_engine_seal_failures_total")
	})
	s.fires("ScripArchivingFails")

	sale.ok(os.Mkdir(archive, 0o700))
	eventually(t, "archiving to resume", func() bool { return isPositive("scrip_shard_sealed_seq") })
	s.run("scrip backup --data n1 --to backup --ops " + s.ops("n1"))

	segments, err := filepath.Glob(archive + "/*.segment")
	sale.ok(err)
	sale.ok(os.Truncate(segments[0], 100))
	if _, err := s.once("n1").Redemption(t.Context(), sale.firstID); err == nil {
		t.Fatal("read a redemption from a truncated segment")
	}

	s.fires("ScripArchiveDamaged")
	if status := s.run("scrip status --data n1 --ops " + s.ops("n1")); !strings.Contains(status, "scrip archive repair") {
		t.Errorf("the status does not name the repair command:\n%s", status)
	}

	s.end("n1", syscall.SIGTERM)
	s.follow("archive: repair")
	serve()
	sale.wantContinues(c)
}
