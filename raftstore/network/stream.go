package network

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"time"
)

// streamIdleTimeout is the idle timeout for a stream's body. The response may take longer, since the
// snapshot is loaded first.
const streamIdleTimeout = 10 * time.Second

// Stream implements Network.
//
//	client  handshake, request
//	server  a request for the body, or an early response
//	client  body
//	server  response
func (t *TCP) Stream(ctx context.Context, node string, f Frame, body io.Reader) (Frame, error) {
	c, raw, _, err := t.dial(ctx, node, forStream)
	if err != nil {
		return Frame{}, err
	}
	defer t.drop(raw)
	defer context.AfterFunc(ctx, func() { _ = raw.Close() })() // unblocks the I/O below
	if _, err := c.Write(AppendFrame(nil, f)); err != nil {
		return Frame{}, fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	got, err := ReadFrame(c)
	if err == nil && got.State == sendBody {
		if _, err = io.Copy(idleTimeoutConn{c}, body); err == nil {
			got, err = ReadFrame(c)
		}
	}
	if err != nil {
		return Frame{}, fmt.Errorf("%w: %w", ErrUnreachable, errors.Join(err, ctx.Err()))
	}
	return got, nil
}

func (t *TCP) serveStream(c net.Conn, node string) {
	select {
	case t.streams <- struct{}{}:
		defer func() { <-t.streams }()
	default:
		return // the caller tries again later
	}
	if err := c.SetReadDeadline(time.Now().Add(streamIdleTimeout)); err != nil {
		return
	}
	f, err := ReadFrame(c)
	if err != nil {
		return
	}
	response := t.receiver.ReceiveStream(t.ctx, node, f, &lazyBody{c: c})
	response.Kind, response.Group, response.Call = f.Kind, f.Group, f.Call
	if err := c.SetWriteDeadline(time.Now().Add(streamIdleTimeout)); err == nil {
		_, _ = c.Write(AppendFrame(nil, response)) // the caller retries
	}
}

// lazyBody requests the body on the first read.
type lazyBody struct {
	c         net.Conn
	requested bool
}

func (b *lazyBody) Read(p []byte) (int, error) {
	if !b.requested {
		b.requested = true
		if _, err := b.c.Write(AppendFrame(nil, Frame{State: sendBody})); err != nil {
			return 0, err
		}
	}
	return idleTimeoutConn{b.c}.Read(p)
}

// idleTimeoutConn renews the deadline before every read and write.
type idleTimeoutConn struct{ net.Conn }

func (p idleTimeoutConn) Read(b []byte) (int, error) {
	if err := p.SetReadDeadline(time.Now().Add(streamIdleTimeout)); err != nil {
		return 0, err
	}
	return p.Conn.Read(b)
}

func (p idleTimeoutConn) Write(b []byte) (int, error) {
	if err := p.SetWriteDeadline(time.Now().Add(streamIdleTimeout)); err != nil {
		return 0, err
	}
	return p.Conn.Write(b)
}
