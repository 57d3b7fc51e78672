package datadir

import (
	"encoding/hex"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/durable"
)

// InMemory returns a file system with a prepared directory named "data".
func InMemory(t testing.TB) vfs.FS {
	t.Helper()

	files := vfs.NewMem()
	writeSecret(t, files, "data", suite.Secrets(t)())

	return files
}

// Prepare creates the directories of one cluster on disk.
func Prepare(t testing.TB, dirs ...string) {
	t.Helper()

	secret := suite.Secrets(t)()
	for _, dir := range dirs {
		writeSecret(t, vfs.Default, dir, secret)
	}
}

func writeSecret(t testing.TB, files vfs.FS, dir string, secret [32]byte) {
	t.Helper()

	if err := files.MkdirAll(dir, 0o700); err != nil {
		t.Fatal(err)
	}

	if err := durable.WritePrivateFile(files, files.PathJoin(dir, "cluster.secret"), hex.AppendEncode(nil, secret[:])); err != nil {
		t.Fatal(err)
	}
}
