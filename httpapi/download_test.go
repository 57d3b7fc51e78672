package httpapi

import (
	"context"
	"io"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/scrip-engine/scrip/wire"
)

// Without it a program that begins many downloads has all processors, and redemptions wait for a second.
func TestParallelDownloadsAreLimited(t *testing.T) {
	n := start(t, Limits{})
	var working, limit atomic.Int64
	n.engine.onExport = func(_ context.Context, w io.Writer) error {
		for range 200 {
			if _, err := io.WriteString(w, "CODE\n"); err != nil {
				return err
			}
			now := working.Add(1)
			for seen := limit.Load(); now > seen && !limit.CompareAndSwap(seen, now); seen = limit.Load() {
			}
			working.Add(-1)
		}
		return nil
	}
	all := make([]io.Reader, 20)
	for i := range all {
		all[i] = n.open("/v1/codes.csv").Body
	}
	for _, body := range all {
		if text, err := io.ReadAll(body); err != nil || len(text) != 1000 {
			t.Errorf("%d bytes, %v", len(text), err)
		}
	}
	if limit.Load() > int64(downloadConcurrency()) {
		t.Errorf("%d downloads have worked at a time", limit.Load())
	}
}

// Without it a client that does not read keeps all others from their downloads, or a key has all places.
func TestStalledDownloadDoesNotBlockOthers(t *testing.T) {
	n := start(t, Limits{Downloads: downloadsWorkingAndMore, DownloadsPerKey: downloadsWorkingAndMore - 1})
	stuck := make(chan struct{}, downloadsWorkingAndMore)
	n.engine.onExport = func(_ context.Context, w io.Writer) error {
		if _, err := io.WriteString(w, "CODE\n"); err != nil {
			return err
		}
		stuck <- struct{}{}
		for {
			if _, err := io.WriteString(w, strings.Repeat("CODE\n", 1<<18)); err != nil {
				return err
			}
		}
	}
	for range downloadsWorkingAndMore - 1 {
		n.send("GET /v1/codes.csv HTTP/1.1\r\n" + authHeaders + "\r\n")
	}
	for range downloadsWorkingAndMore - 1 {
		<-stuck // it has had its turn, although others do not read
	}
	n.wantError(n.as("viewer", "GET", "/v1/codes.csv", ""), 503, wire.KeyCapacity)
	if err := n.server.acquireDownload(9); err != nil {
		t.Errorf("another key: %v", err)
	}
	if err := n.server.acquireDownload(10); err == nil {
		t.Error("there are more downloads than may be")
	}
	n.server.downloads.release(9)
	if first := n.open("/v1/events/stream"); first.StatusCode != 200 {
		t.Errorf("events have no place beside downloads: %d", first.StatusCode)
	}
}

const downloadsWorkingAndMore = 8
