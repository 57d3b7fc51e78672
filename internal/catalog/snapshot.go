package catalog

import (
	"bufio"
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"github.com/scrip-engine/scrip/internal/catalog/btree"
	"github.com/scrip-engine/scrip/internal/coupon"
)

// A snapshot is a magic string, a version and a sequence of frames: kind u8, length u32
// little-endian, compact JSON. The order is fixed (header, cluster, each table by key, end), so
// equal states have equal bytes. The storage layer adds checksums.
const (
	snapshotMagic   = "SCRIPCAT"
	snapshotVersion = 1
)

// The kinds of frames, in the order in which they come.
const (
	frameHeader    = 1
	frameCluster   = 2
	frameProject   = 3
	frameKey       = 4
	frameCampaign  = 5
	frameJob       = 6
	frameFence     = 7
	frameReceipt   = 8
	frameRecord    = 9
	frameRule      = 10
	frameDocument  = 11
	frameSoftFence = 12
	frameRetained  = 13
	frameProtected = 14
	frameEnd       = 255
)

type snapshotHeader struct {
	Index   uint64 `json:"index"`
	Now     int64  `json:"now"`
	LastSeq uint64 `json:"last_seq"`
	LastJob uint32 `json:"last_job"`
	// LastDocument is omitted if no document was ever created.
	LastDocument uint32 `json:"last_document,omitempty"`
}

// snapshotEnd holds the number of frames before it.
type snapshotEnd struct {
	Frames uint64 `json:"frames"`
}

// Snapshot is a point-in-time catalog state. It shares unchanged data and never blocks Apply.
type Snapshot struct{ r *root }

// Snapshot captures the current state in constant time. The error is always nil.
func (c *Catalog) Snapshot() (*Snapshot, error) { return &Snapshot{c.state.Load()}, nil }

// Release drops the reference to the state.
func (f *Snapshot) Release() { f.r = nil }

// WriteTo writes the snapshot and returns its length.
func (f *Snapshot) WriteTo(w io.Writer) (int64, error) {
	out := &frameWriter{w: bufio.NewWriter(w)}
	out.write([]byte(snapshotMagic))
	out.write(binary.LittleEndian.AppendUint32(nil, snapshotVersion))
	r := f.r
	out.frame(frameHeader, snapshotHeader{Index: r.index, Now: r.now, LastSeq: r.lastSeq, LastJob: r.lastJob, LastDocument: r.lastDocument})
	if r.cluster != nil {
		out.frame(frameCluster, r.cluster)
	}
	writeTable(out, frameProject, r.projects)
	writeTable(out, frameKey, r.keys)
	writeTable(out, frameCampaign, r.campaigns)
	writeTable(out, frameJob, r.jobs)
	writeTable(out, frameFence, r.fences)
	writeTable(out, frameReceipt, r.receipts)
	writeTable(out, frameRecord, r.journal)
	writeTable(out, frameRule, r.rules)
	writeTable(out, frameDocument, r.documents)
	writeTable(out, frameSoftFence, r.softFences)
	writeTable(out, frameRetained, r.retained)
	writeTable(out, frameProtected, r.protected)
	out.frame(frameEnd, snapshotEnd{Frames: out.frames})
	if out.err == nil {
		out.err = out.w.Flush()
	}
	return out.written, out.err
}

func writeTable[K cmp.Ordered, V any](out *frameWriter, kind byte, t btree.Map[K, V]) {
	for value := range t.Values() {
		if out.err != nil {
			return
		}

		out.frame(kind, value)
	}
}

// frameWriter keeps the first error and does nothing after it.
type frameWriter struct {
	w       *bufio.Writer
	payload bytes.Buffer // reused, so that a snapshot does not cause a garbage collection
	frames  uint64
	written int64
	err     error
}

func (o *frameWriter) frame(kind byte, value any) {
	if o.err != nil {
		return
	}
	o.payload.Reset()
	mustEncode(&o.payload, value)
	payload := bytes.TrimSuffix(o.payload.Bytes(), []byte("\n"))
	if len(payload) > frameBytesMax {
		panic(fmt.Sprintf("C4: frame %d of %d bytes", kind, len(payload)))
	}
	o.write(binary.LittleEndian.AppendUint32(append(o.w.AvailableBuffer(), kind), uint32(len(payload))))
	o.write(payload)
	o.frames++
}

func (o *frameWriter) write(p []byte) {
	if o.err == nil {
		var n int
		n, o.err = o.w.Write(p)
		o.written += int64(n)
	}
}

// Digest is the first 128 bits of the SHA-256 of the snapshot at this moment: two
// replicas at the same index have the same one. It costs a snapshot in memory
// bandwidth; it is for audits and tests, not for requests.
func (v View) Digest() [2]uint64 {
	h := sha256.New()
	if _, err := (&Snapshot{v.r}).WriteTo(h); err != nil {
		panic("hash write failed: " + err.Error())
	}
	sum := h.Sum(nil)
	return [2]uint64{binary.BigEndian.Uint64(sum), binary.BigEndian.Uint64(sum[8:])}
}

