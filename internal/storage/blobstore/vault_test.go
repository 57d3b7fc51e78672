package blobstore

import (
	"errors"
	"io"
	"io/fs"
	"strings"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/blobstore/buckettest"
)

func oneWriter() string { return "writer" }

func sectionOf(text string) *io.SectionReader {
	return io.NewSectionReader(strings.NewReader(text), 0, int64(len(text)))
}

func TestVault(t *testing.T) {
	server := buckettest.New(t)

	for name, address := range map[string]string{"bucket": "s3://shop/archive", "directory": t.TempDir()} {
		t.Run(name, func(t *testing.T) {
			v, err := OpenVault(vfs.Default, address, Options{Endpoint: server.URL, PathStyle: true}, oneWriter)
			if err != nil {
				t.Fatal(err)
			}

			testVaultCreate(t, v)
			testVaultRanges(t, v)
		})
	}
}

func testVaultCreate(t *testing.T, v Vault) {
	if err := v.Create(t.Context(), "a/b/digits", sectionOf("0123456789")); err != nil {
		t.Fatal(err)
	}

	if err := v.Create(t.Context(), "a/b/digits", sectionOf("other")); !errors.Is(err, fs.ErrExist) {
		t.Errorf("second upload: error = %v, want fs.ErrExist", err)
	}

	for prefix, want := range map[string]int{"": 1, "a/b/": 1, "a/b/dig": 1, "a/b/x": 0, "c/d/": 0} {
		if all, err := v.List(t.Context(), prefix); err != nil || len(all) != want {
			t.Errorf("List(%q) = %v, %v; want %d objects", prefix, all, err, want)
		}
	}
}

func testVaultRanges(t *testing.T, v Vault) {
	for _, c := range []struct {
		object  string
		at      int64
		want    string
		wantErr error
	}{
		{"a/b/digits", 0, "012", nil},
		{"a/b/digits", 7, "789", nil},
		{"a/b/digits", 8, "", io.ErrUnexpectedEOF},
		{"a/b/digits", 10, "", io.ErrUnexpectedEOF},
		{"a/b/absent", 0, "", fs.ErrNotExist},
	} {
		b := make([]byte, 3)
		if err := v.ReadAt(t.Context(), c.object, b, c.at); !errors.Is(err, c.wantErr) || err == nil && string(b) != c.want {
			t.Errorf("%s at %d = %q, %v; want %q, %v", c.object, c.at, b, err, c.want, c.wantErr)
		}
	}
}

// An unmounted disk must not look like lost objects, or get uploads that a mount would hide.
func TestVaultNeedsItsDirectory(t *testing.T) {
	v, err := OpenVault(vfs.NewMem(), "unmounted", Options{}, oneWriter)
	if err != nil {
		t.Fatal(err)
	}

	_, listErr := v.List(t.Context(), "")
	_, getErr := v.Get(t.Context(), "a")

	for _, err := range []error{listErr, getErr, v.ReadAt(t.Context(), "a", make([]byte, 1), 0), v.Create(t.Context(), "a", sectionOf("a"))} {
		if err == nil || errors.Is(err, fs.ErrNotExist) {
			t.Errorf("error = %v, want one about the directory", err)
		}
	}
}
