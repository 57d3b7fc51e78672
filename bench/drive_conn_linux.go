package bench

import (
	"unsafe"

	"golang.org/x/sys/unix"
)

type connState uint8

const (
	shutDown connState = iota
	connecting
	idle
	awaitingResponse
	backingOff // idle until Retry-After elapses
)

// conn is one connection and the request on it.
type conn struct {
	fd    int
	slot  int32
	state connState
	// blocked is set after a partial write.
	blocked bool
	due     int64 // scheduled start of the in-flight request
	sent    int64
	since   int64 // time of the last state change
	op      Op
	out     []byte // unwritten part of buf
	buf     []byte
	in      []byte // partial response
}

// readBytes fits a redemption response. The buffer grows as needed.
const readBytes = 8 << 10

// connect starts a non-blocking connect. The next sweep retries failures.
func (l *loop) connect(c *conn, now int64) {
	family := unix.AF_INET
	if _, six := l.addr.(*unix.SockaddrInet6); six {
		family = unix.AF_INET6
	}
	c.since = now
	fd, err := unix.Socket(family, unix.SOCK_STREAM|unix.SOCK_NONBLOCK|unix.SOCK_CLOEXEC, 0)
	if err != nil {
		l.countError("socket: " + err.Error())
		return
	}
	c.fd, c.state = fd, connecting
	err = unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_NODELAY, 1)
	if err == nil {
		err = unix.Connect(fd, l.addr)
	}
	if err == nil || err == unix.EINPROGRESS {
		event := unix.EpollEvent{Events: unix.EPOLLIN | unix.EPOLLOUT, Fd: c.slot}
		err = unix.EpollCtl(l.poll, unix.EPOLL_CTL_ADD, fd, &event)
	}
	if err != nil {
		l.countError("connect: " + err.Error())
		l.disconnect(c, now)
	}
}

// countError counts an error unrelated to a request.
func (l *loop) countError(reason string) { count(l.tally.Failures, []byte(reason), 1) }

func (l *loop) disconnect(c *conn, now int64) {
	if c.fd >= 0 {
		_ = unix.Close(c.fd) // does not affect the request's outcome
		c.fd = -1
	}
	switch c.state {
	case idle:
		l.down++
		l.unfree(c.slot)
	case backingOff:
		l.down++
	case awaitingResponse:
		l.down++
		l.busy--
	}
	c.state, c.since, c.blocked, c.in = shutDown, now, false, c.in[:0]
}

func (l *loop) unfree(slot int32) {
	for i, s := range l.free {
		if s == slot {
			l.free = append(l.free[:i], l.free[i+1:]...)
			return
		}
	}
}

func (l *loop) listen(c *conn, events uint32) bool {
	event := unix.EpollEvent{Events: events, Fd: c.slot}
	return unix.EpollCtl(l.poll, unix.EPOLL_CTL_MOD, c.fd, &event) == nil
}

func (l *loop) ready(c *conn, events uint32) {
	switch c.state {
	case connecting:
		l.connected(c)
	case awaitingResponse:
		if c.blocked && events&unix.EPOLLOUT != 0 {
			l.write(c)
		}
		if c.state == awaitingResponse && events&(unix.EPOLLIN|unix.EPOLLHUP|unix.EPOLLERR) != 0 {
			l.read(c)
		}
	case idle, backingOff: // the server closed it
		l.disconnect(c, l.now())
	}
}

func (l *loop) connected(c *conn) {
	now := l.now()
	code, err := unix.GetsockoptInt(c.fd, unix.SOL_SOCKET, unix.SO_ERROR)
	if err == nil && code != 0 {
		err = unix.Errno(code)
	}
	if err != nil || !l.listen(c, unix.EPOLLIN) {
		if err != nil {
			l.countError("connect: " + err.Error())
		}
		l.disconnect(c, now)
		return
	}
	l.down--
	c.state, c.since = idle, now
	l.free = append(l.free, c.slot)
}

func (l *loop) send(c *conn, due int64) {
	c.buf = l.protocol.AppendRequest(c.buf[:0], &c.op)
	c.out, c.in = c.buf, c.in[:0]
	c.state, c.due, c.sent = awaitingResponse, due, l.now()
	l.busy++
	l.tally.Requested += int64(len(c.out))
	l.write(c)
}

func (l *loop) write(c *conn) {
	n, errno := rawIO(unix.SYS_WRITE, c.fd, c.out)
	switch {
	case errno == unix.EAGAIN || errno == unix.EINTR:
		n = 0
	case errno != 0:
		l.fail(c, "write: "+errno.Error())
		return
	}
	if c.out = c.out[n:]; len(c.out) > 0 {
		if !c.blocked && !l.listen(c, unix.EPOLLIN|unix.EPOLLOUT) {
			l.fail(c, "epoll")
			return
		}
		c.blocked = true
	} else if c.blocked {
		c.blocked = false
		if !l.listen(c, unix.EPOLLIN) {
			l.fail(c, "epoll")
		}
	}
}

// read reads once; level-triggered epoll reports any remainder.
func (l *loop) read(c *conn) {
	if len(c.in) == cap(c.in) {
		c.in = append(c.in, make([]byte, len(c.in))...)[:len(c.in)]
	}
	n, errno := rawIO(unix.SYS_READ, c.fd, c.in[len(c.in):cap(c.in)])
	switch {
	case errno == unix.EAGAIN || errno == unix.EINTR:
		return
	case errno != 0:
		l.fail(c, "read: "+errno.Error())
		return
	case n == 0:
		l.fail(c, "closed")
		return
	}
	c.in = c.in[:len(c.in)+n]
	l.tally.Answered += int64(n)
	var reply Reply
	used, err := l.protocol.ParseReply(c.in, &reply)
	switch {
	case err != nil || used > 0 && used < len(c.in): // requests are not pipelined
		l.fail(c, string(reasonUnreadable))
	case used > 0:
		l.handleResponse(c, &reply)
	}
}

func (l *loop) handleResponse(c *conn, r *Reply) {
	now := l.now()
	more := l.finish(&c.op, r, c.due, now)
	if r.Close {
		if more {
			l.recordLost(&c.op, "closed between two steps", now, now)
		}
		l.disconnect(c, now-int64(reconnectAfter)) // reconnect without backoff
		l.connect(c, now)
		return
	}
	l.busy--
	if more {
		l.send(c, now)
		return
	}
	if l.verdict.Class == Shed && l.load.RetryAfter > 0 {
		c.state, c.since = backingOff, now
		return
	}
	if l.pacer != nil {
		l.arrive(now)
	}
	if due, ok := l.begin(&c.op, now); ok {
		l.send(c, due)
		return
	}
	c.state, c.since = idle, now
	l.free = append(l.free, c.slot)
}

func (l *loop) fail(c *conn, reason string) {
	now := l.now()
	l.recordLost(&c.op, reason, c.due, now)
	l.disconnect(c, now)
}

// rawIO bypasses the scheduler, whose bookkeeping costs more than a non-blocking call.
func rawIO(call uintptr, fd int, b []byte) (int, unix.Errno) {
	n, _, errno := unix.RawSyscall(call, uintptr(fd), uintptr(unsafe.Pointer(unsafe.SliceData(b))), uintptr(len(b)))
	if errno != 0 {
		return 0, errno
	}
	return int(n), 0
}
