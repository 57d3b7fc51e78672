package bench

import (
	"context"
	"net"
	"sync"
	"time"
)

// drivePortable uses a goroutine per connection, at several times the cost of the epoll driver.
func drivePortable(ctx context.Context, j *Job, addr *net.TCPAddr) (*Tally, error) {
	return driveCallers(ctx, j, func() (caller, error) {
		c := &netCaller{addr: addr.String(), timeout: j.Load.Timeout, protocol: j.Protocol()}
		return c, c.dial()
	})
}

// caller sends one request at a time.
type caller interface {
	// call returns the verdict; v was reset.
	call(ctx context.Context, op *Op, v *Verdict)
	close()
}

type sharedLane struct {
	mu sync.Mutex
	*lane
	wake chan struct{} // an arrival is due
	busy int
}

// callerLanes balances histogram cache footprint against lock contention.
const callerLanes = 4

// driveCallers runs a goroutine for each connection of the load.
func driveCallers(ctx context.Context, j *Job, open func() (caller, error)) (*Tally, error) {
	callers := make([]caller, j.Load.Connections)
	for i := range callers {
		c, err := open()
		if err != nil {
			for _, opened := range callers[:i] {
				opened.close()
			}
			return nil, err
		}
		callers[i] = c
	}
	lanes := j.lanes(min(callerLanes, j.Load.Connections))
	next := 0
	own := make([][]caller, len(lanes))
	for i, a := range lanes {
		own[i] = callers[next : next+a.load.Connections]
		next += a.load.Connections
	}
	return runLanes(lanes, func(i int, start time.Time) {
		s := &sharedLane{lane: lanes[i], wake: make(chan struct{}, len(own[i]))}
		s.run(ctx, start, own[i])
	}), nil
}

// run serves a lane with its callers until its end.
func (s *sharedLane) run(ctx context.Context, start time.Time, callers []caller) {
	ctx, cancel := context.WithDeadline(ctx, start.Add(s.load.WarmUp+s.load.Duration+s.load.Grace))
	defer cancel()
	stopped := make(chan struct{})
	go s.pace(ctx, start, stopped)
	var all sync.WaitGroup
	for _, c := range callers {
		all.Go(func() { s.serve(ctx, start, c) })
	}
	all.Wait()
	cancel()
	<-stopped
	s.close(int64(time.Since(start)))
}

// pace enqueues due arrivals and publishes counters.
func (s *sharedLane) pace(ctx context.Context, start time.Time, stopped chan struct{}) {
	defer close(stopped)
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			close(s.wake)
			return
		case <-timer.C:
		}
		s.mu.Lock()
		now := int64(time.Since(start))
		wait := int64(sweepEvery)
		if s.pacer != nil {
			s.arrive(now)
			if !s.pacer.finished() {
				wait = min(wait, max(0, s.pacer.next()-now))
			}
		}
		for range min(s.waiting.count, cap(s.wake)) {
			select {
			case s.wake <- struct{}{}:
			default:
			}
		}
		s.publish(now, s.busy)
		finished := s.done(now)
		s.mu.Unlock()
		if finished {
			close(s.wake)
			return
		}
		timer.Reset(time.Duration(wait))
	}
}

func (s *sharedLane) serve(ctx context.Context, start time.Time, c caller) {
	defer c.close()
	var op Op
	var v Verdict
	for ctx.Err() == nil {
		s.mu.Lock()
		now := int64(time.Since(start))
		due, ok := s.begin(&op, now)
		finished := s.done(now)
		if ok {
			s.busy++
		}
		s.mu.Unlock()
		switch {
		case !ok && finished:
			return
		case !ok:
			if _, more := <-s.wake; !more && s.pacer == nil {
				return
			}
			continue
		}
		for more := true; more; due = int64(time.Since(start)) {
			v.reset()
			c.call(ctx, &op, &v)
			s.mu.Lock()
			s.verdict, v = v, s.verdict
			more = s.settle(&op, due, int64(time.Since(start)))
			s.verdict, v = v, s.verdict
			s.mu.Unlock()
		}
		s.mu.Lock()
		s.busy--
		s.mu.Unlock()
		if v.Class == Shed && s.load.RetryAfter > 0 {
			select {
			case <-time.After(s.load.RetryAfter):
			case <-ctx.Done():
			}
		}
	}
}

type netCaller struct {
	addr     string
	timeout  time.Duration
	protocol Protocol
	conn     net.Conn
	out, in  []byte
}

func (c *netCaller) dial() (err error) {
	c.conn, err = net.DialTimeout("tcp", c.addr, connectTimeout)
	return err
}

func (c *netCaller) close() {
	if c.conn != nil {
		_ = c.conn.Close() // the outcome is already recorded
		c.conn = nil
	}
}

func (c *netCaller) call(_ context.Context, op *Op, v *Verdict) {
	if c.conn == nil {
		if err := c.dial(); err != nil {
			v.Class, v.Name = Failed, []byte("connect")
			return
		}
	}
	var r Reply
	if reason := c.exchange(op, &r); reason != "" {
		c.close()
		v.markUnknown(op.Kind, reason)
		return
	}
	c.protocol.Judge(op, &r, v)
	if r.Close {
		c.close()
	}
}

// exchange performs a round trip and returns the failure reason, if any.
func (c *netCaller) exchange(op *Op, r *Reply) string {
	if err := c.conn.SetDeadline(time.Now().Add(c.timeout)); err != nil {
		return "deadline"
	}
	c.out = c.protocol.AppendRequest(c.out[:0], op)
	if _, err := c.conn.Write(c.out); err != nil {
		return "write"
	}
	c.in = c.in[:0]
	for {
		if cap(c.in)-len(c.in) < readBytesMin {
			c.in = append(c.in, make([]byte, max(len(c.in), 8*readBytesMin))...)[:len(c.in)]
		}
		n, err := c.conn.Read(c.in[len(c.in):cap(c.in)])
		if c.in = c.in[:len(c.in)+n]; n > 0 {
			used, bad := c.protocol.ParseReply(c.in, r)
			switch {
			case bad != nil || used > 0 && used < len(c.in):
				return string(reasonUnreadable)
			case used > 0:
				return ""
			}
		}
		if ne, ok := err.(net.Error); ok && ne.Timeout() {
			return "timeout"
		}
		if err != nil {
			return "closed"
		}
	}
}

const readBytesMin = 1 << 10
