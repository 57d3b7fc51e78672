package test

import (
	"cmp"
	"errors"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"

	"github.com/scrip-engine/scrip/engine/internal/node"
	"github.com/scrip-engine/scrip/internal/storage/backups"
	"github.com/scrip-engine/scrip/internal/storage/blobstore/buckettest"
)

// cuttingProxy ends downloads from a bucket halfway.
type cuttingProxy struct {
	objects      string // a part of the names of the objects to cut
	resumeStatus int    // replaces the status of resumed downloads, unless 0
	cuts         atomic.Int64
}

func (p *cuttingProxy) inFrontOf(w *world, bucket Bucket) Bucket {
	target, err := url.Parse(bucket.Endpoint)
	w.ok(err)

	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.ModifyResponse = p.modify
	proxy.FlushInterval = -1
	proxy.ErrorLog = log.New(io.Discard, "", 0)

	server := httptest.NewServer(proxy)
	w.t.Cleanup(server.Close)
	bucket.Endpoint = server.URL

	return bucket
}

func (p *cuttingProxy) modify(r *http.Response) error {
	isDownload := r.Request.Method == http.MethodGet && r.Header.Get("ETag") != ""
	if !isDownload || !strings.Contains(r.Request.URL.Path, p.objects) {
		return nil
	}

	if r.StatusCode == http.StatusPartialContent {
		r.StatusCode = cmp.Or(p.resumeStatus, r.StatusCode)

		return nil
	}

	p.cuts.Add(1)
	half := io.MultiReader(io.LimitReader(r.Body, r.ContentLength/2), iotest.ErrReader(errors.New("cut")))
	r.Body = struct {
		io.Reader
		io.Closer
	}{half, r.Body}

	return nil
}

func TestRestoreOverBrokenConnections(t *testing.T) {
	const address = "s3://shop/sale"
	bucket := Bucket{Endpoint: buckettest.New(t).URL, PathStyle: true}

	w := newWorld(t, 1)
	store, err := node.OpenDestination(w.fs, address, bucket)
	w.ok(err)

	// The older base needs no archive, so a restore could fall back to it.
	sale, kept := newArchivedSale(w, 0), w.keepIn(store)
	kept.round()
	for range 6 {
		sale.addSegment()
	}
	kept.nextBase()
	sale.sell(1)
	latest := kept.round()

	t.Run("every download resumes", func(t *testing.T) {
		proxy := &cuttingProxy{}
		from := RestoreConfig{FS: w.fs, From: address, Bucket: proxy.inFrontOf(w, bucket), Dir: "restored"}

		var attempts int
		from.OnBackup = func(*BackupInfo) { attempts++ }

		info, err := RestoreTo(t.Context(), from)
		if err != nil || info.At != latest || attempts != 1 {
			t.Fatalf("restored to %s in %d attempts, %v; want %s in 1", info.At, attempts, err, latest)
		}
		if proxy.cuts.Load() == 0 {
			t.Error("no download was cut")
		}

		sale.wantRecovered(w.openDir("restored", endingRecovery), len(sale.ids))
	})

	for name, objects := range map[string]string{"manifest": "base.zst", "snapshot": "/group-", "log": "/log/", "archive": ".segment"} {
		t.Run("failed "+name+" download is no damage", func(t *testing.T) {
			proxy := &cuttingProxy{objects: objects, resumeStatus: http.StatusNotFound}
			from := RestoreConfig{FS: w.fs, From: address, Bucket: proxy.inFrontOf(w, bucket), Dir: name}

			_, err := RestoreTo(t.Context(), from)
			wantInterrupted(t, "restore", objects, err)

			_, err = VerifyBackup(t.Context(), from)
			wantInterrupted(t, "verify", objects, err)
		})
	}
}

func wantInterrupted(t *testing.T, operation, object string, err error) {
	t.Helper()

	var broken *backups.BrokenError
	isDamage := errors.As(err, &broken) || errors.Is(err, backups.ErrDamaged) || errors.Is(err, backups.ErrNone)

	if err == nil || isDamage || !strings.Contains(err.Error(), object) {
		t.Errorf("%s: error = %v, want an interrupted download of %s", operation, err, object)
	}
}
