package blobstore

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// Store is a blob store that is safe for concurrent use. Missing objects yield fs.ErrNotExist.
type Store interface {
	// Put creates or replaces an object.
	Put(ctx context.Context, name string, r io.Reader) error
	// Get opens an object. The caller closes it. A download resumes after a broken connection.
	Get(ctx context.Context, name string) (io.ReadCloser, error)
	// Stat returns an object's metadata.
	Stat(ctx context.Context, name string) (Object, error)
	// List returns the objects whose names begin with prefix, in the order of their names.
	List(ctx context.Context, prefix string) ([]Object, error)
	// Each is like List, but uses bounded memory and stops if visit fails. prefix must be empty or
	// end in a slash. On a file system, a subdirectory sorts by its own name.
	Each(ctx context.Context, prefix string, visit func(Object) error) error
	// Remove deletes objects, ignoring missing ones.
	Remove(ctx context.Context, names ...string) error
	// String returns the address for display.
	String() string
}

// Object holds an object's metadata.
type Object struct {
	Name  string
	Bytes int64
	At    time.Time // modification time, by the store's clock
	// Sum is the ETag, or empty if the store has none.
	Sum string
}

// Options configures bucket access. Empty fields default to the standard AWS settings.
type Options struct {
	Endpoint  string // such as https://minio.example:9000
	Region    string
	PathStyle bool // use path-style addressing
}

const scheme = "s3://"

// IsBucket reports whether an address names a bucket and not a directory.
func IsBucket(address string) bool { return strings.HasPrefix(address, scheme) }

// Open returns the store at s3://BUCKET/PREFIX or in a directory of fsys. Connection errors surface
// on first use.
func Open(fsys vfs.FS, address string, o Options) (Store, error) {
	if IsBucket(address) {
		b, err := openBucket(address, o)
		if err != nil {
			return nil, err
		}
		return b, nil
	}
	if name, _, ok := strings.Cut(address, "://"); ok {
		return nil, fmt.Errorf("%q: %s is not a supported backup destination; use a directory or s3://BUCKET/PREFIX", address, name)
	}
	if address == "" {
		return nil, errors.New("no directory specified")
	}
	return &directory{fs: fsys, root: address}, nil
}

// bucketOf splits an address into the bucket and the prefix, which ends with a slash or is empty.
func bucketOf(address string) (bucket, prefix string, err error) {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" || u.User != nil || u.RawQuery != "" || u.Fragment != "" || u.Port() != "" {
		return "", "", errors.New("a bucket URL must have the form s3://BUCKET/PREFIX")
	}
	if prefix = strings.Trim(u.Path, "/"); prefix != "" {
		prefix += "/"
	}
	return u.Host, prefix, nil
}

// validateName rejects empty path elements and path traversal.
func validateName(name string) error {
	if !fs.ValidPath(name) || name == "." || strings.Contains(name, `\`) {
		return fmt.Errorf("invalid object name %q", name)
	}
	return nil
}

func sorted(all []Object) []Object {
	slices.SortFunc(all, func(a, b Object) int { return strings.Compare(a.Name, b.Name) })
	return all
}
