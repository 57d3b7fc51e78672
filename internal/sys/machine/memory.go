package machine

import (
	"errors"
	"fmt"
	"log/slog"
	"runtime/metrics"

	"github.com/KimMachineGun/automemlimit/memlimit"
	"github.com/prometheus/procfs"
)

// Memory is a memory limit and its source. Bytes is 0 if unknown.
type Memory struct {
	Bytes  int64
	Source string
}

func (m Memory) String() string {
	if m.Bytes == 0 {
		return "unknown"
	}
	return fmt.Sprintf("%d MiB of the %s", m.Bytes>>20, m.Source)
}

// ReadMemory returns the lowest of the machine, container and process limits.
func ReadMemory(log *slog.Logger) Memory {
	var lowest Memory
	for _, source := range []struct {
		of   string
		read func() (int64, error)
	}{{"machine", physicalMemory}, {"container", cgroupLimit}, {"process", ofProcess}} {
		bytes, err := source.read()
		if err != nil {
			log.Debug("cannot read the memory limit", "of", source.of, "error", err)
			continue
		}
		if bytes > 0 && (lowest.Bytes == 0 || bytes < lowest.Bytes) {
			lowest = Memory{Bytes: bytes, Source: source.of}
		}
	}
	return lowest
}

func physicalMemory() (int64, error) {
	fs, err := procfs.NewDefaultFS()
	if err != nil {
		return 0, err
	}
	info, err := fs.Meminfo()
	if err != nil || info.MemTotal == nil {
		return 0, err
	}
	return int64(*info.MemTotal) << 10, nil
}

func cgroupLimit() (int64, error) {
	bytes, err := memlimit.FromCgroup()
	switch {
	case errors.Is(err, memlimit.ErrNoLimit), errors.Is(err, memlimit.ErrNoCgroup), errors.Is(err, memlimit.ErrCgroupsNotSupported):
		return 0, nil
	case err != nil:
		return 0, err
	}
	return int64(min(bytes, 1<<62)), nil
}

// OffHeapBytes estimates the resident memory that the Go runtime does not manage, which is mostly the
// used part of the budget. It returns false if the system does not report resident memory.
func OffHeapBytes() (int64, bool) {
	self, err := procfs.Self()
	if err != nil {
		return 0, false
	}

	status, err := self.NewStatus()
	if err != nil || status.RssAnon == 0 {
		return 0, false
	}

	managed := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(managed)

	return max(0, int64(status.RssAnon)-int64(managed[0].Value.Uint64()-managed[1].Value.Uint64())), true
}
