package client

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"sync"
	"time"
)

var errStalled = errors.New("the transfer stalled")

// watchStall cancels the context if alive is not called for stallAfter. It is a no-op for ordinary
// calls, which have deadlines.
func watchStall(ctx context.Context, transfer bool) (_ context.Context, alive, stop func()) {
	if !transfer {
		return ctx, func() {}, func() {}
	}
	ctx, cancel := context.WithCancelCause(ctx)
	timer := time.AfterFunc(stallAfter, func() { cancel(errStalled) })
	return ctx, func() { timer.Reset(stallAfter) }, func() { timer.Stop(); cancel(nil) }
}

// stalled replaces net/http's cancellation error with errStalled after a stall.
func stalled(ctx context.Context, err error) error {
	if errors.Is(context.Cause(ctx), errStalled) {
		return errStalled
	}
	return err
}

// progressReader calls alive after each non-empty read.
type progressReader struct {
	in    io.Reader
	alive func()
}

func (p *progressReader) Read(b []byte) (int, error) {
	n, err := p.in.Read(b)
	if n > 0 {
		p.alive()
	}
	return n, err
}

// upload streams a file as the last part of a multipart form.
type upload struct {
	name         string
	file         io.Reader
	seeker       io.Seeker // nil if the file cannot be rewound
	start        int64     // initial offset
	sent         bool
	campaignPart []byte // the part named campaign; nil for none
}

func newUpload(name string, file io.Reader) *upload {
	u := &upload{name: name, file: file}
	if s, ok := file.(io.Seeker); ok {
		if start, err := s.Seek(0, io.SeekCurrent); err == nil {
			u.seeker, u.start = s, start
		}
	}
	return u
}

// attach makes the file r's body. wait blocks until the transport releases the file, possibly after
// the response; rewinding earlier would race with a read.
func (u *upload) attach(r *http.Request, alive func()) (wait func(), err error) {
	if u.sent {
		if _, err := u.seeker.Seek(u.start, io.SeekStart); err != nil {
			return nil, fmt.Errorf("rewind the file: %w", err)
		}
	}
	u.sent = true
	var frame bytes.Buffer
	form := multipart.NewWriter(&frame)
	if u.campaignPart != nil {
		if err := form.WriteField("campaign", string(u.campaignPart)); err != nil {
			return nil, err
		}
	}
	if _, err := form.CreateFormFile("file", u.name); err != nil {
		return nil, err
	}
	head := frame.String()
	frame.Reset()
	if err := form.Close(); err != nil {
		return nil, err
	}
	body := &closeNotifier{
		Reader:   io.MultiReader(bytes.NewReader([]byte(head)), &progressReader{in: u.file, alive: alive}, &frame),
		released: make(chan struct{}),
	}
	r.Body = body
	r.Header.Set("Content-Type", form.FormDataContentType())
	return func() { <-body.released }, nil
}

// closeNotifier signals when a request body is closed, which net/http always does, but possibly from
// another goroutine.
type closeNotifier struct {
	io.Reader
	once     sync.Once
	released chan struct{}
}

func (b *closeNotifier) Close() error {
	b.once.Do(func() { close(b.released) })
	return nil
}
