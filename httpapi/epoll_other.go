//go:build !linux

package httpapi

import "errors"

// epoll exists on Linux only.
type epoll struct{}

func newEpoll() (*epoll, error) { return nil, errors.ErrUnsupported }

func (*epoll) add(int) error           { return errors.ErrUnsupported }
func (*epoll) remove(int) error        { return errors.ErrUnsupported }
func (*epoll) run(func([]readySocket)) {}
func (*epoll) close() error            { return errors.ErrUnsupported }

func (*epoll) rearm(int) error { return errors.ErrUnsupported }
