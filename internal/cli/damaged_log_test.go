package cli

import (
	"os"
	"path/filepath"
	"testing"
)

// Without it the last way out of docs/operations/backup.md, for a damaged table of the log and no backup, leads nowhere.
func TestDirectoryWithoutLogRecoversFromSnapshots(t *testing.T) {
	t.Parallel()
	tmp := t.TempDir()
	data := filepath.Join(tmp, "data")
	s := serveOn(t, data, data)
	const card = `{"type":"GIFT_VOUCHER","gift":{"amount":5000}}`
	s.wants(t, 200, "POST", "/v1/vouchers/EARLY", card)
	if r := call(t, "backup", "--to", filepath.Join(tmp, "lost"), "--data", data); r.code != exitOK { // it makes snapshots
		t.Fatal(r)
	}
	s.wants(t, 200, "POST", "/v1/vouchers/LATE", card)
	s.stop(t)
	if err := os.Rename(filepath.Join(data, "replica", "log"), filepath.Join(tmp, "log")); err != nil {
		t.Fatal(err)
	}
	serveOn(t, data, data, "--accept-data-loss").stop(t)
	s = serveOn(t, data, data, "--end-recovery")
	s.wants(t, 200, "GET", "/v1/vouchers/EARLY", "")
	s.wants(t, 404, "GET", "/v1/vouchers/LATE", "")
	s.stop(t)
}
