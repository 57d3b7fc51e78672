package jobs

import (
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"

	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/dev/suite"
	"github.com/scrip-engine/scrip/internal/storage/diskspace"
	"github.com/scrip-engine/scrip/wire"
)

// takesSpace reports the operations that a full disk refuses.
func takesSpace(op errorfs.Op) bool {
	switch op.Kind {
	case errorfs.OpCreate, errorfs.OpFileWrite, errorfs.OpFileSync, errorfs.OpFileSyncData:
		return true
	}
	return false
}

// Without it: an import that waits for space is told as failed, for good, or loses a row on the way.
func TestJobSurvivesFullDisk(t *testing.T) {
	seed := suite.Seed(t)
	for point := 0; point < 60; point += suite.Size(3, 1) {
		rng := rand.New(rand.NewPCG(seed, uint64(point)))
		c := newCity(t, 1+rng.IntN(3))
		e := randomFile(rng)
		begins, until := int64(point), int64(point+1+rng.IntN(20))
		var armed atomic.Bool
		var writes, refused atomic.Int64
		r := c.runner(errorfs.Wrap(vfs.NewMem(), errorfs.InjectorFunc(func(op errorfs.Op) error {
			if !armed.Load() || !takesSpace(op) {
				return nil
			}
			if n := writes.Add(1) - 1; n < begins || n >= until {
				return nil
			}
			refused.Add(1)
			return syscall.ENOSPC
		})), smallChunks)
		c.importJob(r, FormatCSV, csvOf("OLD,"))
		r.Wake()
		c.finish()
		job := c.importJob(r, FormatCSV, csvOf(e.rows...))
		c.spec = fickle
		armed.Store(true)
		r.Wake()
		if f := c.finish(); !e.check(t, c, r, job, f) || point == 0 && refused.Load() == 0 {
			t.Fatalf("point %d, %d refused: %+v", point, refused.Load(), f)
		}
		r.Close()
		c.close()
	}
}

// Without it: nobody can end a job that waits for space, and its upload is what fills the disk; or a job that was
// cancelled takes the whole reserve, piece by piece, while another program takes each of them from it.
func TestAJobIsCancelledOnAFullDisk(t *testing.T) {
	const piece = 4 << 20
	for _, taken := range []bool{false, true} {
		c := newCity(t, 1)
		mem := newDisk(t)
		reserve := mem.PathJoin("data", "reserve")
		f, err := mem.Create(reserve, vfs.WriteCategoryUnspecified)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := f.Write(make([]byte, 4*piece)); err != nil {
			t.Fatal(err)
		}
		if err := f.Close(); err != nil {
			t.Fatal(err)
		}
		held := func() int64 {
			info, err := mem.Stat(reserve)
			if err != nil {
				return 0 // it is made anew
			}
			return info.Size()
		}
		var full atomic.Bool
		var refused atomic.Int64
		small := &noSpace{FS: errorfs.Wrap(mem, errorfs.InjectorFunc(func(op errorfs.Op) error {
			if full.Load() && takesSpace(op) && op.Path != reserve && (taken || held() == 4*piece) {
				refused.Add(1)
				return syscall.ENOSPC
			}
			return nil
		})), full: &full}
		r := c.runner(small, func(r *Runner) { r.cfg.Disk = diskspace.New(small, "data", 32<<20, reserve) })
		job := c.importJob(r, FormatCSV, csvOf(strings.Repeat("A,\n", 50)+"B,"))
		full.Store(true)
		r.Wake()
		id := c.Job(job).ID
		until := func(is func() bool) {
			t.Helper()
			for !is() {
				if err := pause(t.Context(), r.backoffMin); err != nil {
					t.Fatal(err)
				}
			}
		}
		until(func() bool { return r.Waits(id) != "" })
		if reason := r.Waits(id); !strings.HasPrefix(reason, wire.KeyDiskFull) {
			t.Errorf("it waits for %q", reason)
		}
		c.put(&catalog.CancelJob{Project: testProject, Job: job})
		if taken {
			from := refused.Load()
			until(func() bool { return refused.Load() > from+10 })
			full.Store(false)
		}
		if f := c.finish(); f.Status != catalog.JobFailed || f.Created != 0 {
			t.Errorf("%+v", f)
		}
		r.Close()
		if left := spooled(t, mem); left != RejectsName(job) {
			t.Errorf("the spool has %q", left)
		}
		if held() != 3*piece {
			t.Errorf("%d bytes of the reserve are left", held())
		}
	}
}

// noSpace says how much is free.
type noSpace struct {
	vfs.FS
	full *atomic.Bool
}

func (n *noSpace) GetDiskUsage(string) (vfs.DiskUsage, error) {
	if n.full.Load() {
		return vfs.DiskUsage{}, nil
	}
	return vfs.DiskUsage{AvailBytes: 1 << 30}, nil
}
