package ports

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"syscall"
)

const (
	lowest   = 12_000
	count    = 8_000
	attempts = 100
)

// Reservation holds consecutive ports until it is released or garbage collected.
type Reservation struct {
	First int
	locks []net.PacketConn
}

// Reserve reserves n consecutive ports.
func Reserve(n int) (*Reservation, error) {
	var err error

	for range attempts {
		r := &Reservation{First: lowest + rand.IntN(count-n)}

		if err = r.lock(n); err == nil {
			return r, nil
		}
		if err := r.Release(); err != nil {
			return nil, err
		}
	}

	return nil, fmt.Errorf("reserve %d ports: %w", n, err)
}

func (r *Reservation) lock(n int) error {
	for port := r.First; port < r.First+n; port++ {
		lock, err := net.ListenPacket("udp", Address(port))
		if err != nil {
			return err
		}
		r.locks = append(r.locks, lock)

		if err := CheckFree(port); err != nil {
			return err
		}
	}

	return nil
}

// Release ends the reservation.
func (r *Reservation) Release() (err error) {
	for _, lock := range r.locks {
		err = errors.Join(err, lock.Close())
	}

	return err
}

// Address returns the loopback address of a port.
func Address(port int) string {
	return fmt.Sprintf("127.0.0.1:%d", port)
}

// CheckFree returns an error if a server could not listen on a port.
//
// It binds without listening. A child process that another goroutine starts holds a copy of every
// socket until it executes, so a listener would still occupy the port after Close.
func CheckFree(port int) error {
	socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
	if err != nil {
		return err
	}
	syscall.CloseOnExec(socket)

	err = syscall.SetsockoptInt(socket, syscall.SOL_SOCKET, syscall.SO_REUSEADDR, 1)
	if err == nil {
		err = syscall.Bind(socket, &syscall.SockaddrInet4{Addr: [4]byte{127, 0, 0, 1}, Port: port})
	}

	return errors.Join(err, syscall.Close(socket))
}
