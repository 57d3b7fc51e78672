package backups

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"github.com/klauspost/compress/zstd"

	"github.com/scrip-engine/scrip/internal/storage/archive"
	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// The object of an archive segment has two zstd frames, so that its index can be read without its
// records. A third frame, which decoders skip, locates the second:
//
//	magic u32 | size of the rest u32 | offset of the second frame u64 | the segment's header
//
// Objects of v1.6.0 and earlier have one frame.
const (
	trailerMagic = 0x184D2A5E
	trailerBytes = 16 + archive.HeaderBytes
)

// errNoIndexFrame means that an object's index cannot be read separately.
var errNoIndexFrame = errors.New("the object has no separate index")

// writeSegmentFrames compresses a segment's file, whose index starts at an offset.
func writeSegmentFrames(w io.Writer, segment io.Reader, indexAt int64) error {
	header := make([]byte, archive.HeaderBytes)
	if _, err := io.ReadFull(segment, header); err != nil {
		return err
	}

	out := &countingWriter{Writer: w}
	records := io.MultiReader(bytes.NewReader(header), io.LimitReader(segment, indexAt-archive.HeaderBytes))
	if err := writeFrame(out, copyFrom(records)); err != nil {
		return err
	}

	indexFrameAt := out.bytes
	if err := writeFrame(out, copyFrom(segment)); err != nil {
		return err
	}

	le := binary.LittleEndian
	trailer := le.AppendUint32(le.AppendUint32(nil, trailerMagic), trailerBytes-8)
	trailer = append(le.AppendUint64(trailer, uint64(indexFrameAt)), header...)
	_, err := w.Write(trailer)

	return err
}

func copyFrom(r io.Reader) func(io.Writer) error {
	return func(w io.Writer) error {
		_, err := io.Copy(w, struct{ io.Reader }{r})

		return err
	}
}

type countingWriter struct {
	io.Writer
	bytes int64
}

func (w *countingWriter) Write(b []byte) (int, error) {
	n, err := w.Writer.Write(b)
	w.bytes += int64(n)

	return n, err
}

// indexFrameBytesMax is several times the index of the largest segment.
const indexFrameBytesMax = 256 << 20

// visitIndex passes a segment's index to visit, in the form of archive.Directory.AddIndex.
func visitIndex(ctx context.Context, store blobstore.Store, object string, visit func(io.Reader) error) error {
	header, frame, err := readIndexFrame(ctx, store, object)
	if err != nil {
		return err
	}

	z, err := zstd.NewReader(bytes.NewReader(frame), zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(8*windowBytes))
	if err != nil {
		return err
	}
	defer z.Close()

	return visit(io.MultiReader(bytes.NewReader(header), &decompressor{Decoder: z, from: new(source), name: object}))
}

func readIndexFrame(ctx context.Context, store blobstore.Store, object string) (header, frame []byte, err error) {
	info, err := store.Stat(ctx, object)
	if err != nil {
		return nil, nil, err
	}

	ranges, hasRanges := store.(blobstore.RangeReader)
	trailerAt := info.Bytes - trailerBytes
	if !hasRanges || trailerAt <= 0 {
		return nil, nil, errNoIndexFrame
	}

	trailer := make([]byte, trailerBytes)
	if err := ranges.ReadAt(ctx, object, trailer, trailerAt); err != nil {
		return nil, nil, fmt.Errorf("%w: %w", errNoIndexFrame, err)
	}

	le := binary.LittleEndian
	frameAt := int64(le.Uint64(trailer[8:]))
	isTrailer := le.Uint32(trailer) == trailerMagic && le.Uint32(trailer[4:]) == trailerBytes-8
	if !isTrailer || frameAt <= 0 || frameAt >= trailerAt || trailerAt-frameAt > indexFrameBytesMax {
		return nil, nil, errNoIndexFrame
	}

	frame = make([]byte, trailerAt-frameAt)
	if err := ranges.ReadAt(ctx, object, frame, frameAt); err != nil {
		return nil, nil, fmt.Errorf("%w: %w", errNoIndexFrame, err) // a whole download resumes
	}

	return trailer[16:], frame, nil
}
