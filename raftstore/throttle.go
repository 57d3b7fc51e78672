package raftstore

import (
	"context"
	"io"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// A new or lagging node needs snapshots and history. All outbound transfers share one rate limit,
// to leave disk and network capacity for redemptions.

// CopyRate is the default transfer rate limit in bytes per second, half of 1 Gbit/s. CopyRateMin
// keeps a throttled transfer from appearing hung.
const (
	CopyRate    = 64 << 20
	CopyRateMin = 1 << 20
)

// Copying describes an outbound transfer.
type Copying struct {
	Node  string `json:"node"` // the recipient
	What  string `json:"what"`
	Sent  int64  `json:"sent"`
	Bytes int64  `json:"bytes,omitempty"` // total; 0 if unknown
}

// transferLimiter tracks and throttles a host's outbound transfers.
type transferLimiter struct {
	rate atomic.Int64

	mu   sync.Mutex // guards the fields below
	free time.Time  // when the next byte may be sent
	open []*activeTransfer
}

type activeTransfer struct {
	Copying // Sent is in sent
	sent    atomic.Int64
}

// SetCopyRate sets the transfer rate limit, including for active transfers.
func (h *Host) SetCopyRate(bytesPerSecond int64) {
	h.copies.rate.Store(max(bytesPerSecond, CopyRateMin))
}

// Copies returns the active outbound transfers.
func (h *Host) Copies() (all []Copying) {
	h.copies.mu.Lock()
	defer h.copies.mu.Unlock()
	for _, o := range h.copies.open {
		c := o.Copying
		c.Sent = o.sent.Load()
		all = append(all, c)
	}
	return all
}

// Slowly wraps w with the transfer rate limit. Copies lists the transfer until done is called.
func (h *Host) Slowly(ctx context.Context, node, subject string, w io.Writer) (slow io.Writer, done func()) {
	o, done := h.copies.begin(Copying{Node: node, What: subject})
	return &throttledWriter{ctx, &h.copies, o, w}, done
}

func (c *transferLimiter) begin(subject Copying) (o *activeTransfer, done func()) {
	o = &activeTransfer{Copying: subject}
	o.sent.Store(subject.Sent)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.open = append(c.open, o)
	return o, func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.open = slices.DeleteFunc(c.open, func(other *activeTransfer) bool { return other == o })
	}
}

// transferBurst is how far transfers may run ahead of the rate. Shorter timers cost more than they gain.
const transferBurst = 5 * time.Millisecond

// wait blocks until n more bytes may be sent.
func (c *transferLimiter) wait(ctx context.Context, o *activeTransfer, n int) error {
	now, rate := time.Now(), c.rate.Load()
	if rate == 0 {
		rate = CopyRate
	}
	c.mu.Lock()
	if c.free.Before(now) {
		c.free = now
	}
	ahead := c.free.Sub(now)
	c.free = c.free.Add(time.Duration(n) * time.Second / time.Duration(rate))
	c.mu.Unlock()
	o.sent.Add(int64(n))
	if ahead < transferBurst {
		return ctx.Err()
	}
	t := time.NewTimer(ahead)
	defer t.Stop()
	select {
	case <-t.C:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

type throttledWriter struct {
	ctx context.Context
	c   *transferLimiter
	o   *activeTransfer
	w   io.Writer
}

// Write throttles per chunk, so a large write does not cause one long silence.
func (s *throttledWriter) Write(b []byte) (n int, err error) {
	for part := range slices.Chunk(b, filePartBytes) {
		if err := s.c.wait(s.ctx, s.o, len(part)); err != nil {
			return n, err
		}
		m, err := s.w.Write(part)
		if n += m; err != nil {
			return n, err
		}
	}
	return n, nil
}

type throttledReader struct {
	ctx context.Context
	c   *transferLimiter
	o   *activeTransfer
	r   io.Reader
}

func (s *throttledReader) Read(b []byte) (int, error) {
	n, err := s.r.Read(b[:min(len(b), filePartBytes)])
	if n > 0 {
		if late := s.c.wait(s.ctx, s.o, n); late != nil {
			return 0, late
		}
	}
	return n, err
}
