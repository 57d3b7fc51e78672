package blobstore

import (
	"context"
	"errors"
	"io"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
)

// hardMount blocks its file operations from the one with a number on, until it resumes.
type hardMount struct {
	left    atomic.Int64 // operations before the outage
	blocked atomic.Int64
	resumed chan struct{}
}

func (m *hardMount) String() string { return "hard mount" }

func (m *hardMount) MaybeError(errorfs.Op) error {
	if m.left.Add(-1) < 0 {
		m.blocked.Add(1)
		<-m.resumed
	}

	return nil
}

// newHungVault returns a vault with the object a/digits, whose mount hangs after some operations.
func newHungVault(t *testing.T, operations int64) (Vault, *hardMount) {
	mount := &hardMount{resumed: make(chan struct{})}
	mount.left.Store(1 << 30)

	files := vfs.NewMem()

	v, err := OpenVault(errorfs.Wrap(files, mount), "mnt", Options{}, oneWriter)
	if err := errors.Join(err, files.MkdirAll("mnt", 0o700)); err != nil {
		t.Fatal(err)
	}

	if err := v.Create(t.Context(), "a/digits", sectionOf("0123456789")); err != nil {
		t.Fatal(err)
	}

	mount.left.Store(operations)

	return v, mount
}

func readWhole(ctx context.Context, v Vault, name string) (string, error) {
	r, err := v.Get(ctx, name)
	if err != nil {
		return "", err
	}

	content, err := io.ReadAll(r)

	return string(content), errors.Join(err, r.Close())
}

func vaultCalls() map[string]func(context.Context, Vault) error {
	return map[string]func(context.Context, Vault) error{
		"ReadAt": func(ctx context.Context, v Vault) error { return v.ReadAt(ctx, "a/digits", make([]byte, 3), 0) },
		"Create": func(ctx context.Context, v Vault) error { return v.Create(ctx, "b/new", sectionOf("new")) },
		"List": func(ctx context.Context, v Vault) error {
			_, err := v.List(ctx, "a/")

			return err
		},
		"Get": func(ctx context.Context, v Vault) error {
			_, err := readWhole(ctx, v, "a/digits")

			return err
		},
	}
}

// A call that stays blocked fails the test as a deadlock.
func TestCallsReturnAtEveryHungOperation(t *testing.T) {
	t.Parallel()

	for name, call := range vaultCalls() {
		for limit, timeout := range map[string]time.Duration{"deadline": time.Second, "stall": 24 * time.Hour} {
			t.Run(name+"/"+limit, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					for operations := int64(0); hangsAt(t, operations, timeout, call); {
						operations++
					}
				})
			})
		}
	}
}

// hangsAt checks a call whose mount hangs after some operations, and reports whether it needs more.
func hangsAt(t *testing.T, operations int64, timeout time.Duration, call func(context.Context, Vault) error) bool {
	v, mount := newHungVault(t, operations)

	ctx, cancel := context.WithTimeout(t.Context(), timeout)
	defer cancel()

	began := time.Now()
	err := call(ctx, v)
	hasHung := mount.blocked.Load() > 0

	hasTimedOut := Cause(err) == "timeout" && time.Since(began) == min(timeout, fileStallAfter)

	if hasHung != hasTimedOut || !hasHung && err != nil {
		t.Errorf("outage after %d operations: error = %v after %s", operations, err, time.Since(began))
	}

	close(mount.resumed)
	synctest.Wait()

	if err := v.Create(t.Context(), "b/later", sectionOf("later")); err != nil {
		t.Errorf("upload after the outage: %v", err)
	}

	if got, err := readWhole(t.Context(), v, "b/later"); got != "later" || err != nil {
		t.Errorf("object after the outage = %q, %v; want later", got, err)
	}

	return hasHung
}

func TestHungMountHoldsFewThreads(t *testing.T) {
	t.Parallel()

	synctest.Test(t, func(t *testing.T) {
		v, mount := newHungVault(t, 0)
		buffer := []byte("xxx")
		began := time.Now()

		for range 2 * detachedCallsMax {
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			if err := v.ReadAt(ctx, "a/digits", buffer, 0); !errors.Is(err, errHung) || !strings.Contains(err.Error(), "a/digits") {
				t.Errorf("error = %v, want %v for the object", err, errHung)
			}

			cancel()
			synctest.Wait()
		}

		if got, waited := mount.blocked.Load(), time.Since(began); got != detachedCallsMax || waited != detachedCallsMax*time.Second {
			t.Errorf("%d operations are blocked after %s, want %d and no wait for the other calls", got, waited, detachedCallsMax)
		}

		close(mount.resumed)
		synctest.Wait()

		if string(buffer) != "xxx" {
			t.Errorf("an abandoned read wrote %q to its caller's buffer", buffer)
		}

		if err := v.ReadAt(t.Context(), "a/digits", buffer, 0); err != nil || string(buffer) != "012" {
			t.Errorf("read after the outage = %q, %v; want 012", buffer, err)
		}
	})
}
