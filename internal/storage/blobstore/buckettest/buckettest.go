package buckettest

import (
	"crypto/md5"
	"encoding/base64"
	"encoding/hex"
	"encoding/xml"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

// Server is a fake S3 server in which every bucket exists.
type Server struct {
	URL string

	mu      sync.Mutex // guards what follows
	objects map[string]object
	parts   map[string]map[int][]byte // pending multipart uploads
	uploads int
	fails   bool
	damages bool
	denied  map[string]string // the error code for reads of an object
	session string            // the token of the last request

	rejectsConditions  bool
	rejectedConditions int
}

type object struct {
	body []byte
	at   time.Time
}

// inheritedSettings could lead a test to the services or the identity of the machine that runs it.
var inheritedSettings = []string{
	"AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL_STS", "AWS_SESSION_TOKEN", "AWS_WEB_IDENTITY_TOKEN_FILE", "AWS_ROLE_ARN",
}

// New runs a server until the test ends, and sets credentials in the environment.
func New(t testing.TB) *Server {
	s := &Server{objects: map[string]object{}, parts: map[string]map[int][]byte{}, denied: map[string]string{}}
	h := httptest.NewServer(http.HandlerFunc(s.serve))
	t.Cleanup(h.Close)
	s.URL = h.URL
	if set, ok := t.(interface{ Setenv(name, value string) }); ok {
		set.Setenv("AWS_ACCESS_KEY_ID", "test")
		set.Setenv("AWS_SECRET_ACCESS_KEY", "not-a-secret")

		for _, name := range inheritedSettings {
			set.Setenv(name, "")
		}
	}
	return s
}

// Fail sets whether all requests fail.
func (s *Server) Fail(fails bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.fails = fails
}

// DenyReads makes reads of an object, which stays listed, fail with an error code. An empty code ends that.
func (s *Server) DenyReads(name, code string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.denied[name] = code
}

// Damage sets whether uploads are corrupted in transit.
func (s *Server) Damage(damages bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.damages = damages
}

// RejectConditions makes conditional uploads fail as not implemented.
func (s *Server) RejectConditions() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.rejectsConditions = true
}

// RejectedConditions counts those failures.
func (s *Server) RejectedConditions() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.rejectedConditions
}

// MultipartUploads counts all multipart uploads, and those that are neither complete nor aborted.
func (s *Server) MultipartUploads() (begun, pending int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.uploads, len(s.parts)
}

// LastSession returns the session token of the last request.
func (s *Server) LastSession() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.session
}

// Names lists objects as bucket/key.
func (s *Server) Names() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Sorted(maps.Keys(s.objects))
}

func (s *Server) serve(w http.ResponseWriter, r *http.Request) {
	body, err := content(r)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.session = r.Header.Get("X-Amz-Security-Token")
	name, q := strings.TrimPrefix(r.URL.Path, "/"), r.URL.Query()
	if s.damages && r.Method == http.MethodPut && len(body) > 0 {
		body[0]++
	}
	bucket, key, _ := strings.Cut(name, "/")
	switch {
	case err != nil:
		writeError(w, http.StatusBadRequest, "IncompleteBody")
	case s.fails:
		writeError(w, http.StatusForbidden, "AccessDenied")
	case !strings.HasPrefix(r.Header.Get("Authorization"), "AWS4-HMAC-SHA256 "):
		writeError(w, http.StatusForbidden, "AccessDenied")
	// required, as with Object Lock
	case r.Method == http.MethodPut && r.Header.Get("Content-Md5") == "":
		writeError(w, http.StatusBadRequest, "InvalidRequest")
	case r.Method == http.MethodPut && r.Header.Get("Content-Md5") != sumOf(body):
		writeError(w, http.StatusBadRequest, "BadDigest")
	case q.Has("location"):
		writeXML(w, `<LocationConstraint>test-1</LocationConstraint>`)
	case key == "" && r.Method == http.MethodGet:
		s.list(w, bucket, q.Get("prefix"), q.Get("continuation-token"))
	case r.Method == http.MethodPost && q.Has("uploads"):
		s.uploads++
		id := strconv.Itoa(s.uploads)
		s.parts[id] = map[int][]byte{}
		writeXML(w, `<InitiateMultipartUploadResult><UploadId>`+id+`</UploadId></InitiateMultipartUploadResult>`)
	case q.Has("uploadId"):
		s.upload(w, r.Method, name, q.Get("uploadId"), q.Get("partNumber"), body)
	case r.Method == http.MethodPut:
		s.put(w, r, name, body)
	case r.Method == http.MethodDelete:
		delete(s.objects, name)
		w.WriteHeader(http.StatusNoContent)
	case s.denied[name] != "":
		writeError(w, http.StatusForbidden, s.denied[name])
	default:
		o, ok := s.objects[name]
		if !ok {
			writeError(w, http.StatusNotFound, "NoSuchKey")
			return
		}
		w.Header().Set("ETag", etag(o.body))
		http.ServeContent(w, r, "", o.at, strings.NewReader(string(o.body)))
	}
}

