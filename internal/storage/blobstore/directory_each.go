package blobstore

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"slices"
	"strings"

	"github.com/scrip-engine/scrip/internal/storage/durable"
)

const (
	// heldNamesMax limits buffered names to about 2 MB. Larger directories are rescanned, which is
	// cheap compared with processing their objects.
	heldNamesMax = 1 << 15
	readNamesMax = 1 << 10
)

// Each implements Store.
func (d *directory) Each(ctx context.Context, prefix string, visit func(Object) error) error {
	return d.eachIn(ctx, strings.TrimSuffix(prefix, "/"), visit)
}

func (d *directory) eachIn(ctx context.Context, dir string, visit func(Object) error) error {
	for after := ""; ; {
		names, more, err := d.namesAfter(dir, after, heldNamesMax)
		if err != nil {
			return err
		}
		for _, name := range names {
			if err := ctx.Err(); err != nil {
				return err
			}
			after = name
			if dir != "" {
				name = dir + "/" + name
			}
			info, err := d.fs.Stat(d.path(name))
			switch {
			case errors.Is(err, fs.ErrNotExist):
				err = nil // removed concurrently
			case err != nil:
				return err
			case info.IsDir():
				err = d.eachIn(ctx, name, visit)
			default:
				err = visit(Object{Name: name, Bytes: info.Size(), At: info.ModTime()})
			}
			if err != nil {
				return err
			}
		}
		if !more {
			return nil
		}
	}
}

// namesAfter returns the next sorted page of names and whether more remain.
func (d *directory) namesAfter(dir, after string, limit int) (names []string, more bool, err error) {
	path := d.root
	if dir != "" {
		path = d.path(dir)
	}
	err = d.eachName(path, func(some []string) {
		for _, name := range some {
			if name > after && !strings.HasSuffix(name, durable.TempSuffix) {
				names = append(names, name)
			}
		}
		if len(names) > 2*limit {
			slices.Sort(names)
			names, more = slices.Delete(names, limit, len(names)), true
		}
	})
	slices.Sort(names)
	if len(names) > limit {
		names, more = slices.Delete(names, limit, len(names)), true
	}
	return names, more, err
}

// eachName visits a directory's names, in batches if supported.
func (d *directory) eachName(path string, visit func([]string)) (err error) {
	f, err := d.fs.OpenDir(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	some, ok := f.(interface{ Readdirnames(n int) ([]string, error) })
	if !ok {
		names, err := d.fs.List(path)
		visit(names)
		return err
	}
	for {
		names, err := some.Readdirnames(readNamesMax)
		visit(names)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}
