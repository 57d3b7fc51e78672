//go:build system

package test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/wire"
)

// A disk that is nearly full when a server first starts on it: changes are refused by
// name, and the server goes on answering.
func TestSystemStartOnASmallDisk(t *testing.T) {
	t.Parallel()
	s := start(t, smallDisk(t, 64<<20)+"/data")
	s.refusesForRoom()
	s.running()
	s.stop()
}

// refusesForRoom makes a change, which must not be done, by name.
func (s *server) refusesForRoom() {
	s.t.Helper()
	err := makeVoucher(s.once(), "NO-ROOM")
	var e *wire.Error
	if !errors.As(err, &e) || e.Key != wire.KeyDiskFull || e.Outcome != wire.NotDone {
		s.t.Errorf("a change on a disk below the watermark: %v, want %v", err, wire.KeyDiskFull)
	}
}

func makeVoucher(c *client.Client, code string) error {
	_, err := c.CreateVoucher(context.Background(), code, &wire.VoucherCreate{
		Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](500)},
	})
	return err
}

// Without it: when a program fills the disk to the last byte, again and again, the process ends and
// does not start again, although nothing of its own is wrong.
func TestSystemStartOnAFullDisk(t *testing.T) {
	t.Parallel()
	disk := smallDisk(t, 256<<20)
	s := start(t, disk+"/data", "--disk-low", "64MiB")
	if err := makeVoucher(s.once(), "BEFORE"); err != nil {
		t.Fatal(err)
	}
	// The space that is held for the log is there a moment after the start.
	eventually(t, "the reserve", func() bool {
		_, err := os.Stat(disk + "/data/reserve")
		return err == nil
	})
	for start := range 12 { // each start leaves room for the next, and so does each stop
		occupy(t, fmt.Sprintf("%s/other-%d", disk, start), 0)
		if start%2 == 0 {
			s.kill()
		} else {
			s.stop()
		}
		occupy(t, fmt.Sprintf("%s/another-%d", disk, start), 0)
		s.begin()
		if _, err := s.once().Voucher(context.Background(), "BEFORE"); err != nil {
			t.Errorf("a read on a full disk: %v", err)
		}
		s.refusesForRoom()
	}
	for start := range 12 {
		remove(t, fmt.Sprintf("%s/other-%d", disk, start))
		remove(t, fmt.Sprintf("%s/another-%d", disk, start))
	}
	eventually(t, "changes", func() bool { return makeVoucher(s.once(), "AFTER") == nil })
	s.stop()
}

// Without it: what a crash has left of an image, an upload or a segment of the history
// fills the disk, and the log cannot be opened beside it, at every start again.
func TestSystemLeftoversOnAFullDisk(t *testing.T) {
	t.Parallel()
	for _, left := range []string{"replica/images/00000010/0000000000000009-0000000000000001.image.tmp",
		"spool/upload-00112233445566778899aabbccddeeff.part", "history/shard-0/next.new"} {
		disk := smallDisk(t, 192<<20)
		s := start(t, disk+"/data", "--disk-low", "16MiB")
		if err := makeVoucher(s.once(), "BEFORE"); err != nil {
			t.Fatal(err)
		}
		s.kill()
		_ = os.Remove(disk + "/data/reserve") // where there is none
		occupy(t, filepath.Join(disk, "data", left), 0)
		s.begin()
		if err := makeVoucher(s.once(), "AFTER"); err != nil {
			t.Errorf("%s: %v", left, err)
		}
		s.stop()
	}
}

// Without it: an image takes what is left of the disk, and then the log finds no room
// and the process ends; a backup or an upload does the same.
func TestSystemBulkWritersRespectWatermark(t *testing.T) {
	t.Parallel()
	const mark = 48 << 20
	disk, other := smallDisk(t, 320<<20), smallDisk(t, 320<<20)
	s := start(t, disk+"/data", "--disk-low", "48MiB")
	job, err := s.once().Generate(context.Background(), s.campaign(), 500_000, nil)
	if err != nil {
		t.Fatal(err)
	}
	eventually(t, "the codes", func() bool {
		a, err := s.once().AsyncAction(context.Background(), job.AsyncActionID)
		return err == nil && a.Status == wire.AsyncDone
	})
	occupy(t, disk+"/other", mark/2+4<<20) // the other half is held by a file; an image is five times that
	refused := func(what string, status int, answer string) {
		t.Helper()
		var e wire.Error
		if err := json.Unmarshal([]byte(answer), &e); err != nil || status != 503 || e.Key != wire.KeyDiskFull || e.Outcome != wire.NotDone || strings.Contains(e.Details, disk) {
			t.Errorf("%s: %d %s", what, status, answer)
		}
		if free := freeOn(t, disk); free < mark/2-1<<20 {
			t.Errorf("%s left %d bytes", what, free)
		}
	}
	status, answer := s.backup(other + "/backup")
	refused("a backup, whose images are made here", status, answer)
	if _, err := os.Stat(other + "/backup"); err == nil {
		t.Error("what there is of the backup stays")
	}
	status, answer = s.upload(strings.NewReader("code\n" + strings.Repeat("AAAAAAAAAA,\n", 1<<20)))
	refused("an upload", status, answer)
	s.running()
	remove(t, disk+"/other")
	eventually(t, "a backup", func() bool {
		status, _ := s.backup(other + "/backup")
		return status == http.StatusOK
	})
	s.stop()
}

func (s *server) campaign() string {
	s.t.Helper()
	c, err := s.once().CreateCampaign(context.Background(), &wire.CampaignCreate{Name: "Many", Voucher: &wire.CampaignVoucher{
		Type: "DISCOUNT_VOUCHER", Discount: &wire.Discount{Type: wire.DiscountAmount, AmountOff: wire.Some[int64](500)}}})
	if err != nil {
		s.t.Fatal(err)
	}
	return c.ID
}

func (s *server) upload(body io.Reader) (status int, answer string) {
	s.t.Helper()
	return s.post(s.url+"/v1/vouchers/importCSV", body)
}

// Without it: a full disk fills itself with one line for each request that it refuses.
func TestSystemFullDiskIsLoggedOnce(t *testing.T) {
	t.Parallel()
	s := start(t, smallDisk(t, 64<<20)+"/data")
	for range 200 {
		s.refusesForRoom()
	}
	s.stop()
	if n := strings.Count(s.log.String(), wire.KeyDiskFull); n > 5 {
		t.Errorf("%d lines:\n%s", n, s.log.String())
	}
}
