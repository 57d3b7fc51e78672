package checkpoint

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// A stream carries a checkpoint to a peer, or stores it in one file. It is little-endian, and each part
// ends with its CRC-32C:
//
//	length of the listing u32 | listing, a JSON array of File | CRC u32
//	for each listed file that the receiver does not hold: content | CRC u32

// listingBytesMax is enough for stores of a terabyte.
const listingBytesMax = 16 << 20

// Send writes a stream to an inbox whose Held returned held.
func (c *Checkpoint) Send(w io.Writer, held []string) error {
	listing, err := json.Marshal(c.Files)
	if err != nil {
		return err
	}

	if err := binary.Write(w, binary.LittleEndian, uint32(len(listing))); err != nil {
		return err
	}

	err = writePart(w, func(w io.Writer) error {
		_, err := w.Write(listing)
		return err
	})
	if err != nil {
		return err
	}

	for _, f := range c.Files {
		if _, isHeld := slices.BinarySearch(held, f.ID); isHeld {
			continue
		}

		if err := writePart(w, func(w io.Writer) error { return copyFile(w, c.fs, c.path(f)) }); err != nil {
			return fmt.Errorf("%s: %w", f, err)
		}
	}

	return nil
}

// Receive installs the checkpoint in a stream, and returns its files.
func (in *Inbox) Receive(r io.Reader) ([]File, error) {
	files, err := readListing(r)
	if err != nil {
		return nil, err
	}

	return files, in.Install(files, func(f File) (io.ReadCloser, error) {
		return io.NopCloser(&partReader{from: r, left: f.Bytes}), nil
	})
}

// Verify checks that a stream for an empty inbox is as it was written.
func Verify(r io.Reader) error {
	r = bufio.NewReaderSize(r, copyBytes)

	files, err := readListing(r)
	if err != nil {
		return err
	}

	for _, f := range files {
		if _, err := io.Copy(io.Discard, &partReader{from: r, left: f.Bytes}); err != nil {
			return fmt.Errorf("%s: %w", f, err)
		}
	}

	return nil
}

func readListing(r io.Reader) (files []File, err error) {
	var length uint32
	if err := binary.Read(r, binary.LittleEndian, &length); err != nil {
		return nil, truncatedOr(err)
	}

	if length > listingBytesMax {
		return nil, fmt.Errorf("%w: a listing of %d bytes", ErrDamaged, length)
	}

	listing, err := io.ReadAll(&partReader{from: r, left: int64(length)})
	if err != nil {
		return nil, err
	}

	if err := json.Unmarshal(listing, &files); err != nil {
		return nil, fmt.Errorf("%w: listing: %w", ErrDamaged, err)
	}

	for _, f := range files {
		if err := f.validate(); err != nil {
			return nil, err
		}
	}

	return files, nil
}

// writePart appends the checksum to the output of write.
func writePart(w io.Writer, write func(io.Writer) error) error {
	part := &partWriter{to: w}
	if err := write(part); err != nil {
		return err
	}

	return binary.Write(w, binary.LittleEndian, part.sum)
}

type partWriter struct {
	to  io.Writer
	sum uint32
}

func (w *partWriter) Write(b []byte) (int, error) {
	w.sum = crc32c.Add(w.sum, b) // first, since a file may modify b

	return w.to.Write(b)
}

// partReader reads one part, and returns io.EOF only if its checksum matches. It must not be read
// after that.
type partReader struct {
	from io.Reader
	left int64
	sum  uint32
}

func (r *partReader) Read(b []byte) (int, error) {
	if r.left == 0 {
		return 0, r.finish()
	}

	n, err := io.ReadFull(r.from, b[:min(int64(len(b)), r.left)])
	r.left -= int64(n)
	r.sum = crc32c.Add(r.sum, b[:n])

	return n, truncatedOr(err)
}

func (r *partReader) finish() error {
	var sum uint32
	if err := binary.Read(r.from, binary.LittleEndian, &sum); err != nil {
		return truncatedOr(err)
	}

	if sum != r.sum {
		return fmt.Errorf("%w: wrong checksum", ErrDamaged)
	}

	return io.EOF
}

func truncatedOr(err error) error {
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return fmt.Errorf("%w: truncated", ErrDamaged)
	}

	return err
}
