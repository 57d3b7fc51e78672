package blobstore

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/scrip-engine/scrip/internal/storage/blobstore/buckettest"
)

// redirected sends every request to one server, whatever its host.
type redirected struct{ to *url.URL }

func (r redirected) RoundTrip(request *http.Request) (*http.Response, error) {
	request = request.Clone(request.Context())
	request.URL.Scheme, request.URL.Host = r.to.Scheme, r.to.Host

	return http.DefaultTransport.RoundTrip(request)
}

// bucketPosingAs returns a bucket on the fake server, which the library takes for another host.
func bucketPosingAs(t *testing.T, host string, server *buckettest.Server) *bucket {
	to, err := url.Parse(server.URL)
	if err != nil {
		t.Fatal(err)
	}

	client, err := minio.New(host, &minio.Options{
		Creds: credentials.NewStaticV4("test", "not-a-secret", ""), Secure: true, Region: "auto",
		BucketLookup: minio.BucketLookupPath, Transport: redirected{to},
	})
	if err != nil {
		t.Fatal(err)
	}

	return &bucket{client: client, bucket: "shop", address: "s3://shop", retry: defaultRetryPolicy}
}

func wantObject(t *testing.T, b *bucket, name string, want []byte) {
	t.Helper()

	f, err := b.Get(t.Context(), name)
	if err != nil {
		t.Fatal(err)
	}

	got, err := io.ReadAll(f)
	if err = errors.Join(err, f.Close()); err != nil || !bytes.Equal(got, want) {
		t.Errorf("%s has %d bytes, want %d: %v", name, len(got), len(want), err)
	}
}

func TestStreamsUploadToGoogleCloudStorage(t *testing.T) {
	server := buckettest.New(t)
	b := bucketPosingAs(t, "storage.googleapis.com", server)
	content := bytes.Repeat([]byte("0123456789"), partBytes/10+1)

	for _, size := range []int{0, 1, partBytes - 1, partBytes, partBytes + 1} {
		if err := b.Put(t.Context(), "stream", io.MultiReader(bytes.NewReader(content[:size]))); err != nil {
			t.Fatalf("%d bytes: %v", size, err)
		}

		wantObject(t, b, "stream", content[:size])
	}

	if begun, _ := server.MultipartUploads(); begun != 2 {
		t.Errorf("multipart uploads = %d, want 2", begun)
	}
}

func TestTruncatedStreamLeavesNothing(t *testing.T) {
	server := buckettest.New(t)
	b := bucketPosingAs(t, "store.example", server)

	for _, size := range []int{1, partBytes + 1} {
		stream := io.MultiReader(bytes.NewReader(make([]byte, size)), iotest.ErrReader(io.ErrUnexpectedEOF))
		if err := b.Put(t.Context(), "stream", stream); !errors.Is(err, io.ErrUnexpectedEOF) {
			t.Errorf("%d bytes: error = %v, want %v", size, err, io.ErrUnexpectedEOF)
		}
	}

	if _, pending := server.MultipartUploads(); pending != 0 || len(server.Names()) != 0 {
		t.Errorf("%d uploads and the objects %q remain, want none", pending, server.Names())
	}
}

func TestCorruptPartIsDetected(t *testing.T) {
	server := buckettest.New(t)
	server.Damage(true)

	err := bucketPosingAs(t, "store.example", server).Put(t.Context(), "large", bytes.NewReader(make([]byte, partBytes)))
	if err == nil || !strings.Contains(err.Error(), "BadDigest") {
		t.Errorf("error = %v, want BadDigest", err)
	}
}

func TestCreateWithoutConditionalWrites(t *testing.T) {
	server := buckettest.New(t)
	server.RejectConditions()
	b := bucketPosingAs(t, "store.example", server)

	for _, name := range []string{"first", "second"} {
		if err := b.Create(t.Context(), name, sectionOf(name)); err != nil {
			t.Fatal(err)
		}

		wantObject(t, b, name, []byte(name))
	}

	if got := server.RejectedConditions(); got != 1 {
		t.Errorf("conditional requests = %d, want 1", got)
	}
}
