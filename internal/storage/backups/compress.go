package backups

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/klauspost/compress/zstd"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// Objects are compressed and checksummed with zstd.

func newEncoder(w io.Writer) (*zstd.Encoder, error) {
	return zstd.NewWriter(w, zstd.WithEncoderLevel(zstd.SpeedFastest), zstd.WithEncoderConcurrency(1),
		zstd.WithWindowSize(windowBytes), zstd.WithLowerEncoderMem(true), zstd.WithEncoderCRC(true))
}

// writeFrame compresses the output of write.
func writeFrame(w io.Writer, write func(io.Writer) error) error {
	z, err := newEncoder(w)
	if err != nil {
		return err
	}

	return errors.Join(write(z), z.Close())
}

// putCompressed compresses and uploads write's output, buffering a few MB at most.
func putCompressed(ctx context.Context, store blobstore.Store, name string, write func(w io.Writer) error) error {
	return putStream(ctx, store, name, func(w io.Writer) error { return writeFrame(w, write) })
}

// putStream uploads the output of write.
func putStream(ctx context.Context, store blobstore.Store, name string, write func(w io.Writer) error) error {
	r, w := io.Pipe()
	done := make(chan error, 1)
	go func() {
		err := write(w)
		w.CloseWithError(err) // an error aborts the upload
		done <- err
	}()
	err := store.Put(ctx, name, r)
	r.CloseWithError(errors.Join(errPutEnded, err))
	if writing := <-done; err == nil {
		err = writing
	}
	return err
}

var errPutEnded = errors.New("the store has stopped reading")

func getCompressed(ctx context.Context, store blobstore.Store, name string) (io.ReadCloser, error) {
	f, err := store.Get(ctx, name)
	if err != nil {
		return nil, err
	}
	from := &source{Reader: f}
	z, err := zstd.NewReader(from, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(8*windowBytes))
	if err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return &decompressor{Decoder: z, from: from, object: f, name: name}, nil
}

type decompressor struct {
	*zstd.Decoder
	from   *source
	object io.Closer
	name   string
}

// Read distinguishes corruption from I/O errors.
func (p *decompressor) Read(b []byte) (int, error) {
	n, err := p.Decoder.Read(b)
	if err != nil && !errors.Is(err, io.EOF) {
		if p.from.failed != nil {
			return n, fmt.Errorf("read %s: %w", p.name, p.from.failed)
		}
		err = fmt.Errorf("%w: %s: %w", ErrDamaged, p.name, err)
	}
	return n, err
}

// source records read errors and counts bytes.
type source struct {
	io.Reader
	failed   error
	bytes    int64
	throttle func(bytes int) // optional
}

func (s *source) Read(b []byte) (int, error) {
	n, err := s.Reader.Read(b)
	if s.bytes += int64(n); s.throttle != nil {
		s.throttle(n)
	}
	if err != nil && !errors.Is(err, io.EOF) {
		s.failed = err
	}
	return n, err
}

func (p *decompressor) Close() error {
	p.Decoder.Close()
	return p.object.Close()
}

// readObject returns an object's decompressed contents.
func readObject(ctx context.Context, store blobstore.Store, name string) ([]byte, error) {
	f, err := getCompressed(ctx, store, name)
	if err != nil {
		return nil, err
	}
	var b bytes.Buffer
	_, err = b.ReadFrom(io.LimitReader(f, decompressedBytesMax))
	return b.Bytes(), errors.Join(err, f.Close())
}
