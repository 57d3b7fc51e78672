package backups

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"strings"
	"sync"

	"github.com/scrip-engine/scrip/internal/storage/blobstore"
)

// selectArchives replaces the point's archive listings with the segments that its snapshots need.
func (p *Point) selectArchives(ctx context.Context) error {
	for _, g := range p.Groups {
		needed, err := neededArchive(ctx, p.store, p.base.folder, &g, p.baseFolders)
		if err != nil {
			return brokenOr(p.base.folder+g.File+suffix, err)
		}

		for _, file := range needed.Files {
			if broken := p.broken[file.objectName()]; broken != nil {
				return broken // without copying the archive again for every older base
			}
		}

		p.list([]Folder{needed})
	}

	return nil
}

// brokenWith returns the objects known to be broken, including another one.
func (p *Point) brokenWith(broken *BrokenError) map[string]*BrokenError {
	all := map[string]*BrokenError{broken.Name: broken}
	maps.Copy(all, p.broken)

	return all
}

// brokenOr returns a BrokenError if err means that an object is missing or corrupt, and otherwise err.
func brokenOr(name string, err error) error {
	if isBroken(err) {
		return &BrokenError{Name: name, Err: fmt.Errorf("%s: %w", name, err)}
	}

	return err
}

// parallelFiles is the number of auxiliary files that a restore downloads at a time.
const parallelFiles = 4

// Files visits the auxiliary files found by Restore: the input of jobs, and the archive segments that
// the snapshots need. A damaged segment is a BrokenError, after which you can try Without. The second
// argument is ignored, since segments are selected by sequence and not by age.
func (p *Point) Files(ctx context.Context, _ int64, visit func(folder, name string, r io.Reader) error) error {
	return p.visitFiles(ctx, 1, p.wholeFiles(visit))
}

// FilesInParallel is like Files, but calls visit concurrently. It returns the first error once all calls
// have ended.
func (p *Point) FilesInParallel(ctx context.Context, visit func(folder, name string, r io.Reader) error) error {
	return p.visitFiles(ctx, parallelFiles, p.wholeFiles(visit))
}

// FilesOrIndexes is like FilesInParallel, but passes only the index of an archive segment to indexVisit,
// as for history.Directory.AddIndex. It still visits the whole of a group's newest segment, and of those
// whose index cannot be read separately. If the newest is not compressed, it visits all, since the
// releases that write such segments cannot read index files.
func (p *Point) FilesOrIndexes(ctx context.Context, visit, indexVisit func(folder, name string, r io.Reader) error) error {
	return p.visitFiles(ctx, parallelFiles, func(ctx context.Context, folder string, file File) error {
		if !p.mayStayRemote(folder, file) {
			return p.restoreFile(ctx, folder, file, visit)
		}

		err := visitIndex(ctx, p.store, file.objectName(), func(r io.Reader) error { return indexVisit(folder, file.Name, r) })
		if errors.Is(err, errNoIndexFrame) {
			return p.restoreFile(ctx, folder, file, visit)
		}

		return brokenOr(file.objectName(), err)
	})
}

func (p *Point) mayStayRemote(folder string, file File) bool {
	files := p.folders[folder]
	newest := files[len(files)-1]

	return isArchive(folder) && file.Name != newest.Name && strings.HasPrefix(newest.Object, folder+compressedFolder)
}

// OmittableBytes returns the size of the segments of which FilesOrIndexes may visit only the index. It is
// an estimate until Restore has selected them.
func (p *Point) OmittableBytes() (total int64) {
	for folder, files := range p.folders {
		for _, file := range files {
			if p.mayStayRemote(folder, file) {
				total += file.Bytes
			}
		}
	}

	return total
}

// fileRestorer restores one auxiliary file.
type fileRestorer func(ctx context.Context, folder string, file File) error

func (p *Point) wholeFiles(visit func(folder, name string, r io.Reader) error) fileRestorer {
	return func(ctx context.Context, folder string, file File) error {
		return p.restoreFile(ctx, folder, file, visit)
	}
}

func (p *Point) visitFiles(ctx context.Context, atOnce int, restore fileRestorer) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)

	var downloads sync.WaitGroup
	slots := make(chan struct{}, atOnce)

	for _, folder := range p.order {
		for _, file := range p.folders[folder] {
			slots <- struct{}{}
			if ctx.Err() != nil {
				downloads.Wait()

				return context.Cause(ctx)
			}

			downloads.Go(func() {
				defer func() { <-slots }()

				if err := restore(ctx, folder, file); err != nil {
					fail(err)
				}
			})
		}
	}

	downloads.Wait()

	return context.Cause(ctx)
}

// restoreFile visits one file, and reports a damaged archive segment as a BrokenError.
func (p *Point) restoreFile(ctx context.Context, folder string, file File, visit func(folder, name string, r io.Reader) error) error {
	err := p.visitFile(ctx, file.objectName(), func(r io.Reader) error { return visit(folder, file.Name, r) })
	if err == nil {
		return nil
	}

	if isArchive(folder) {
		return brokenOr(file.objectName(), err)
	}

	return fmt.Errorf("%s/%s: %w", folder, file.Name, err)
}

// visitFile passes an object's content to visit. An archive segment is verified on the way.
func (p *Point) visitFile(ctx context.Context, object string, visit func(io.Reader) error) (err error) {
	f, err := getCompressed(ctx, p.store, object)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()

	if !isArchiveObject(object) {
		return visit(f)
	}

	r, w := io.Pipe()
	done := make(chan struct{})
	go func() {
		defer close(done)
		w.CloseWithError(readArchiveObject(object, io.TeeReader(f, w), nil))
	}()

	err = errors.Join(visit(r), r.Close())
	<-done

	return err
}

// sizeOfFiles returns the space that the listed files take once restored. If a listing has no sizes,
// those of the compressed objects serve as a lower bound.
func sizeOfFiles(ctx context.Context, store blobstore.Store, folders []Folder) (total int64, err error) {
	unsized := map[string]bool{}

	for _, folder := range folders {
		for _, file := range folder.Files {
			total += file.Bytes
			if file.Bytes == 0 {
				unsized[file.objectName()] = true
			}
		}
	}

	if len(unsized) == 0 {
		return total, nil
	}

	err = store.Each(ctx, filesFolder, func(o blobstore.Object) error {
		if unsized[o.Name] {
			total += o.Bytes
		}

		return nil
	})

	return total, err
}
