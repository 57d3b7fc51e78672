package network

import (
	"context"
	"errors"
	"io"
)

// Network connects a node to its peers. It is safe for concurrent use.
type Network interface {
	// Open starts receiving as the given node. It is called once.
	Open(self Self, r Receiver) error
	// Send queues a frame without blocking (N4) and takes ownership of its body. If it returns an
	// error, the frame is never delivered.
	Send(node string, f Frame) error
	// Stream sends a request with a large body on a dedicated connection and returns the response.
	// The body is read only if the peer requests it.
	Stream(ctx context.Context, node string, f Frame, body io.Reader) (Frame, error)
	// Close closes all connections. Nothing is delivered after it returns.
	Close() error
}

// Self is a node's identity in handshakes.
type Self struct {
	Cluster string
	Node    string
}

// Receiver handles traffic from peers. Receive and Lost run on connection goroutines and must not
// block.
type Receiver interface {
	// Receive handles a frame and takes ownership of its body.
	Receive(from string, f Frame)
	// ReceiveStream handles a streamed request and returns the response. The first read of body
	// requests it from the sender.
	ReceiveStream(ctx context.Context, from string, f Frame, body io.Reader) Frame
	// Lost reports a broken connection, whose pending requests will get no response. ended means
	// that the peer's process has exited.
	Lost(node string, ended bool, cause error)
}

// Errors of Send and Stream. Whatever Stream returns, the request may have arrived.
var (
	// ErrQueueFull means that the peer's send queue is full (P10).
	ErrQueueFull = errors.New("the queue to the node is full")
	// ErrUnreachable means that no connection could be established.
	ErrUnreachable = errors.New("the node cannot be reached")
	// ErrBroken means that the connection was lost.
	ErrBroken = errors.New("the connection is broken")
	// ErrClosed means that the network is closed.
	ErrClosed = errors.New("the network is closed")
	// ErrRefused means that either side rejected the connection.
	ErrRefused = errors.New("the connection was not accepted")
)
