package extsort

import (
	"errors"
	"fmt"
	"io"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
)

func TestSortsWithBoundedMemory(t *testing.T) {
	t.Parallel()
	const records, stride = 1000, 387 // coprime, so every key occurs once

	for _, runBytes := range []int{1, 500, 20_000, defaultRunBytes} {
		fs := vfs.NewMem()
		s := New(Config{RunBytes: runBytes, CreateFile: func() (File, error) { return CreateFile(fs, "runs", nil) }})
		for i := range uint64(records) {
			n := i * stride % records
			if err := s.Add(Key{n / 100, n / 10 % 10, n % 10}, fmt.Append(nil, n)); err != nil {
				t.Fatal(err)
			}
			if s.runBytes() >= runBytes {
				t.Fatalf("%d bytes in memory, want less than %d", s.runBytes(), runBytes)
			}
		}

		count := 0
		err := s.Each(func(_ Key, value []byte) error {
			if string(value) != fmt.Sprint(count) {
				return fmt.Errorf("record %d = %s", count, value)
			}
			count++
			return nil
		})
		if err := errors.Join(err, s.Close()); err != nil || count != records {
			t.Errorf("runs of %d bytes: %d records, error %v", runBytes, count, err)
		}
		if names, err := fs.List(""); err != nil || len(names) > 0 {
			t.Errorf("files after Close = %v, error %v", names, err)
		}
	}
}

// lossyFile discards its data.
type lossyFile struct{}

func (lossyFile) Write(p []byte) (int, error)       { return len(p), nil }
func (lossyFile) ReadAt([]byte, int64) (int, error) { return 0, io.EOF }
func (lossyFile) Close() error                      { return nil }

func TestFailuresAreReported(t *testing.T) {
	t.Parallel()
	errDisk, errStop := errors.New("disk full"), errors.New("canceled")
	lossy := func() (File, error) { return lossyFile{}, nil }

	sort := func(config Config, records int) error {
		s := New(config)
		for range records {
			if err := s.Add(Key{}, nil); err != nil {
				return err
			}
		}
		return s.Each(func(Key, []byte) error { return nil })
	}

	if err := sort(Config{RunBytes: 1, CreateFile: func() (File, error) { return nil, errDisk }}, 1); !errors.Is(err, errDisk) {
		t.Errorf("full disk: %v", err)
	}
	if err := sort(Config{Step: func() error { return errStop }}, 1); !errors.Is(err, errStop) {
		t.Errorf("cancellation: %v", err)
	}
	if err := sort(Config{RunBytes: 1, CreateFile: lossy}, runsMax+1); !errors.Is(err, ErrTooLarge) {
		t.Errorf("too many runs: %v", err)
	}
	if err := sort(Config{RunBytes: 1, CreateFile: lossy}, 1); err == nil || errors.Is(err, io.EOF) {
		t.Errorf("truncated file: %v", err)
	}
}
