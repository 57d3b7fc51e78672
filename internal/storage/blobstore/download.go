package blobstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"strings"
	"time"

	"github.com/cenkalti/backoff/v7"
	"github.com/minio/minio-go/v7"
)

// retryPolicy bounds how long a download continues without progress.
type retryPolicy struct {
	retriesMax int           // since the last byte received
	backoffMin time.Duration // doubles with each retry
	backoffMax time.Duration
	stallAfter time.Duration // the longest wait for a response, or for its next byte
}

// defaultRetryPolicy outlasts an outage of about a minute.
var defaultRetryPolicy = retryPolicy{
	retriesMax: 10,
	backoffMin: 100 * time.Millisecond,
	backoffMax: 15 * time.Second,
	stallAfter: time.Minute,
}

var (
	errStalled  = errors.New("the connection stalled")
	errReplaced = errors.New("the object was replaced")
	errNoETag   = errors.New("cannot resume, because the store sent no ETag")
	errNoRanges = errors.New("cannot resume, because the store did not send the requested range")
)

// download reads one version of an object, over as many connections as it takes. It is not safe for
// concurrent use.
type download struct {
	ctx    context.Context
	bucket *bucket
	name   string

	etag string
	size int64

	response *response // nil between connections
	offset   int64     // bytes returned so far
	retries  int       // since offset last advanced
	delays   backoff.ExponentialBackOff
	err      error // returned by all further reads
}

// startDownload waits for the first response, so that a missing object is reported at once.
func (b *bucket) startDownload(ctx context.Context, name string) (io.ReadCloser, error) {
	d := &download{ctx: ctx, bucket: b, name: name}
	d.delays = backoff.ExponentialBackOff{InitialInterval: b.retry.backoffMin, Multiplier: 2, MaxInterval: b.retry.backoffMax}

	if err := d.connect(); err != nil {
		return nil, b.wrapError("read", name, err)
	}

	return d, nil
}

func (d *download) Read(p []byte) (int, error) {
	for d.err == nil {
		if d.offset == d.size {
			return 0, io.EOF
		}

		// An error that accompanies data is returned again by the next read.
		n, err := d.response.Read(p)
		if n > 0 || err == nil {
			d.offset += int64(n)
			d.retries = 0
			d.delays.Reset()

			return n, nil
		}

		if err := d.resume(err); err != nil {
			d.err = d.interrupted(err)
		}
	}

	return 0, d.err
}

func (d *download) Close() error {
	d.err = fs.ErrClosed

	return d.disconnect()
}

// resume replaces a response that ended early.
func (d *download) resume(cause error) error {
	if err := d.disconnect(); err != nil {
		return err
	}

	if err := d.backOff(cause); err != nil {
		return err
	}

	return d.connect()
}

func (d *download) disconnect() error {
	if d.response == nil {
		return nil
	}

	err := d.response.Close()
	d.response = nil

	return err
}

// connect requests the rest of the object, and retries transient failures.
func (d *download) connect() error {
	for {
		err := d.request()
		if err == nil || !isTransient(err) {
			return err
		}

		if err := d.backOff(err); err != nil {
			return err
		}
	}
}

// backOff waits before a retry. It fails if none is left.
func (d *download) backOff(cause error) error {
	if err := d.ctx.Err(); err != nil {
		return err
	}

	if d.retries == d.bucket.retry.retriesMax {
		return fmt.Errorf("no progress after %d retries: %v", d.retries, cause) // not wrapped (O4)
	}

	d.retries++

	select {
	case <-time.After(d.delays.NextBackOff()):
		return nil
	case <-d.ctx.Done():
		return d.ctx.Err()
	}
}

func (d *download) request() error {
	if d.offset == 0 {
		return d.requestWhole()
	}

	return d.requestRest()
}

// requestWhole pins the current version. Any version will do until a byte has been returned.
func (d *download) requestWhole() error {
	r, err := d.bucket.get(d.ctx, d.name, minio.GetObjectOptions{})
	if err != nil {
		return err
	}

	size, err := d.sizeOf(r)
	if err != nil {
		return errors.Join(err, r.Close())
	}

	d.response, d.etag, d.size = r, r.info.ETag, size

	return nil
}

// sizeOf returns the object's size, without which a closed connection can look like its end.
func (d *download) sizeOf(r *response) (int64, error) {
	if r.info.Size >= 0 {
		return r.info.Size, nil
	}

	// A proxy has removed Content-Length.
	info, err := d.bucket.client.StatObject(d.ctx, d.bucket.bucket, d.bucket.prefix+d.name, minio.StatObjectOptions{})
	if err != nil {
		return 0, err
	}
	if info.ETag != r.info.ETag {
		return 0, errReplaced
	}

	return info.Size, nil
}

// requestRest requests the pinned version from the current offset.
func (d *download) requestRest() error {
	if d.etag == "" {
		return errNoETag
	}

	var options minio.GetObjectOptions
	if err := errors.Join(options.SetMatchETag(d.etag), options.SetRange(d.offset, 0)); err != nil {
		return err
	}

	r, err := d.bucket.get(d.ctx, d.name, options)
	if minio.ToErrorResponse(err).StatusCode == http.StatusPreconditionFailed {
		return errReplaced
	}
	if err != nil {
		return err
	}

	// A store or proxy may ignore either header.
	if r.info.ETag != d.etag {
		return errors.Join(errReplaced, r.Close())
	}
	if !strings.HasPrefix(r.contentRange, fmt.Sprintf("bytes %d-", d.offset)) {
		return errors.Join(errNoRanges, r.Close())
	}

	d.response = r

	return nil
}

// interrupted returns the error of a download that cannot continue. It wraps only the context's
// error, since callers take an EOF for a truncated object, and a 404 for a missing one (O4).
func (d *download) interrupted(cause error) error {
	where := fmt.Sprintf("download of %s from %s stopped at byte %d of %d", d.name, d.bucket, d.offset, d.size)
	if err := d.ctx.Err(); err != nil {
		return fmt.Errorf("%s: %w", where, err)
	}

	return fmt.Errorf("%s: %v", where, cause)
}

// isTransient reports whether a failed request may succeed if it is repeated.
func isTransient(err error) bool {
	if errors.Is(err, errReplaced) || errors.Is(err, errNoETag) || errors.Is(err, errNoRanges) {
		return false
	}

	var rejection minio.ErrorResponse
	if !errors.As(err, &rejection) {
		return true // a network error or a stall
	}

	isTimeout := rejection.StatusCode == http.StatusRequestTimeout || rejection.Code == "RequestTimeout"
	isThrottled := rejection.StatusCode == http.StatusTooManyRequests

	return isTimeout || isThrottled || rejection.StatusCode >= http.StatusInternalServerError
}
