package bench

import (
	"context"
	"errors"
	"fmt"
	"net"
	"runtime"
	"time"
	"unsafe"

	"golang.org/x/sys/unix"
)

func driveLoops(ctx context.Context, j *Job, addr *net.TCPAddr) (*Tally, error) {
	lanes := j.lanes(j.Load.Threads)
	loops := make([]*loop, len(lanes))
	for i, a := range lanes {
		l, err := newLoop(ctx, a, addr)
		if err != nil {
			for _, open := range loops[:i] {
				open.closeAll()
			}
			return nil, err
		}
		loops[i] = l
	}
	return runLanes(lanes, func(i int, start time.Time) { loops[i].run(ctx, start) }), nil
}

// loop drives a lane's non-blocking sockets with epoll, one request in flight on each. A goroutine
// per connection would use as much CPU as the server (B7).
type loop struct {
	*lane
	addr  unix.Sockaddr
	poll  int
	conns []conn
	free  []int32 // idle connections, LIFO
	start time.Time
	down  int // connections that are not open
	busy  int // requests in flight
	swept int64
	event []unix.EpollEvent
}

const eventsMax = 256

// newLoop opens all connections; they are ready when it returns.
func newLoop(ctx context.Context, a *lane, addr *net.TCPAddr) (_ *loop, err error) {
	l := &loop{lane: a, addr: sockaddr(addr), conns: make([]conn, a.load.Connections), event: make([]unix.EpollEvent, eventsMax)}
	if l.poll, err = unix.EpollCreate1(unix.EPOLL_CLOEXEC); err != nil {
		return nil, fmt.Errorf("epoll: %w", err)
	}
	l.start = time.Now()
	for i := range l.conns {
		l.conns[i] = conn{fd: -1, slot: int32(i), in: make([]byte, 0, readBytes)}
		l.down++
		l.connect(&l.conns[i], 0)
	}
	for l.down > 0 {
		if now := l.now(); now > int64(connectTimeout) || ctx.Err() != nil {
			l.closeAll()
			return nil, errors.Join(fmt.Errorf("%d of %d connections to %s could not be made", l.down, len(l.conns), addr), ctx.Err())
		}
		l.pollOnce(sweepEvery)
		l.sweep(l.now())
	}
	return l, nil
}

func sockaddr(a *net.TCPAddr) unix.Sockaddr {
	if ip := a.IP.To4(); ip != nil {
		return &unix.SockaddrInet4{Port: a.Port, Addr: [4]byte(ip)}
	}
	return &unix.SockaddrInet6{Port: a.Port, Addr: [16]byte(a.IP.To16())}
}

// now is the time since the start.
func (l *loop) now() int64 { return int64(time.Since(l.start)) }

// run drives the load until it ends or ctx is done.
func (l *loop) run(ctx context.Context, start time.Time) {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	if err := unix.Prctl(unix.PR_SET_TIMERSLACK, 1, 0, 0, 0); err != nil {
		l.countError("timer slack: " + err.Error()) // sleeps last up to 50 µs longer
	}
	defer func() { _ = unix.Prctl(unix.PR_SET_TIMERSLACK, 0, 0, 0, 0) }() // 0: the thread's default again
	l.start, l.swept = start, 0
	for {
		now := l.now()
		l.feed(now)
		if l.busy == 0 && l.done(now) || l.graceExpired(now) {
			break
		}
		if now-l.swept >= int64(sweepEvery) {
			l.sweep(now)
			if ctx.Err() != nil {
				break
			}
		}
		l.pollOnce(l.pollTimeout(now))
	}
	l.failInFlight()
	l.closeAll()
}

// feed sends due requests on free connections.
func (l *loop) feed(now int64) {
	if l.pacer != nil {
		l.arrive(now)
	}
	for len(l.free) > 0 {
		c := &l.conns[l.free[len(l.free)-1]]
		due, ok := l.begin(&c.op, now)
		if !ok {
			return
		}
		l.free = l.free[:len(l.free)-1]
		l.send(c, due)
	}
}

func (l *loop) pollTimeout(now int64) time.Duration {
	wait := int64(sweepEvery)
	if l.pacer != nil && !l.pacer.finished() {
		wait = min(wait, max(0, l.pacer.next()-now))
	}
	return time.Duration(wait)
}

func (l *loop) pollOnce(wait time.Duration) {
	n, errno := epollWait(l.poll, l.event, wait)
	if errno != 0 && errno != unix.EINTR {
		panic("epoll of our own descriptor failed: " + errno.Error())
	}
	for i := range n {
		l.ready(&l.conns[l.event[i].Fd], l.event[i].Events)
	}
}

// epollWait uses a nanosecond timeout where available (Linux 5.11), since millisecond rounding
// would dominate open-loop latency.
//
// It bypasses the scheduler, whose handoff and sysmon wakeups double the CPU cost at 1,000
// requests/s. Preemption signals still interrupt it with EINTR.
func epollWait(poll int, events []unix.EpollEvent, wait time.Duration) (int, unix.Errno) {
	ts := unix.NsecToTimespec(int64(wait))
	n, _, errno := unix.RawSyscall6(unix.SYS_EPOLL_PWAIT2, uintptr(poll), uintptr(unsafe.Pointer(&events[0])),
		uintptr(len(events)), uintptr(unsafe.Pointer(&ts)), 0, 0)
	if errno == unix.ENOSYS {
		n, _, errno = unix.RawSyscall6(unix.SYS_EPOLL_PWAIT, uintptr(poll), uintptr(unsafe.Pointer(&events[0])),
			uintptr(len(events)), uintptr((wait+time.Millisecond-1)/time.Millisecond), 0, 0)
	}
	if errno != 0 {
		return 0, errno
	}
	return int(n), 0
}

// sweep times out requests, reconnects and publishes counters.
func (l *loop) sweep(now int64) {
	l.swept = now
	for i := range l.conns {
		c := &l.conns[i]
		switch {
		case c.state == awaitingResponse && now-c.sent > int64(l.load.Timeout):
			l.fail(c, "timeout")
		case c.state == backingOff && now-c.since >= int64(l.load.RetryAfter):
			c.state, c.since = idle, now
			l.free = append(l.free, c.slot)
		case c.state == shutDown && now-c.since >= int64(reconnectAfter),
			c.state == connecting && now-c.since >= int64(l.load.Timeout):
			l.disconnect(c, now)
			l.connect(c, now)
		}
	}
	l.publish(now, l.busy)
}

func (l *loop) failInFlight() {
	for i := range l.conns {
		if c := &l.conns[i]; c.state == awaitingResponse {
			l.fail(c, "unfinished")
		}
	}
	l.close(l.now())
}

func (l *loop) closeAll() {
	for i := range l.conns {
		l.disconnect(&l.conns[i], 0)
	}
	_ = unix.Close(l.poll) // nothing was written to it
}
