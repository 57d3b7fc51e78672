package objects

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

// Store is a place for objects. Its methods may be called from any number of goroutines. An
// object that is not there is fs.ErrNotExist.
type Store interface {
	// Put stores what r gives under a name, in place of what had it.
	Put(ctx context.Context, name string, r io.Reader) error
	// Get opens an object. The caller closes it.
	Get(ctx context.Context, name string) (io.ReadCloser, error)
	// Stat says what List does of one object.
	Stat(ctx context.Context, name string) (Object, error)
	// List returns the objects whose names begin with prefix, in the order of their names.
	List(ctx context.Context, prefix string) ([]Object, error)
	// Each is List for any number of objects: it holds few of them at a time. prefix is empty or ends with a
	// slash, and an error of visit ends it. In a directory each folder stands where its own name does.
	Each(ctx context.Context, prefix string, visit func(Object) error) error
	// Remove removes objects. Those that are not there are passed over.
	Remove(ctx context.Context, names ...string) error
	// String is the address of the place, for people.
	String() string
}

// Object is what a list says of one.
type Object struct {
	Name  string
	Bytes int64
	At    time.Time // when it was written, by the clock of the store
	// Sum changes with the content, as far as the store knows; empty where it has none.
	Sum string
}

// Options say how a bucket is reached. What is empty comes from the variables and files that
// other programs for S3 use.
type Options struct {
	Endpoint  string // such as https://minio.example:9000
	Region    string
	PathStyle bool // the bucket is in the path and not in the name of the host
}

// scheme begins the address of a bucket.
const scheme = "s3://"

// IsBucket reports whether an address names a bucket and not a directory.
func IsBucket(address string) bool { return strings.HasPrefix(address, scheme) }

// Open opens the place at an address: s3://BUCKET/PREFIX, or a directory of fsys. It asks
// nobody: a place that cannot be reached is found out by the first call.
func Open(fsys vfs.FS, address string, o Options) (Store, error) {
	if IsBucket(address) {
		return openBucket(address, o)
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

// sound reports whether a name is one that a store takes: no part of it is empty or leads out.
func sound(name string) error {
	if !fs.ValidPath(name) || name == "." || strings.Contains(name, `\`) {
		return fmt.Errorf("invalid object name %q", name)
	}
	return nil
}

func sorted(all []Object) []Object {
	slices.SortFunc(all, func(a, b Object) int { return strings.Compare(a.Name, b.Name) })
	return all
}
