package blobstore

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
)

const (
	objectName  = "files/segment"
	objectBytes = 1000
	testRetries = 3
)

// version returns the content of an object, which differs between offsets and between versions.
func version(number int) []byte {
	var b []byte
	for i := 0; len(b) < objectBytes; i++ {
		b = fmt.Appendf(b, "%d:%d ", number, i)
	}

	return b[:objectBytes]
}

// reply scripts the response to one GET request. The zero value is a correct response.
type reply struct {
	status  int    // an error status to send instead of the object
	version int    // of the object
	ignore  string // a request header
	omit    string // a response header
	ending  ending
	after   int // the number of body bytes before a cut or stall
}

type ending int

const (
	complete ending = iota
	cut
	stall
	cutHeaders
	stallHeaders
)

func cutAfter(bytes int) reply { return reply{ending: cut, after: bytes} }

func repeat(count int, r reply) []reply { return slices.Repeat([]reply{r}, count) }

// scriptedServer serves one object. It responds correctly once its replies are used up.
type scriptedServer struct {
	t *testing.T

	mu      sync.Mutex // guards what follows
	replies []reply
	ranges  []string // of the GET requests so far
}

func (s *scriptedServer) next(r *http.Request) (next reply) {
	s.mu.Lock()
	defer s.mu.Unlock()

	if r.Method != http.MethodGet {
		return reply{}
	}

	s.ranges = append(s.ranges, r.Header.Get("Range"))
	if len(s.replies) > 0 {
		next, s.replies = s.replies[0], s.replies[1:]
	}

	return next
}

func (s *scriptedServer) requests() []string {
	s.mu.Lock()
	defer s.mu.Unlock()

	return slices.Clone(s.ranges)
}

func (s *scriptedServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	next := s.next(r)

	switch {
	case next.status != 0:
		w.WriteHeader(next.status)
		return
	case next.ending == cutHeaders:
		panic(http.ErrAbortHandler)
	case next.ending == stallHeaders:
		<-r.Context().Done()
		return
	}

	r.Header.Del(next.ignore)
	correct := httptest.NewRecorder()
	correct.Header().Set("ETag", fmt.Sprintf(`"v%d"`, next.version))
	http.ServeContent(correct, r, "", time.Unix(1, 0), bytes.NewReader(version(next.version)))

	maps.Copy(w.Header(), correct.Header())
	w.Header().Del(next.omit)
	if next.omit == "Content-Length" {
		w.Header().Set("Transfer-Encoding", "identity") // the body ends with the connection
	}
	w.WriteHeader(correct.Code)

	body := correct.Body.Bytes()
	if next.ending != complete {
		body = body[:next.after]
	}

	_, err := w.Write(body)
	if err = errors.Join(err, http.NewResponseController(w).Flush()); err != nil {
		s.t.Logf("the client has disconnected: %v", err)
	}

	switch next.ending {
	case cut:
		panic(http.ErrAbortHandler)
	case stall:
		<-r.Context().Done()
	}
}

// scriptedBucket returns a bucket with short delays. The client's own retries are off, so that each
// attempt uses one reply.
func scriptedBucket(t *testing.T, replies []reply) (*bucket, *scriptedServer) {
	t.Helper()

	script := &scriptedServer{t: t, replies: replies}
	server := httptest.NewServer(script)
	server.Config.SetKeepAlivesEnabled(false) // net/http repeats a request that fails on a reused connection
	t.Cleanup(server.Close)

	client, err := minio.New(server.Listener.Addr().String(), &minio.Options{Region: "test-1", MaxRetries: 1})
	if err != nil {
		t.Fatal(err)
	}

	policy := retryPolicy{retriesMax: testRetries, backoffMin: time.Millisecond, backoffMax: time.Millisecond, stallAfter: time.Minute}
	if slices.ContainsFunc(replies, func(r reply) bool { return r.ending == stall || r.ending == stallHeaders }) {
		policy.stallAfter = 500 * time.Millisecond
	}

	return &bucket{client: client, bucket: "shop", address: "s3://shop", retry: policy}, script
}

func readAll(ctx context.Context, b *bucket) ([]byte, error) {
	f, err := b.Get(ctx, objectName)
	if err != nil {
		return nil, err
	}

	content, err := io.ReadAll(f)

	return content, errors.Join(err, f.Close())
}

func TestDownloadResumes(t *testing.T) {
	t.Parallel()

	unavailable := reply{status: http.StatusServiceUnavailable}

	for name, c := range map[string]struct {
		replies     []reply
		wantOffsets []int // of the requests
		wantVersion int
	}{
		"intact":                    {nil, []int{0}, 0},
		"cut before the headers":    {[]reply{{ending: cutHeaders}}, []int{0, 0}, 0},
		"cut before the first byte": {[]reply{cutAfter(0)}, []int{0, 0}, 0},
		"cut after the first byte":  {[]reply{cutAfter(1)}, []int{0, 1}, 0},
		"cut in the middle":         {[]reply{cutAfter(500)}, []int{0, 500}, 0},
		"cut before the last byte":  {[]reply{cutAfter(999)}, []int{0, 999}, 0},
		"cut after the last byte":   {[]reply{cutAfter(1000)}, []int{0}, 0},
		"cut without a length":      {[]reply{{ending: cut, after: 500, omit: "Content-Length"}}, []int{0, 500}, 0},
		"cut repeatedly":            {repeat(6, cutAfter(100)), []int{0, 100, 200, 300, 400, 500, 600}, 0},
		"stalled headers":           {[]reply{{ending: stallHeaders}}, []int{0, 0}, 0},
		"stalled body":              {[]reply{{ending: stall, after: 500}}, []int{0, 500}, 0},
		"throttled":                 {[]reply{cutAfter(500), {status: http.StatusTooManyRequests}}, []int{0, 500, 500}, 0},
		"last retry succeeds":       {repeat(testRetries, unavailable), []int{0, 0, 0, 0}, 0},
		"progress resets the count": {
			[]reply{unavailable, unavailable, unavailable, cutAfter(1), unavailable, unavailable},
			[]int{0, 0, 0, 0, 1, 1, 1}, 0,
		},
		"replaced before the first byte": {[]reply{cutAfter(0), {version: 1}}, []int{0, 0}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			b, server := scriptedBucket(t, c.replies)

			content, err := readAll(t.Context(), b)
			if err != nil || !bytes.Equal(content, version(c.wantVersion)) {
				t.Errorf("read %d bytes, %v; want version %d", len(content), err, c.wantVersion)
			}

			wantRanges := make([]string, len(c.wantOffsets))
			for i, offset := range c.wantOffsets {
				if offset > 0 {
					wantRanges[i] = fmt.Sprintf("bytes=%d-", offset)
				}
			}
			if got := server.requests(); !slices.Equal(got, wantRanges) {
				t.Errorf("ranges = %q, want %q", got, wantRanges)
			}
		})
	}
}

