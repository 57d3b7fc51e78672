package raftstore

import (
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"math/rand/v2"
	"testing"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

func makeSnapshot(t testing.TB, data []byte) []byte {
	t.Helper()
	var b bytes.Buffer
	w, err := newSnapshotWriter(&b, &snapshotHeader{Group: 7, Index: 9, Term: 2, ConfigIndex: 1, Stamp: 5, Version: 3, Config: []byte("cfg")})
	if err != nil {
		t.Fatal(err)
	}
	for len(data) > 0 { // in uneven pieces
		n := min(len(data), 1+len(data)/3)
		if _, err := w.Write(data[:n]); err != nil {
			t.Fatal(err)
		}
		data = data[n:]
	}
	if err := w.finish(); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func random(n int) []byte {
	b := make([]byte, n)
	rng := rand.New(rand.NewPCG(1, 2))
	for i := range b {
		b[i] = byte(rng.Uint32())
	}
	return b
}

// Without it: a snapshot would not give back what was written, at a block's edge.
func TestSnapshotRoundTrip(t *testing.T) {
	for _, n := range []int{0, 1, snapshotBlockBytesMax - 1, snapshotBlockBytesMax, snapshotBlockBytesMax + 1, 3*snapshotBlockBytesMax + 5} {
		data := random(n)
		h, r, err := openSnapshot(bytes.NewReader(makeSnapshot(t, data)))
		if err != nil {
			t.Fatal(err)
		}
		got, err := io.ReadAll(r)
		if err != nil || !bytes.Equal(got, data) {
			t.Errorf("%d bytes: %d came back, %v", n, len(got), err)
		}
		if h.Group != 7 || h.Index != 9 || h.Term != 2 || h.ConfigIndex != 1 || h.Stamp != 5 || h.Version != 3 || string(h.Config) != "cfg" {
			t.Errorf("header %+v", h)
		}
	}
}

// Without it: rot or a torn write in a snapshot could be loaded, or read as less than
// there was (R12).
func TestSnapshotDetectsEveryFlipAndEveryCut(t *testing.T) {
	good := makeSnapshot(t, random(200))
	if _, err := verifySnapshot(bytes.NewReader(good)); err != nil {
		t.Fatal(err)
	}
	for bit := range 8 * len(good) {
		bad := bytes.Clone(good)
		bad[bit/8] ^= 1 << (bit % 8)
		if _, err := verifySnapshot(bytes.NewReader(bad)); !errors.Is(err, ErrCorrupt) && !errors.Is(err, ErrBinaryTooOld) {
			t.Errorf("bit %d: %v", bit, err)
		}
	}
	for n := range good {
		if _, err := verifySnapshot(bytes.NewReader(good[:n])); !errors.Is(err, ErrCorrupt) {
			t.Errorf("cut to %d: %v", n, err)
		}
	}
	if _, err := verifySnapshot(bytes.NewReader(append(bytes.Clone(good), 0, 0))); err != nil {
		t.Errorf("zeros behind it, where the file was longer: %v", err)
	}
	if _, err := verifySnapshot(bytes.NewReader(append(bytes.Clone(good), 0, 1))); !errors.Is(err, ErrCorrupt) {
		t.Errorf("a byte too many: %v", err)
	}
}

// Without it: two good blocks in the wrong order verify one by one.
func TestSnapshotDetectsSwappedBlocks(t *testing.T) {
	data := random(2 * snapshotBlockBytesMax)
	img := makeSnapshot(t, data)
	const size = snapshotBlockHeader + snapshotBlockBytesMax
	head := len(img) - snapshotTrailerSize - 2*size
	swapped := bytes.Join([][]byte{img[:head], img[head+size : head+2*size], img[head : head+size], img[head+2*size:]}, nil)
	if _, err := verifySnapshot(bytes.NewReader(swapped)); !errors.Is(err, ErrCorrupt) {
		t.Fatal(err)
	}
}

// Without it: where the disk forgets a write into a file that held an older snapshot, a
// block of that one would be taken for one of the new.
func TestSnapshotDetectsBlocksOfAnotherSnapshot(t *testing.T) {
	made := func(index uint64) []byte {
		var b bytes.Buffer
		w, err := newSnapshotWriter(&b, &snapshotHeader{Index: index})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := w.Write(bytes.Repeat([]byte{byte(index)}, 2*snapshotBlockBytesMax)); err != nil {
			t.Fatal(err)
		}
		if err := w.finish(); err != nil {
			t.Fatal(err)
		}
		return b.Bytes()
	}
	older, newer := made(1), made(2)
	const size = snapshotBlockHeader + snapshotBlockBytesMax
	at := len(newer) - snapshotTrailerSize - size
	copy(newer[at:at+size], older[at:])
	if _, err := verifySnapshot(bytes.NewReader(newer)); !errors.Is(err, ErrCorrupt) {
		t.Fatal(err)
	}
}

// Without it: a data directory or a backup of an older binary would be lost.
func TestSnapshotsOfFormat1AreRead(t *testing.T) {
	head := (&snapshotHeader{Index: 9}).encode()
	head[8] = 1
	crc32c.Put(head[len(head)-4:], head[:len(head)-4])
	b := bytes.NewBuffer(head)
	w := &snapshotWriter{w: b, block: make([]byte, snapshotBlockHeader, snapshotBlockHeader+snapshotBlockBytesMax),
		header: binary.LittleEndian.Uint32(head[len(head)-4:])}
	data := random(100)
	if _, err := w.Write(data); err != nil {
		t.Fatal(err)
	}
	if err := w.finish(); err != nil {
		t.Fatal(err)
	}
	_, r, err := openSnapshot(b)
	if err != nil {
		t.Fatal(err)
	}
	if got, err := io.ReadAll(r); err != nil || !bytes.Equal(got, data) {
		t.Errorf("%d of %d bytes, %v", len(got), len(data), err)
	}
}

// Without it: bytes from a peer could make the reader panic or allocate without bound.
func FuzzSnapshotReader(f *testing.F) {
	f.Add(makeSnapshot(f, random(100)))
	f.Add([]byte(snapshotMagic))
	f.Fuzz(func(t *testing.T, b []byte) {
		h, r, err := openSnapshot(bytes.NewReader(b))
		if err != nil {
			return
		}
		n, err := io.Copy(io.Discard, r)
		if err == nil && int64(len(h.encode()))+n+snapshotTrailerSize > int64(len(b)) {
			t.Fatalf("%d bytes of data from a file of %d", n, len(b))
		}
	})
}
