package blobstore

import (
	"bytes"
	"context"
	"crypto/md5"
	"encoding/base64"
	"fmt"
	"io"
	"io/fs"
	"net/http"

	"github.com/minio/minio-go/v7"
)

// partBytes is the upload buffer size. The 10,000-part limit caps objects at 160 GB.
const partBytes = 16 << 20

// uploadOptions sends one request with Content-MD5, which detects corruption in transit and satisfies
// Object Lock. It is more widely supported than trailing checksums.
func uploadOptions() minio.PutObjectOptions {
	return minio.PutObjectOptions{DisableMultipart: true, SendContentMd5: true, ContentType: "application/octet-stream"}
}

// Put implements Store. It splits a stream itself, because the library refuses to upload one of unknown
// length to Google Cloud Storage.
func (b *bucket) Put(ctx context.Context, name string, r io.Reader) error {
	if err := validateName(name); err != nil {
		return err
	}

	return b.wrapError("write", name, b.put(ctx, b.prefix+name, r))
}

func (b *bucket) put(ctx context.Context, key string, r io.Reader) error {
	parts := newPartReader(r)
	if err := parts.advance(); err != nil {
		return err
	}

	if parts.size() == partBytes {
		return b.putMultipart(ctx, key, parts)
	}

	_, err := b.client.PutObject(ctx, b.bucket, key, parts.content(), parts.size(), uploadOptions())

	return err
}

// putMultipart uploads the current part and all later ones.
func (b *bucket) putMultipart(ctx context.Context, key string, parts *partReader) error {
	core := minio.Core{Client: b.client}

	upload, err := core.NewMultipartUpload(ctx, b.bucket, key, uploadOptions())
	if err != nil {
		return err
	}

	stored, err := b.putParts(ctx, key, upload, parts)
	if err == nil {
		_, err = core.CompleteMultipartUpload(ctx, b.bucket, key, upload, stored, minio.PutObjectOptions{})
	}
	if err == nil {
		return nil
	}

	// Callers classify the error by its cause, so that of the cleanup is not wrapped.
	if abortErr := core.AbortMultipartUpload(ctx, b.bucket, key, upload); abortErr != nil {
		return fmt.Errorf("%w; its parts remain: %s", err, abortErr.Error())
	}

	return err
}

func (b *bucket) putParts(ctx context.Context, key, upload string, parts *partReader) (stored []minio.CompletePart, err error) {
	core := minio.Core{Client: b.client}

	for number := 1; parts.size() > 0; number++ {
		options := minio.PutObjectPartOptions{Md5Base64: parts.checksum()}

		part, err := core.PutObjectPart(ctx, b.bucket, key, upload, number, parts.content(), parts.size(), options)
		if err != nil {
			return nil, err
		}

		stored = append(stored, minio.CompletePart{PartNumber: number, ETag: part.ETag})

		if err := parts.advance(); err != nil {
			return nil, err
		}
	}

	return stored, nil
}

// partReader holds one part of a stream at a time.
type partReader struct {
	source io.Reader
	part   bytes.Buffer
}

func newPartReader(source io.Reader) *partReader {
	size := partBytes
	if whole, ok := source.(*bytes.Reader); ok {
		size = min(size, whole.Len())
	}

	p := &partReader{source: source}
	p.part.Grow(size + bytes.MinRead)

	return p
}

// advance reads the next part, which is empty after the last. Unlike io.ReadFull, it does not mistake a
// source's io.ErrUnexpectedEOF for its end.
func (p *partReader) advance() error {
	p.part.Reset()
	_, err := p.part.ReadFrom(io.LimitReader(p.source, partBytes))

	return err
}

func (p *partReader) size() int64 { return int64(p.part.Len()) }

// content can seek, so that the library can retry.
func (p *partReader) content() *bytes.Reader { return bytes.NewReader(p.part.Bytes()) }

func (p *partReader) checksum() string {
	sum := md5.Sum(p.part.Bytes())

	return base64.StdEncoding.EncodeToString(sum[:])
}

// Create implements Vault. It sends one request, which holds up to 5 GB, and is conditional unless the
// store has rejected that.
func (b *bucket) Create(ctx context.Context, name string, content *io.SectionReader) error {
	if err := validateName(name); err != nil {
		return err
	}

	return b.wrapError("write", name, b.create(ctx, b.prefix+name, content))
}

func (b *bucket) create(ctx context.Context, key string, content *io.SectionReader) error {
	send := func(options minio.PutObjectOptions) error {
		_, err := b.client.PutObject(ctx, b.bucket, key, io.NewSectionReader(content, 0, content.Size()), content.Size(), options)

		return err
	}

	if b.lacksConditions.Load() {
		return send(uploadOptions())
	}

	conditional := uploadOptions()
	conditional.SetMatchETagExcept("*")

	err := send(conditional)
	rejection := minio.ToErrorResponse(err)

	switch {
	case rejection.StatusCode == http.StatusPreconditionFailed:
		return fs.ErrExist
	case rejection.StatusCode == http.StatusNotImplemented, rejection.Code == "NotImplemented":
		err = send(uploadOptions())
		b.lacksConditions.Store(err == nil)
	}

	return err
}