func TestFailedDownloadIsNeitherDamageNorAbsence(t *testing.T) {
	t.Parallel()

	half := cutAfter(500)
	afterHalf := func(replies ...reply) []reply { return append([]reply{half}, replies...) }

	for name, c := range map[string]struct {
		replies   []reply // all of which must be requested, and no more
		wantBytes int
		wantCause string
	}{
		"replaced":                   {afterHalf(reply{version: 1}), 500, errReplaced.Error()},
		"replaced, If-Match ignored": {afterHalf(reply{version: 1, ignore: "If-Match"}), 500, errReplaced.Error()},
		"replaced without a length":  {[]reply{{version: 1, omit: "Content-Length"}}, 0, errReplaced.Error()},
		"Range ignored":              {afterHalf(reply{ignore: "Range"}), 500, errNoRanges.Error()},
		"no ETag":                    {[]reply{{ending: cut, after: 500, omit: "ETag"}}, 500, errNoETag.Error()},
		"deleted":                    {afterHalf(reply{status: http.StatusNotFound}), 500, "does not exist"},
		"access revoked":             {afterHalf(reply{status: http.StatusForbidden}), 500, "Access Denied"},
		"never any data":             {repeat(testRetries+1, cutAfter(0)), 0, "unexpected EOF"},
		"never a response":           {repeat(testRetries+1, reply{ending: cutHeaders}), 0, "Connection closed"},
		"no more data":               {afterHalf(repeat(testRetries, cutAfter(0))...), 500, "unexpected EOF"},
		"unavailable":                {afterHalf(repeat(testRetries, reply{status: http.StatusBadGateway})...), 500, "502"},
		"stalled headers":            {afterHalf(repeat(testRetries, reply{ending: stallHeaders})...), 500, errStalled.Error()},
		"stalled body":               {afterHalf(repeat(testRetries, reply{ending: stall})...), 500, errStalled.Error()},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			b, server := scriptedBucket(t, c.replies)

			content, err := readAll(t.Context(), b)
			if !bytes.Equal(content, version(0)[:c.wantBytes]) {
				t.Errorf("read %d bytes, want the first %d of version 0", len(content), c.wantBytes)
			}
			if got := len(server.requests()); got != len(c.replies) {
				t.Errorf("requests = %d, want %d", got, len(c.replies))
			}

			for _, want := range []string{objectName, "s3://shop", c.wantCause} {
				if err == nil || !strings.Contains(err.Error(), want) {
					t.Errorf("error = %v, want it to contain %q", err, want)
				}
			}
			for _, misleading := range []error{io.EOF, io.ErrUnexpectedEOF, fs.ErrNotExist} {
				if errors.Is(err, misleading) {
					t.Errorf("error %q matches %q", err, misleading)
				}
			}
		})
	}
}

func TestMissingObjectIsNotRetried(t *testing.T) {
	t.Parallel()

	b, server := scriptedBucket(t, []reply{{status: http.StatusNotFound}})

	if _, err := b.Get(t.Context(), objectName); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("error = %v, want fs.ErrNotExist", err)
	}
	if got := len(server.requests()); got != 1 {
		t.Errorf("requests = %d, want 1", got)
	}
}

func TestDeadlineEndsDownload(t *testing.T) {
	t.Parallel()

	for name, first := range map[string]reply{
		"waiting for headers": {ending: stallHeaders},
		"waiting for data":    {ending: stall, after: 500},
		"during a backoff":    cutAfter(500),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()

			b, _ := scriptedBucket(t, []reply{first})
			b.retry = retryPolicy{retriesMax: 1, backoffMin: time.Hour, backoffMax: time.Hour, stallAfter: time.Hour}

			ctx, cancel := context.WithTimeout(t.Context(), 200*time.Millisecond)
			defer cancel()

			if _, err := readAll(ctx, b); !errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("error = %v, want context.DeadlineExceeded", err)
			}
		})
	}
}

func TestSlowConsumerIsNoStall(t *testing.T) {
	t.Parallel()

	b, _ := scriptedBucket(t, []reply{{ending: stall, after: 500}})

	r, err := b.get(t.Context(), objectName, minio.GetObjectOptions{})
	if err != nil {
		t.Fatal(err)
	}

	if r.stall.Stop() {
		t.Error("the stall timer runs before the first read")
	}

	if _, err := r.Read(make([]byte, 1)); err != nil {
		t.Error(err)
	}
	if r.stall.Stop() {
		t.Error("the stall timer runs between reads")
	}

	if err := r.Close(); err != nil {
		t.Error(err)
	}
}
