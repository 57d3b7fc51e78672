package raftstore

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/cockroachdb/pebble/v2/vfs/errorfs"
	"github.com/hashicorp/raft"
)

// yieldToCallers lets the other callers queue during a disk operation. On one processor they would otherwise
// run only if the scheduler notices the system call in time, so the number of batches would vary.
func yieldToCallers(errorfs.Op) error {
	runtime.Gosched()
	return nil
}

// BenchmarkPropose is one caller, then many, on the disk under the test's temporary
// directory. What it says depends on that disk's fsync.
func BenchmarkPropose(b *testing.B) {
	run := func(name string, callers int) {
		b.Run(name, func(b *testing.B) {
			cfg := testConfig(b, errorfs.Wrap(vfs.Default, errorfs.InjectorFunc(yieldToCallers)), nil)
			cfg.Dir = b.TempDir()
			cfg.SnapshotLogBytes = 1 << 30
			n := start(b, cfg)
			var next atomic.Uint64
			b.ReportAllocs()
			b.SetParallelism(callers)
			b.ResetTimer()
			b.RunParallel(func(pb *testing.PB) {
				for pb.Next() {
					if _, _, err := n.Propose(context.Background(), id(next.Add(1))); err != nil {
						b.Error(err)
					}
				}
			})
			b.StopTimer()
		})
	}
	run("callers=2", 1)
	run("callers=128", 64)
	run("callers=1024", 512)
}

// BenchmarkLongLog writes entries of as many bytes as 62 and 600 redemptions have, one after the other, through many of Pebble's
// tables and some snapshots. It says how long the slowest waited, and how often Pebble wrote each byte again: to a table, and
// when tables were merged. Give it -cpu 1,2 and a time of some seconds.
func BenchmarkLongLog(b *testing.B) {
	const redemptionBytes = 137
	for _, commands := range []int{62, 600} {
		b.Run(fmt.Sprint("commands=", commands), func(b *testing.B) {
			cfg := testConfig(b, vfs.Default, nil)
			cfg.Dir, cfg.SnapshotLogBytes = b.TempDir(), defaultSnapshotLogBytes
			n := start(b, cfg)
			entry := make([]byte, commands*redemptionBytes)
			var waits []time.Duration
			for b.Loop() {
				began := time.Now()
				if _, _, err := n.Propose(context.Background(), entry); err != nil {
					b.Fatal(err)
				}
				waits = append(waits, time.Since(began))
			}
			slices.Sort(waits)
			// One entry for each memtable waits so long, or longer.
			memTables := len(waits) * len(entry) / logMemTableBytes
			b.ReportMetric(waits[len(waits)-1-memTables].Seconds()*1e3, "ms/memtable")
			all, logged := n.host.db.Metrics().Total(), float64(len(waits)*len(entry))
			b.ReportMetric(float64(all.TableBytesFlushed-all.TableBytesIn)/logged, "flushed/B") // Total counts the log as flushed
			b.ReportMetric(float64(all.TableBytesCompacted)/logged, "merged/B")
		})
	}
}

// BenchmarkOneThread is what only one thread of a group can do at a time, for each command of an
// entry of 256: take it into the queue, write the entry, read it again, and hand the answer over.
// With what the machine does for a command it bounds a group, whatever the number of processors.
func BenchmarkOneThread(b *testing.B) {
	f, _ := newFSM(b, newExits())
	f.machine = idleMachine{}
	p := f.prop
	p.leading = true
	p.stamp = func(last int64) (int64, error) { return last + 1, nil }
	p.apply = func([]byte) raft.ApplyFuture { return nil }
	const entry = 256
	cmd := make([]byte, 136) // as long as that of a redemption
	before := newBatch[uint32](entryCommands)
	b.ReportAllocs()
	b.ResetTimer()
	for i := 0; i < b.N; i += entry {
		p.inFlight = before
		for range entry {
			if err := p.submit(context.Background(), cmd, idleWaiter{}); err != nil {
				b.Fatal(err)
			}
		}
		p.inFlight = nil
		p.launch(p.startLocked())
		r := <-p.results
		f.ApplyBatch([]*raft.Log{command(f.prog.applied.Load()+1, r.batch.entry)})
		p.settle(r.batch, nil)
	}
	b.StopTimer()
	p.notifiers.wait()
}

type idleMachine struct{ Machine[uint32] }

func (idleMachine) Apply(*Entry, []uint32) error { return nil }

type idleWaiter struct{}

func (idleWaiter) OnResult(_ uint32, _ Commit, err error) {
	if err != nil {
		panic(err)
	}
}

func BenchmarkReadIndex(b *testing.B) {
	n := start(b, testConfig(b, vfs.NewMem(), nil))
	b.ReportAllocs()
	for b.Loop() {
		if _, err := n.ReadIndex(context.Background()); err != nil {
			b.Fatal(err)
		}
	}
}