// Restore replaces the state by a snapshot. It reads r to its end. After an error,
// which wraps ErrUnreadable or comes from r, the state is what it was before.
func (c *Catalog) Restore(r io.Reader) error {
	in := bufio.NewReader(r)
	var head [len(snapshotMagic) + 4]byte
	if _, err := io.ReadFull(in, head[:]); err != nil {
		return fmt.Errorf("%w: image: %w", ErrUnreadable, err)
	}
	version := binary.LittleEndian.Uint32(head[len(snapshotMagic):])
	if string(head[:len(snapshotMagic)]) != snapshotMagic || version != snapshotVersion {
		return fmt.Errorf("%w: snapshot version %d, or no snapshot", ErrUnreadable, version)
	}
	next := newRoot()
	if err := next.inBulk(func() error { return next.readFrames(in) }); err != nil {
		return fmt.Errorf("%w: image: %w", ErrUnreadable, err)
	}
	c.state.Store(next)
	return nil
}

// readFrames reads all frames up to the end of the snapshot.
func (r *root) readFrames(in *bufio.Reader) error {
	last := byte(0)
	for frames := uint64(0); ; frames++ {
		kind, payload, err := readFrame(in)
		if err != nil {
			return err
		}
		if kind < last || (kind == last && kind <= frameCluster) || (last == 0 && kind != frameHeader) {
			return fmt.Errorf("frame %d after %d", kind, last)
		}
		if kind == frameEnd {
			r.classifyAll()
			return checkEnd(in, payload, frames)
		}
		if err := r.readObject(kind, payload); err != nil {
			return fmt.Errorf("frame %d: %w", kind, err)
		}
		last = kind
	}
}

func checkEnd(in *bufio.Reader, payload []byte, frames uint64) error {
	var end snapshotEnd
	if err := unmarshal(payload, &end); err != nil {
		return fmt.Errorf("end: %w", err)
	}
	if end.Frames != frames {
		return fmt.Errorf("%d frames of %d", frames, end.Frames)
	}
	if _, err := in.ReadByte(); !errors.Is(err, io.EOF) {
		return fmt.Errorf("bytes after the end (%v)", err)
	}
	return nil
}

func readFrame(in *bufio.Reader) (kind byte, payload []byte, err error) {
	var head [5]byte
	if _, err := io.ReadFull(in, head[:]); err != nil {
		return 0, nil, err
	}
	length := binary.LittleEndian.Uint32(head[1:])
	if length > frameBytesMax {
		return 0, nil, fmt.Errorf("frame of %d bytes", length)
	}
	payload = make([]byte, length)
	_, err = io.ReadFull(in, payload)
	return head[0], payload, err
}

// readObject puts one frame's object into every table and index it belongs to.
func (r *root) readObject(kind byte, payload []byte) error {
	switch kind {
	case frameHeader:
		var h snapshotHeader
		err := unmarshal(payload, &h)
		r.index, r.now, r.lastSeq, r.lastJob, r.lastDocument = h.Index, h.Now, h.LastSeq, h.LastJob, h.LastDocument
		if err == nil && h.Index > indexMax {
			err = fmt.Errorf("index %d, up to %d", h.Index, uint64(indexMax))
		}
		return err
	case frameCluster:
		r.cluster = new(Cluster)
		err := unmarshal(payload, r.cluster)
		r.cluster.derived = coupon.NewSecret(r.cluster.Secret)
		return err
	case frameProject:
		return readInto(payload, func(p *Project) { r.putProject(nil, p) })
	case frameKey:
		return readInto(payload, func(k *Key) { r.putKey(nil, k) })
	case frameCampaign:
		return readInto(payload, func(m *Campaign) { r.indexCampaign(nil, m) })
	case frameJob:
		return readInto(payload, func(j *Job) { r.putJob(nil, j) })
	case frameFence:
		return readInto(payload, func(f *Fence) { r.fences = r.fences.Put(f.target(), f) })
	case frameSoftFence:
		return readInto(payload, r.putSoftFence)
	case frameRetained:
		return r.readRetainedPage(payload)
	case frameReceipt:
		return readInto(payload, r.putReceipt)
	case frameRecord, frameProtected:
		return r.readRecord(kind, payload)
	case frameDocument:
		return readInto(payload, r.indexDocument)
	case frameRule:
		return readInto(payload, func(rule *ValidationRule) { r.putRule(nil, rule) })
	}
	return errors.New("unknown kind")
}

func (r *root) readRecord(kind byte, payload []byte) error {
	table := &r.journal
	if kind == frameProtected {
		table = &r.protected
	}

	return readInto(payload, func(rec *Record) { *table = table.Put(rec.Seq, rec) })
}

func readInto[T any](payload []byte, put func(*T)) error {
	object := new(T)
	if err := unmarshal(payload, object); err != nil {
		return err
	}
	put(object)
	return nil
}
