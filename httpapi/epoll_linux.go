package httpapi

import (
	"errors"
	"fmt"
	"os"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// epoll reports readable sockets. It is itself polled by the Go runtime, so it blocks no thread.
type epoll struct {
	fd     int
	file   *os.File
	raw    syscall.RawConn
	events [epollEventsMax]unix.EpollEvent
	ready  [epollEventsMax]readySocket
}

func newEpoll() (*epoll, error) {
	fd, err := unix.EpollCreate1(unix.EPOLL_CLOEXEC)
	if err != nil {
		return nil, fmt.Errorf("epoll: %w", err)
	}
	if err := unix.SetNonblock(fd, true); err != nil { // makes os.NewFile use the runtime poller
		return nil, errors.Join(fmt.Errorf("epoll: %w", err), unix.Close(fd))
	}
	p := &epoll{fd: fd, file: os.NewFile(uintptr(fd), "epoll")}
	// Deadlines work only on pollable files. Otherwise run would return immediately.
	if err = p.file.SetReadDeadline(time.Time{}); err == nil {
		p.raw, err = p.file.SyscallConn()
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("epoll: %w", err), p.file.Close())
	}
	return p, nil
}

// add watches fd, edge-triggered. Data already buffered is reported too.
func (p *epoll) add(fd int) error { return p.watch(unix.EPOLL_CTL_ADD, fd) }

// rearm reports a watched fd again if it is still readable or closed.
func (p *epoll) rearm(fd int) error { return p.watch(unix.EPOLL_CTL_MOD, fd) }

func (p *epoll) watch(op, fd int) error {
	return unix.EpollCtl(p.fd, op, fd, &unix.EpollEvent{
		Events: unix.EPOLLIN | unix.EPOLLRDHUP | unix.EPOLLET, Fd: int32(fd),
	})
}

func (p *epoll) remove(fd int) error { return unix.EpollCtl(p.fd, unix.EPOLL_CTL_DEL, fd, nil) }

// run passes ready sockets to each until p is closed.
func (p *epoll) run(each func([]readySocket)) {
	// Fails only when the file is closed.
	_ = p.raw.Read(func(uintptr) bool {
		for {
			n, err := unix.EpollWait(p.fd, p.events[:], 0)
			switch {
			case errors.Is(err, unix.EINTR):
				continue
			case err != nil:
				panic("epoll of our own descriptor failed: " + err.Error())
			case n == 0:
				return false
			}
			for i, e := range p.events[:n] {
				p.ready[i] = readySocket{fd: int(e.Fd), ended: e.Events != unix.EPOLLIN}
			}
			each(p.ready[:n])
		}
	})
}

func (p *epoll) close() error { return p.file.Close() }
