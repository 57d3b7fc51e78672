package machine

import (
	"errors"
	"fmt"
	"log/slog"

	"github.com/KimMachineGun/automemlimit/memlimit"
	"github.com/prometheus/procfs"
)

// Memory is the most that this process may take, in bytes, and whose limit that is.
// Zero bytes: nobody says.
type Memory struct {
	Bytes int64
	Of    string
}

func (m Memory) String() string {
	if m.Bytes == 0 {
		return "unknown"
	}
	return fmt.Sprintf("%d MiB of the %s", m.Bytes>>20, m.Of)
}

// ReadMemory takes the lowest of what the machine has, what the container may take, and
// what the process may.
func ReadMemory(log *slog.Logger) Memory {
	var lowest Memory
	for _, source := range []struct {
		of   string
		read func() (int64, error)
	}{{"machine", installed}, {"container", ofControlGroup}, {"process", ofProcess}} {
		bytes, err := source.read()
		if err != nil {
			log.Debug("cannot read the memory limit", "of", source.of, "error", err)
			continue
		}
		if bytes > 0 && (lowest.Bytes == 0 || bytes < lowest.Bytes) {
			lowest = Memory{Bytes: bytes, Of: source.of}
		}
	}
	return lowest
}

func installed() (int64, error) {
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

func ofControlGroup() (int64, error) {
	bytes, err := memlimit.FromCgroup()
	switch {
	case errors.Is(err, memlimit.ErrNoLimit), errors.Is(err, memlimit.ErrNoCgroup), errors.Is(err, memlimit.ErrCgroupsNotSupported):
		return 0, nil
	case err != nil:
		return 0, err
	}
	return int64(min(bytes, 1<<62)), nil
}
