package backups

import (
	"errors"
	"fmt"
	"io"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// pointWithFiles returns a point whose files contain their own names.
func pointWithFiles(t *testing.T, count int) *Point {
	t.Helper()

	store, err := blobstore.Open(vfs.NewMem(), "backup", blobstore.Options{})
	if err != nil {
		t.Fatal(err)
	}

	folder := Folder{Name: "jobs"}
	for i := range count {
		file := File{Name: fmt.Sprint(i), Object: fmt.Sprint("jobs/", i)}
		folder.Files = append(folder.Files, file)

		err := putCompressed(t.Context(), store, file.objectName(), func(w io.Writer) error {
			_, err := io.WriteString(w, file.Name)

			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}

	p := &Point{store: store, folders: map[string][]File{}}
	p.list([]Folder{folder})

	return p
}

func TestFilesAreRestoredInParallel(t *testing.T) {
	t.Parallel()

	const files = 3 * parallelFiles

	for name, c := range map[string]struct {
		err        error // of the first visit to end
		wantVisits int64
	}{
		"all succeed": {nil, files},
		"one fails":   {errors.New("the disk is full"), parallelFiles},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				point := pointWithFiles(t, files)

				var visits atomic.Int64
				results := make(chan error)
				visit := func(_, name string, r io.Reader) error {
					visits.Add(1)
					if content, err := io.ReadAll(r); err != nil || string(content) != name {
						t.Errorf("file %s = %q, %v; want its name", name, content, err)
					}

					return <-results
				}

				done := make(chan error, 1)
				go func() { done <- point.FilesInParallel(t.Context(), visit) }()

				synctest.Wait()
				if got := visits.Load(); got != parallelFiles {
					t.Errorf("concurrent visits = %d, want %d", got, parallelFiles)
				}

				results <- c.err
				synctest.Wait()
				if len(done) > 0 {
					t.Error("Files returned while visits were running")
				}

				close(results)
				if err := <-done; !errors.Is(err, c.err) {
					t.Errorf("error = %v, want %v", err, c.err)
				}
				if got := visits.Load(); got != c.wantVisits {
					t.Errorf("visits = %d, want %d", got, c.wantVisits)
				}
			})
		})
	}
}
