package httpapi

import (
	"time"

	"golang.org/x/sys/unix"
)

// TCP states in which the client sends nothing more: it has closed the connection, or its side of it.
const (
	tcpClose     = 7
	tcpCloseWait = 8
	tcpLastAck   = 9
)

// socketIdleTime reads idle time and connection state from TCP_INFO.
func socketIdleTime(c *trackedConn) (silent time.Duration, gone, known bool) {
	raw, err := c.SyscallConn()
	if err != nil {
		return 0, false, false
	}
	var info *unix.TCPInfo
	var requested error
	err = raw.Control(func(fd uintptr) { info, requested = unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO) })
	if err != nil || requested != nil {
		return 0, false, false
	}
	return time.Duration(info.Last_data_recv) * time.Millisecond, info.State >= tcpClose && info.State <= tcpLastAck, true
}
