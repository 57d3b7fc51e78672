package backups

import (
	"encoding/json"
	"io"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// testChain writes the objects of one chain. Its dates are so late that every file predates them.
type testChain struct {
	t     *testing.T
	store blobstore.Store
}

var chainStart = time.Date(2200, 1, 1, 0, 0, 0, 0, time.UTC).UnixMilli()

func newTestChain(t *testing.T) testChain {
	store, err := blobstore.Open(vfs.NewMem(), "backup", blobstore.Options{})
	c := testChain{t, store}
	c.ok(err)

	return c
}

func (c testChain) ok(err error) {
	c.t.Helper()

	if err != nil {
		c.t.Fatal(err)
	}
}

// putFile stores a file whose content is its name, and returns a listing with it.
func (c testChain) putFile(name string) []Folder {
	file := File{Name: name, Object: name}
	c.ok(putBytes(c.t.Context(), c.store, file.objectName(), []byte(name)))

	return []Folder{{Name: archiveFolder + "shard-0", Files: []File{file}}}
}

func (c testChain) putBase(number, next uint64, folders []Folder, views ...Folder) {
	name := baseFolderName(chainName(1, "a"), number, chainStart) + baseName

	c.ok(putCompressed(c.t.Context(), c.store, name, func(w io.Writer) error {
		return json.NewEncoder(w).Encode(&baseManifest{Format: format, At: chainStart, Next: next, Folders: folders, Views: views})
	}))
}

func (c testChain) putSegment(number uint64, writer string, folders []Folder) {
	z, err := newEncoder(nil)
	c.ok(err)

	data, err := (&segment{Format: format, Folders: folders}).encode(z)
	c.ok(err)
	c.ok(putBytes(c.t.Context(), c.store, segmentName(chainName(1, "a"), number, chainStart, writer), data))
}

func TestPruneKeepsFilesThatOnlyTheLogLists(t *testing.T) {
	t.Parallel()

	c := newTestChain(t)
	c.putSegment(1, "a", c.putFile("expired"))
	c.putBase(2, 4, c.putFile("base"), c.putFile("views")...)
	c.putSegment(2, "a", nil)
	c.putSegment(3, "a", c.putFile("during-base"))
	c.putSegment(4, "a", nil)
	c.putSegment(5, "b", c.putFile("returning-leader"))

	k := &Keeper{cfg: Config{Store: c.store, Keep: time.Hour}, until: chainStart + time.Hour.Milliseconds()}
	c.ok(k.prune(t.Context()))

	files, err := c.store.List(t.Context(), filesFolder)
	c.ok(err)

	var got []string
	for _, f := range files {
		got = append(got, strings.TrimSuffix(path.Base(f.Name), suffix))
	}

	if want := []string{"base", "during-base", "returning-leader", "views"}; !slices.Equal(got, want) {
		t.Errorf("files = %v, want %v", got, want)
	}
}

func TestPointSizeIncludesItsFiles(t *testing.T) {
	t.Parallel()

	c := newTestChain(t)
	sized, unsized := c.putFile("sized"), c.putFile("of-v1.3")
	sized[0].Files[0].Bytes = 5000

	c.putFile("unlisted")
	c.putBase(1, 1, append(sized, unsized...))
	c.putSegment(1, "a", nil)

	point, err := Find(t.Context(), c.store, Latest, "")
	c.ok(err)

	if want := int64(5000 + len("of-v1.3")); point.Bytes != want {
		t.Errorf("bytes = %d, want %d", point.Bytes, want)
	}
}
