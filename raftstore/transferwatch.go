package raftstore

import (
	"errors"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// transferWatch detects a stuck leadership transfer, so that the watchdog can exit. After a
// transfer to an unresponsive node, raft can reject all entries forever yet keep winning elections
// (raft #696).
type transferWatch struct {
	now         func() time.Time
	first, last atomic.Int64 // span of consecutive rejections, Unix ns; first is 0 if none
}

// transferPause is the gap that separates two transfers' rejections. It is far above
// termStartRetry.
const transferPause = time.Second

// note records a proposal's result.
func (w *transferWatch) note(err error) {
	if err == nil && w.first.Load() == 0 {
		return
	}
	if !errors.Is(err, raft.ErrLeadershipTransferInProgress) {
		w.first.Store(0)
		return
	}
	now := w.now().UnixNano()
	if w.first.Load() == 0 || now-w.last.Load() > int64(transferPause) {
		w.first.Store(now)
	}
	w.last.Store(now)
}

// stuck returns how long all entries have been rejected.
func (w *transferWatch) stuck() time.Duration {
	first := w.first.Load()
	if first == 0 {
		return 0
	}
	return time.Duration(w.last.Load() - first)
}
