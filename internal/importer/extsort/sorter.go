package extsort

import (
	"bufio"
	"cmp"
	"encoding/binary"
	"errors"
	"io"
	"slices"
)

const (
	// A sorter holds one run while records are added, and one buffer per run while merging: about
	// 2 MiB, plus 4 MiB per GiB of records.
	defaultRunBytes = 2 << 20
	bufferBytes     = 8 << 10
	runsMax         = 4096

	// headerBytes is the size of a stored record's key and value length.
	headerBytes = 3*8 + 4
)

// ErrTooLarge means that the records exceed the capacity of a sorter, by default 8 GiB.
var ErrTooLarge = errors.New("too much data to sort")

// Key orders records by its first element, then its second and third. Records with equal keys have
// no defined order.
type Key [3]uint64

// Config configures a Sorter.
type Config struct {
	// CreateFile is called once if the records exceed RunBytes.
	CreateFile func() (File, error)
	// RunBytes is the amount of data that is sorted in memory. The default is 2 MiB.
	RunBytes int
	// Step, if set, is called for each sorted record. It may block, and an error ends the iteration.
	Step func() error
}

// Sorter collects records and returns them in order. It is not safe for concurrent use.
type Sorter struct {
	config Config

	entries []entry // the current run
	values  []byte

	file      File
	fileBytes int64
	runs      []*io.SectionReader
}

// entry locates a record in Sorter.values.
type entry struct {
	key        Key
	start, end uint32
}

// New returns an empty sorter, which the caller must close.
func New(config Config) *Sorter {
	config.RunBytes = cmp.Or(config.RunBytes, defaultRunBytes)
	if config.Step == nil {
		config.Step = func() error { return nil }
	}

	return &Sorter{config: config}
}

// Add copies a record into the sorter.
func (s *Sorter) Add(key Key, value []byte) error {
	start := len(s.values)
	s.values = append(s.values, value...)
	s.entries = append(s.entries, entry{key, uint32(start), uint32(len(s.values))})

	if s.runBytes() < s.config.RunBytes {
		return nil
	}

	return s.writeRun()
}

// Each visits the records in key order. A value is valid until yield returns. Call it once, after
// the last Add.
func (s *Sorter) Each(yield func(key Key, value []byte) error) error {
	visit := func(key Key, value []byte) error {
		if err := s.config.Step(); err != nil {
			return err
		}

		return yield(key, value)
	}

	if s.file == nil {
		return s.eachInMemory(visit)
	}

	if err := s.writeRun(); err != nil {
		return err
	}
	s.entries, s.values = nil, nil

	return merge(s.runs, visit)
}

// Close deletes the temporary file, if any.
func (s *Sorter) Close() error {
	if s.file == nil {
		return nil
	}

	return s.file.Close()
}

func (s *Sorter) runBytes() int { return len(s.entries)*headerBytes + len(s.values) }

func (s *Sorter) eachInMemory(yield func(Key, []byte) error) error {
	slices.SortFunc(s.entries, func(a, b entry) int { return slices.Compare(a.key[:], b.key[:]) })

	for _, e := range s.entries {
		if err := yield(e.key, s.values[e.start:e.end]); err != nil {
			return err
		}
	}

	return nil
}

func (s *Sorter) writeRun() error {
	if len(s.runs) == runsMax {
		return ErrTooLarge
	}

	if s.file == nil {
		file, err := s.config.CreateFile()
		if err != nil {
			return err
		}
		s.file = file
	}

	w := bufio.NewWriterSize(s.file, bufferBytes)
	err := s.eachInMemory(func(key Key, value []byte) error {
		record := w.AvailableBuffer()
		for _, part := range key {
			record = binary.LittleEndian.AppendUint64(record, part)
		}
		record = binary.LittleEndian.AppendUint32(record, uint32(len(value)))

		_, err := w.Write(append(record, value...))
		return err
	})
	if err != nil {
		return err
	}

	size := int64(s.runBytes())
	s.runs = append(s.runs, io.NewSectionReader(s.file, s.fileBytes, size))
	s.fileBytes += size
	s.entries, s.values = s.entries[:0], s.values[:0]

	return w.Flush()
}
