package blobstore

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/blobstore/buckettest"
)

// Without it: a backup would be written to a store and be another one when it is read, or would say
// that it is there and be half.
func TestStoreRoundTrip(t *testing.T) {
	server := buckettest.New(t)
	bucket, err := Open(nil, "s3://shop/scrip/", Options{Endpoint: server.URL, PathStyle: true})
	if err != nil {
		t.Fatal(err)
	}
	dir, err := Open(vfs.NewMem(), "place", Options{})
	if err != nil {
		t.Fatal(err)
	}
	for name, s := range map[string]Store{"bucket": bucket, "directory": dir} {
		t.Run(name, func(t *testing.T) { testStore(t, s) })
	}
	if names := server.Names(); len(names) != 1 || names[0] != "shop/scrip/a/2" {
		t.Errorf("the store has %q", names)
	}
}

func testStore(t *testing.T, s Store) {
	ctx := context.Background()
	large := bytes.Repeat([]byte("0123456789abcdef"), partBytes/16+1) // more than one part
	put := func(name string, r io.Reader) {
		t.Helper()
		if err := s.Put(ctx, name, r); err != nil {
			t.Fatal(err)
		}
	}
	put("a/2", strings.NewReader("old"))
	put("a/2", bytes.NewReader([]byte("new")))
	put("a/10", io.MultiReader(bytes.NewReader(large))) // whose length nobody knows
	put("b", bytes.NewReader(nil))
	put("a/1", strings.NewReader(""))
	if err := s.Put(ctx, "a/3", io.MultiReader(strings.NewReader("half"), broken{})); !errors.Is(err, errBroken) {
		t.Errorf("half an object was stored: %v", err)
	}
	read := func(name string, want []byte) {
		t.Helper()
		f, err := s.Get(ctx, name)
		if err != nil {
			t.Fatal(err)
		}
		got, err := io.ReadAll(f)
		if err = errors.Join(err, f.Close()); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s has %d bytes, want %d: %v", name, len(got), len(want), err)
		}
	}
	read("a/2", []byte("new"))
	read("a/10", large)
	read("b", nil)
	list := func(prefix, want string) {
		t.Helper()
		all, err := s.List(ctx, prefix)
		if err != nil {
			t.Fatal(err)
		}
		var names []string
		for _, o := range all {
			names = append(names, o.Name)
		}
		if got := strings.Join(names, " "); got != want {
			t.Errorf("below %q there is %q, want %q", prefix, got, want)
		}
	}
	list("", "a/1 a/10 a/2 b")
	list("a/1", "a/1 a/10")
	list("c/", "")
	if _, err := s.Get(ctx, "c"); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("what is not there: %v", err)
	}
	if err := s.Put(ctx, "../c", strings.NewReader("")); err == nil {
		t.Error("an object was stored outside")
	}
	if err := s.Remove(ctx, "a/1", "a/10", "b", "c/d"); err != nil {
		t.Error(err)
	}
	list("", "a/2")
}

// Without it: a backup that was damaged on the way would be found out by a restore.
func TestCorruptionInTransitIsDetected(t *testing.T) {
	ctx, server := context.Background(), buckettest.New(t)
	s, err := Open(nil, "s3://shop", Options{Endpoint: server.URL, PathStyle: true})
	if err != nil {
		t.Fatal(err)
	}
	server.Damage(true)
	f := func(name string, r io.Reader) {
		t.Helper()
		if err := s.Put(ctx, name, r); err == nil || !strings.Contains(err.Error(), "BadDigest") {
			t.Errorf("%s was stored: %v", name, err)
		}
	}
	f("small", bytes.NewReader([]byte("a")))
	f("of unknown length", io.MultiReader(strings.NewReader("a")))
	if names := server.Names(); len(names) > 0 {
		t.Errorf("the store has %q", names)
	}
}

// Without it: a folder with more names than are held at a time would be read in part, or in another order.
func TestAFolderOfManyNames(t *testing.T) {
	for name, fsys := range map[string]vfs.FS{"memory": vfs.NewMem(), "disk": vfs.Default} {
		s, err := Open(fsys, t.TempDir(), Options{})
		if err != nil {
			t.Fatal(err)
		}
		for _, n := range []string{"a/3", "a/1", "a/5", "a/2/x", "a/4"} {
			if err := s.Put(t.Context(), n, strings.NewReader("")); err != nil {
				t.Fatal(err)
			}
		}
		f := func(after string, limit int, want string, more bool) {
			t.Helper()
			got, is, err := s.(*directory).namesAfter("a", after, limit)
			if err != nil || strings.Join(got, " ") != want || is != more {
				t.Errorf("%s: after %q come %q, more: %v, want %q: %v", name, after, got, is, want, err)
			}
		}
		f("", 2, "1 2", true)
		f("2", 2, "3 4", true)
		f("4", 2, "5", false)
		f("", 5, "1 2 3 4 5", false)
		var all []string
		err = s.Each(t.Context(), "a/", func(o Object) error {
			all = append(all, o.Name)
			return nil
		})
		if got := strings.Join(all, " "); err != nil || got != "a/1 a/2/x a/3 a/4 a/5" {
			t.Errorf("%s: there is %q: %v", name, got, err)
		}
	}
}

type broken struct{}

var errBroken = errors.New("broken")

func (broken) Read([]byte) (int, error) { return 0, errBroken }

// Without it: a mistake in a setting would be found out by the first restore.
func TestInvalidAddresses(t *testing.T) {
	buckettest.New(t)
	f := func(address string, o Options, want string) {
		t.Helper()
		if _, err := Open(vfs.NewMem(), address, o); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %q", address, err, want)
		}
	}
	f("", Options{}, "no directory")
	f("gs://shop/x", Options{}, "s3://BUCKET/PREFIX")
	f("s3:///x", Options{}, "s3://BUCKET/PREFIX")
	f("s3://shop?region=x", Options{}, "s3://BUCKET/PREFIX")
	f("s3://shop", Options{Endpoint: "minio:9000"}, "https://HOST")
	f("s3://shop", Options{Endpoint: "https://user:word@minio"}, "https://HOST")
	t.Setenv("AWS_ACCESS_KEY_ID", "")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "")
	t.Setenv("AWS_SHARED_CREDENTIALS_FILE", t.TempDir()+"/none")
	f("s3://shop", Options{}, "AWS_ACCESS_KEY_ID")
}
