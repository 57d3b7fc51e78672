//go:build system

package test

import (
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// The records of a flash sale compress so well that their indexes, which stay local, are two fifths of the
// archive. The cache holds those and a few segments.
const (
	archiveCacheBytes = 4 << 20
	archiveTotalBytes = 5 << 20
)

// archiveStorage is where a server keeps its archive location and its backup.
type archiveStorage struct {
	location, backup string
	flags            string // for every command that uses them

	interrupt, resume, empty func() error // these affect the location
}

func TestSystemRunbookOfTheArchiveLocation(t *testing.T) {
	t.Parallel()

	s := newShift(t)
	location := filepath.Join(s.dir, "location")

	storage := archiveStorage{
		location: location, backup: filepath.Join(s.dir, "backup"),
		interrupt: func() error { return os.Rename(location, location+".unmounted") },
		resume:    func() error { return os.Rename(location+".unmounted", location) },
		empty:     func() error { return errors.Join(os.RemoveAll(location), os.Mkdir(location, 0o700)) },
	}
	if err := storage.empty(); err != nil {
		t.Fatal(err)
	}

	s.testArchiveLocation(&storage)
}

// TestS3ArchiveLocation runs with make test-s3. An interrupted server accepts connections, and never responds.
func TestS3ArchiveLocation(t *testing.T) {
	t.Setenv("AWS_ACCESS_KEY_ID", "scrip")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "not-a-secret")

	weed := exec.Command("weed", "server", "-dir", t.TempDir(), "-ip", "127.0.0.1", "-s3", "-master.volumeSizeLimitMB", "64", "-volume.max", "64")
	if err := weed.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := weed.Process.Kill(); err != nil {
			t.Error(err)
		}
		if exit := new(exec.ExitError); !errors.As(weed.Wait(), &exit) {
			t.Error("SeaweedFS did not run until the end")
		}
	})

	createBucket := func(name string) error { return filerRequest(http.MethodPost, "/buckets/"+name+"/") }
	eventually(t, "SeaweedFS to start", func() bool { return createBucket("archive") == nil })

	if err := createBucket("backups"); err != nil {
		t.Fatal(err)
	}

	newShift(t).testArchiveLocation(&archiveStorage{
		location: "s3://archive/shop", backup: "s3://backups/shop",
		flags:     "--s3-endpoint http://127.0.0.1:8333 --s3-path-style --s3-region us-east-1",
		interrupt: func() error { return weed.Process.Signal(syscall.SIGSTOP) },
		resume:    func() error { return weed.Process.Signal(syscall.SIGCONT) },
		empty:     func() error { return filerRequest(http.MethodDelete, "/buckets/archive/shop?recursive=true") },
	})
}

// filerRequest changes the directory tree behind the buckets of SeaweedFS.
func filerRequest(method, path string) error {
	request, err := http.NewRequest(method, "http://127.0.0.1:8888"+path, nil)
	if err != nil {
		return err
	}

	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return err
	}

	if response.StatusCode >= http.StatusMultipleChoices {
		err = fmt.Errorf("%s %s: %s", method, path, response.Status)
	}

	return errors.Join(err, response.Body.Close())
}

// highest waits for a node's metric, and returns the highest of its series.
func (s *shift) highest(node, metric string) float64 {
	s.t.Helper()

	var values []float64

	eventually(s.t, node+" to report "+metric, func() bool {
		values = s.measured(node, metric)

		return len(values) > 0
	})

	return slices.Max(values)
}

func (s *shift) testArchiveLocation(storage *archiveStorage) {
	t := s.t

	serve := func(flags string) {
		s.run(fmt.Sprintf("scrip serve --data n1 %s --http-addr %s --ops-addr %s %s %s &\n",
			flashSaleBudget, s.port("127.0.0.1:8101"), s.port("127.0.0.1:9101"), storage.flags, flags))
		eventually(t, "the server to be ready", func() bool { return s.get(s.ops("n1")+"/readyz", nil) })
	}
	metric := func(name string) float64 { return s.highest("n1", name) }
	archived := func() float64 { return metric("scrip_history_bytes") + metric("scrip_history_remote_bytes") }
	isPlaced := func() bool {
		return metric("scrip_history_bytes") <= archiveCacheBytes && metric("scrip_history_missing_bytes")+metric("scrip_history_remote_failing") == 0
	}

	bounded := fmt.Sprintf("--backup-to %s --archive-to %s --archive-cache %d", storage.backup, storage.location, archiveCacheBytes)
	serve(bounded)
	s.watch("n1")

	c := s.client("n1")
	sale := newFlashSale(t, c)

	// Exceeding the cache takes many segments. Each has its own wait, so that only a lack of progress fails.
	for size := archived(); size <= archiveTotalBytes; size = archived() {
		eventually(t, "the archive to grow", func() bool {
			sale.sellBatch(c)

			return archived() > size
		})
	}

	eventually(t, "the local archive to fit", isPlaced)

	t.Log("during an outage, new orders sell and old ones are not done")
	sale.ok(storage.interrupt())

	_, err := s.once("n1").Redemption(t.Context(), sale.firstID)
	if failure := new(wire.Error); !errors.As(err, &failure) || failure.Key != wire.KeyUnavailable {
		t.Errorf("error for an old order = %v, want %s", err, wire.KeyUnavailable)
	}

	sale.redeem(c, "during the outage")
	sale.sold++
	s.fires("ScripArchiveUnreachable")

	if status := s.run("scrip status --data n1 --ops " + s.ops("n1")); !strings.Contains(status, "Archive error") {
		t.Errorf("the status does not show the outage:\n%s", status)
	}

	sale.ok(storage.resume())
	eventually(t, "the outage to end", isPlaced)

	t.Log("a lost location is refilled from the backup")
	s.end("n1", syscall.SIGTERM)
	sale.ok(storage.empty())
	serve(bounded)

	eventually(t, "the first order to be readable", func() bool {
		_, err := s.once("n1").Redemption(t.Context(), sale.firstID)

		return err == nil
	})
	eventually(t, "the location to be complete", isPlaced)

	t.Log("a restore on demand needs only the backup")
	s.run(fmt.Sprintf("scrip backup --data n1 --ops %s --to %s-once", s.ops("n1"), storage.backup))
	s.end("n1", syscall.SIGTERM)
	sale.ok(storage.empty())

	restored := s.run(fmt.Sprintf("rm -r n1; scrip restore --from %s-once --data n1 --on-demand --without-erasures %s", storage.backup, storage.flags))
	if !strings.Contains(restored, "stay in the backup") {
		t.Errorf("the restore left nothing in the backup:\n%s", restored)
	}

	serve("--end-recovery")
	sale.wantContinues(c)
	eventually(t, "the archive to be complete", func() bool { return metric("scrip_history_remote_bytes") == 0 })
}
