package checkpoint

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"

	"github.com/cockroachdb/pebble/v2/bloom"
	"github.com/cockroachdb/pebble/v2/sstable"
	"github.com/cockroachdb/pebble/v2/vfs"
)

// ErrDamaged means that a copy is incomplete or corrupt.
var ErrDamaged = errors.New("checkpoint: damaged")

// idBytes is the part of a hash that an ID keeps.
const idBytes = 16

// File is a file of a store.
type File struct {
	Store string `json:"store"` // the name of its directory
	Name  string `json:"name"`
	ID    string `json:"id"` // see C1
	Bytes int64  `json:"bytes"`
}

// TotalBytes returns the size of all files.
func TotalBytes(files []File) (total int64) {
	for _, f := range files {
		total += f.Bytes
	}

	return total
}

func (f File) String() string { return f.Store + "/" + f.Name }

func (f File) isTable() bool { return strings.HasSuffix(f.Name, ".sst") }

// validate rejects a listing that would write outside the inbox.
func (f File) validate() error {
	if !isPlainName(f.Store) || !isPlainName(f.Name) || !isID(f.ID) || f.Bytes < 0 {
		return fmt.Errorf("%w: invalid entry for %q", ErrDamaged, f)
	}

	return nil
}

func isPlainName(name string) bool {
	return fs.ValidPath(name) && name != "." && !strings.ContainsAny(name, `/\`)
}

func isID(name string) bool {
	b, err := hex.DecodeString(name)

	return err == nil && len(b) == idBytes
}

// describe returns the entry for a file at a path. origin names the node.
func describe(fsys vfs.FS, path, origin, store string) (File, error) {
	info, err := fsys.Stat(path)
	if err != nil {
		return File{}, err
	}

	f := File{Store: store, Name: fsys.PathBase(path), Bytes: info.Size()}
	hash := sha256.New()
	hash.Write(fmt.Appendf(nil, "%q %q %d ", origin, f, f.Bytes)) // never fails

	// Hashing the tables would read the whole store. They are immutable, and a rebuilt store that reuses
	// a name writes it at another time.
	if f.isTable() {
		hash.Write(fmt.Append(nil, info.ModTime().UnixNano()))
	} else if err := copyFile(hash, fsys, path); err != nil {
		return File{}, err
	}

	f.ID = hex.EncodeToString(hash.Sum(nil)[:idBytes])

	return f, nil
}

func copyFile(w io.Writer, fsys vfs.FS, path string) error {
	file, err := fsys.Open(path)
	if err != nil {
		return err
	}

	_, err = io.Copy(w, struct{ io.Reader }{file})

	return errors.Join(err, file.Close())
}

// verifyTable checks every block of a table. The checksum of a transfer would not reveal damage that
// the sender's copy already had.
func verifyTable(fsys vfs.FS, path string) error {
	file, err := fsys.Open(path)
	if err != nil {
		return err
	}

	readable, err := sstable.NewSimpleReadable(file)
	if err != nil {
		return errors.Join(err, file.Close())
	}

	// A filter is read only if its policy is known. The name of that does not depend on its size.
	filter := bloom.FilterPolicy(1)
	options := sstable.ReaderOptions{Filters: map[string]sstable.FilterPolicy{filter.Name(): filter}}

	table, err := sstable.NewReader(context.Background(), readable, options)
	if err != nil {
		return errors.Join(fmt.Errorf("%w: %w", ErrDamaged, err), readable.Close())
	}

	if err = table.ValidateBlockChecksums(); err != nil {
		err = fmt.Errorf("%w: %w", ErrDamaged, err)
	}

	return errors.Join(err, table.Close())
}