func (s *Server) put(w http.ResponseWriter, r *http.Request, name string, body []byte) {
	if s.rejectsConditions && r.Header.Get("If-None-Match") != "" {
		s.rejectedConditions++
		writeError(w, http.StatusNotImplemented, "NotImplemented")

		return
	}

	if _, exists := s.objects[name]; exists && r.Header.Get("If-None-Match") == "*" {
		writeError(w, http.StatusPreconditionFailed, "PreconditionFailed")

		return
	}

	s.objects[name] = object{body, time.Now()}
	w.Header().Set("ETag", etag(body))
}

func (s *Server) upload(w http.ResponseWriter, method, name, id, part string, body []byte) {
	parts := s.parts[id]
	if parts == nil {
		writeError(w, http.StatusNotFound, "NoSuchUpload")
		return
	}
	switch method {
	case http.MethodPut:
		n, err := strconv.Atoi(part)
		if err != nil {
			writeError(w, http.StatusBadRequest, "InvalidArgument")
			return
		}
		parts[n] = body
		w.Header().Set("ETag", etag(body))
	case http.MethodPost:
		var all []byte
		for _, n := range slices.Sorted(maps.Keys(parts)) {
			all = append(all, parts[n]...)
		}
		s.objects[name] = object{all, time.Now()}
		delete(s.parts, id)
		writeXML(w, `<CompleteMultipartUploadResult><Bucket>bucket</Bucket><ETag>`+etag(all)+`</ETag></CompleteMultipartUploadResult>`)
	default:
		delete(s.parts, id)
		w.WriteHeader(http.StatusNoContent)
	}
}

// pageSize is small to exercise pagination.
const pageSize = 3

func (s *Server) list(w http.ResponseWriter, bucket, prefix, after string) {
	type entry struct {
		Key          string
		Size         int
		LastModified string
		ETag         string
	}
	var out struct {
		XMLName               xml.Name `xml:"ListBucketResult"`
		Name                  string
		IsTruncated           bool
		NextContinuationToken string
		Contents              []entry
	}
	out.Name = bucket
	for _, name := range slices.Sorted(maps.Keys(s.objects)) {
		key, ok := strings.CutPrefix(name, bucket+"/")
		if !ok || !strings.HasPrefix(key, prefix) || after != "" && key <= after {
			continue
		}
		if len(out.Contents) == pageSize {
			out.IsTruncated, out.NextContinuationToken = true, out.Contents[pageSize-1].Key
			break
		}
		o := s.objects[name]
		out.Contents = append(out.Contents, entry{key, len(o.body), o.at.UTC().Format(time.RFC3339Nano), etag(o.body)})
	}
	text, err := xml.Marshal(&out)
	if err != nil {
		writeError(w, http.StatusInternalServerError, "InternalError")
		return
	}
	writeXML(w, string(text))
}

// content reads a body, decoding signed chunks if necessary.
func content(r *http.Request) ([]byte, error) {
	b, err := io.ReadAll(r.Body)
	if err != nil || !strings.HasPrefix(r.Header.Get("X-Amz-Content-Sha256"), "STREAMING-") {
		return b, err
	}
	var out []byte
	for rest := string(b); ; {
		line, after, ok := strings.Cut(rest, "\r\n")
		size, _, _ := strings.Cut(line, ";")
		n, err := strconv.ParseUint(size, 16, 31)
		if !ok || err != nil || int(n) > len(after) {
			return nil, fmt.Errorf("a chunk begins with %q", line)
		}
		if n == 0 {
			return out, nil
		}
		out = append(out, after[:n]...)
		rest = strings.TrimPrefix(after[n:], "\r\n")
	}
}

func sumOf(b []byte) string {
	sum := md5.Sum(b)
	return base64.StdEncoding.EncodeToString(sum[:])
}

func etag(b []byte) string {
	sum := md5.Sum(b)
	return `"` + hex.EncodeToString(sum[:]) + `"`
}

func writeXML(w http.ResponseWriter, text string) {
	w.Header().Set("Content-Type", "application/xml")
	_, _ = io.WriteString(w, text) // the client may have disconnected
}

func writeError(w http.ResponseWriter, status int, code string) {
	w.Header().Set("Content-Type", "application/xml")
	w.WriteHeader(status)
	writeXML(w, `<Error><Code>`+code+`</Code><Message>`+code+`</Message></Error>`)
}
