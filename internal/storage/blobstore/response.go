package blobstore

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"time"

	"github.com/minio/minio-go/v7"
)

// response is the response to one GET request, which is aborted if it stalls. Only time spent
// waiting for the store counts, so a slow consumer causes no stall.
type response struct {
	info         minio.ObjectInfo
	contentRange string

	body       io.ReadCloser
	cancel     context.CancelCauseFunc
	stall      *time.Timer
	stallAfter time.Duration
}

// get requests an object and waits for the headers.
func (b *bucket) get(ctx context.Context, name string, options minio.GetObjectOptions) (*response, error) {
	ctx, cancel := context.WithCancelCause(ctx)

	stallAfter := b.retry.stallAfter
	stall := time.AfterFunc(stallAfter, func() { cancel(fmt.Errorf("%w for %s", errStalled, stallAfter)) })
	defer stall.Stop()

	body, info, header, err := minio.Core{Client: b.client}.GetObject(ctx, b.bucket, b.prefix+name, options)
	if err != nil {
		err = cmp.Or(context.Cause(ctx), err)
		cancel(nil)

		return nil, err
	}

	return &response{
		info:         info,
		contentRange: header.Get("Content-Range"),
		body:         body,
		cancel:       cancel,
		stall:        stall,
		stallAfter:   stallAfter,
	}, nil
}

func (r *response) Read(p []byte) (int, error) {
	r.stall.Reset(r.stallAfter)
	defer r.stall.Stop()

	return r.body.Read(p)
}

func (r *response) Close() error {
	defer r.cancel(nil)

	return r.body.Close()
}
