package main

import (
	"bytes"
	"errors"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

const (
	proxyChunkBytes = 64 << 10
	// proxyChunksMax bounds the reads in flight in one direction of a connection.
	proxyChunksMax = 1024
)

// linkDelay is the one-way delay of a cluster's proxies. It is safe for concurrent use.
type linkDelay struct {
	nominal atomic.Int64 // nanoseconds
	// Timers fire late on a busy machine, so the actual delay is measured.
	totalNanos, chunks atomic.Int64
}

// set changes the delay, including that of open connections, and resets the mean.
func (d *linkDelay) set(delay time.Duration) {
	d.nominal.Store(int64(delay))
	d.totalNanos.Store(0)
	d.chunks.Store(0)
}

func (d *linkDelay) mean() time.Duration {
	return time.Duration(d.totalNanos.Load() / max(1, d.chunks.Load()))
}

// hold waits until a chunk is due.
func (d *linkDelay) hold(arrived time.Time) {
	time.Sleep(time.Duration(d.nominal.Load()) - time.Since(arrived))

	d.totalNanos.Add(int64(time.Since(arrived)))
	d.chunks.Add(1)
}

// delayProxy forwards TCP connections, and delays their data and their end in both directions. It
// does not delay the TCP handshake.
type delayProxy struct {
	listener net.Listener
	backend  string
	delay    *linkDelay
	ended    chan error // receives the error that ended accept
}

func startDelayProxy(addr, backend string, delay *linkDelay) (*delayProxy, error) {
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		return nil, err
	}

	p := &delayProxy{listener: listener, backend: backend, delay: delay, ended: make(chan error, 1)}
	go func() { p.ended <- p.accept() }()

	return p, nil
}

// close refuses new connections. Open ones last until either side ends them.
func (p *delayProxy) close() error {
	if err := p.listener.Close(); err != nil {
		return err
	}
	if err := <-p.ended; !errors.Is(err, net.ErrClosed) {
		return err
	}

	return nil
}

func (p *delayProxy) accept() error {
	for {
		caller, err := p.listener.Accept()
		if err != nil {
			return err
		}

		go func() {
			if err := p.serve(caller); err != nil {
				logf("proxy of %s: %v", p.backend, err)
			}
		}()
	}
}

// serve passes a failure of either side to the other by closing its connection.
func (p *delayProxy) serve(caller net.Conn) error {
	backend, err := net.Dial("tcp", p.backend)
	if err != nil {
		return caller.Close() // the node is still starting
	}

	var (
		directions sync.WaitGroup
		errs       [2]error
	)
	directions.Go(func() { errs[0] = p.forward(backend, caller) })
	directions.Go(func() { errs[1] = p.forward(caller, backend) })
	directions.Wait()

	return errors.Join(errs[:]...)
}

// proxyChunk is the result of one read.
type proxyChunk struct {
	data    []byte
	arrived time.Time
}

// forward copies src until it ends, and then closes dst. It reads ahead, so that the delays of
// consecutive chunks overlap as they do on a network.
func (p *delayProxy) forward(dst io.WriteCloser, src io.Reader) error {
	chunks := make(chan proxyChunk, proxyChunksMax)
	go readChunks(src, chunks)

	for chunk := range chunks {
		p.delay.hold(chunk.arrived)
		if _, err := dst.Write(chunk.data); err != nil {
			break
		}
	}

	err := dst.Close()
	for range chunks { // until the opposite direction closes src
	}

	return err
}

// readChunks also sends the read that fails, so that the end of a connection is delayed.
func readChunks(src io.Reader, chunks chan<- proxyChunk) {
	defer close(chunks)

	buffer := make([]byte, proxyChunkBytes)
	for {
		n, err := src.Read(buffer)
		chunks <- proxyChunk{bytes.Clone(buffer[:n]), time.Now()}
		if err != nil {
			return
		}
	}
}
