package server

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

func readAllBounded(in io.Reader, bytesMax int64) ([]byte, error) {
	text, err := io.ReadAll(io.LimitReader(in, bytesMax+1))
	if err != nil {
		return nil, err
	}
	if int64(len(text)) > bytesMax {
		return nil, fmt.Errorf("it has more than %d bytes", bytesMax)
	}
	return text, nil
}

// TempSuffix marks temporary files.
const TempSuffix = ".new-"

// renameExclusive returns a rename that fails if the target exists. link is os.Link outside tests.
func renameExclusive(link func(from, to string) error) func(from, to string) error {
	return func(from, to string) error {
		err := link(from, to)
		if err == nil || errors.Is(err, fs.ErrExist) {
			return err
		}
		// Many volumes lack hard links. The directory lock then resolves concurrent first starts.
		switch _, there := os.Lstat(to); {
		case there == nil:
			return fs.ErrExist
		case !errors.Is(there, fs.ErrNotExist):
			return errors.Join(err, there)
		}
		return os.Rename(from, to)
	}
}

// WriteFileAtomic writes a private file atomically and durably. Special files such as /dev/null or pipes
// are written in place and never replaced.
func WriteFileAtomic(path string, text []byte, place func(from, to string) error) error {
	if there, err := os.Stat(path); err == nil && !there.Mode().IsRegular() {
		to, err := os.OpenFile(path, os.O_WRONLY, 0)
		if err != nil {
			return err
		}
		_, err = to.Write(text)
		return errors.Join(err, to.Close())
	}
	f, err := os.CreateTemp(filepath.Dir(path), filepath.Base(path)+TempSuffix+"*") // 0600
	if err != nil {
		return err
	}
	_, err = f.Write(text)
	if err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err == nil {
		err = place(f.Name(), path)
	}
	if gone := os.Remove(f.Name()); gone != nil && !errors.Is(gone, fs.ErrNotExist) {
		err = errors.Join(err, gone)
	}
	if err != nil {
		return err
	}
	return syncDir(filepath.Dir(path))
}

func syncDir(dir string) error {
	d, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(d.Sync(), d.Close())
}

// ReadBounded reads a file of at most bytesMax bytes.
func ReadBounded(path string, bytesMax int64) ([]byte, error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	text, err := readAllBounded(f, bytesMax)
	if err = errors.Join(err, f.Close()); err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return text, nil
}
