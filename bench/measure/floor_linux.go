package main

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"hash/maphash"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"syscall"
	"time"
	"unsafe"

	"github.com/go-faster/jx"
)

// floorLogBytes are written once and then overwritten in a circle, like a recycled log file.
const floorLogBytes = 64 << 20

// floor is a lower bound for the cost of a durable checkout. One thread reads the ready requests,
// checks them against a hash table, encrypts the email addresses, syncs once and responds. It has
// no Raft, indexes or rules, and exits on any request that the benchmark does not send.
type floor struct {
	log     *os.File
	offset  int64
	seed    maphash.Seed
	seen    map[uint64]uint32 // uses by hash, of keys, customers, email addresses and orders
	journal [][]byte
	decoder jx.Decoder
	sale    sale

	entry, out, body []byte
	replies          []floorReply
}

type floorReply struct{ fd, from, to int }

func serveFloor(addr, dir string) error {
	runtime.LockOSThread()
	log, err := os.Create(filepath.Join(dir, "wal"))
	if err != nil {
		return err
	}
	_, err = log.Write(make([]byte, floorLogBytes))
	if err := errors.Join(err, log.Sync()); err != nil {
		return err
	}
	listener, err := net.Listen("tcp", addr)
	if err != nil {
		return err
	}
	file, err := listener.(*net.TCPListener).File()
	if err != nil {
		return err
	}
	f := floor{log: log, seed: maphash.MakeSeed(), seen: map[uint64]uint32{}}
	return errors.Join(f.loop(int(file.Fd())), file.Close())
}

func (f *floor) loop(listener int) error {
	poll, err := syscall.EpollCreate1(0)
	watch := func(fd int) error {
		return syscall.EpollCtl(poll, syscall.EPOLL_CTL_ADD, fd, &syscall.EpollEvent{Events: syscall.EPOLLIN, Fd: int32(fd)})
	}
	if err := errors.Join(err, watch(listener)); err != nil {
		return err
	}
	events, in := make([]syscall.EpollEvent, 1024), make([]byte, 64<<10)
	for {
		n, err := syscall.EpollWait(poll, events, -1)
		if err != nil && !errors.Is(err, syscall.EINTR) {
			return err
		}
		now := time.Now()
		for _, event := range events[:max(n, 0)] {
			fd := int(event.Fd)
			if fd == listener {
				fd, _, err = syscall.Accept(listener)
				err = errors.Join(err, syscall.SetsockoptInt(fd, syscall.IPPROTO_TCP, syscall.TCP_NODELAY, 1), watch(fd))
			} else if size, readErr := syscall.Read(fd, in); readErr != nil || size == 0 {
				err = syscall.Close(fd)
			} else {
				err = f.redeem(fd, in[:size], now) // the generator writes each request at once
			}
			if err != nil {
				return err
			}
		}
		if err := f.commit(); err != nil {
			return err
		}
	}
}

// commit syncs the batch and sends its responses.
func (f *floor) commit() error {
	if len(f.entry) == 0 {
		return nil
	}
	f.entry = binary.LittleEndian.AppendUint32(f.entry, crc32.ChecksumIEEE(f.entry))
	if f.offset+int64(len(f.entry)) > floorLogBytes {
		f.offset = 0
	}
	n, err := f.log.WriteAt(f.entry, f.offset)
	if err := errors.Join(err, syscall.Fdatasync(int(f.log.Fd()))); err != nil {
		return err
	}
	f.offset += int64(n)
	f.journal = append(f.journal, bytes.Clone(f.entry))
	for _, r := range f.replies {
		if _, err := syscall.Write(r.fd, f.out[r.from:r.to]); err != nil {
			return err
		}
	}
	f.entry, f.out, f.replies = f.entry[:0], f.out[:0], f.replies[:0]
	return nil
}

// redeem adds a request and its response to the batch.
func (f *floor) redeem(fd int, request []byte, now time.Time) error {
	head, body, _ := bytes.Cut(request, []byte("\r\n\r\n"))
	_, key, _ := bytes.Cut(head, []byte("Idempotency-Key: "))
	key, _, _ = bytes.Cut(key, []byte("\r\n"))
	s := &f.sale
	*s = sale{key: view(key), used: s.used + 1, percent: 1000, at: now, order: checkoutOrder{Items: s.order.Items[:0]}}
	f.decoder.ResetBytes(body)
	if !bytes.Contains(head, []byte(appToken)) || f.decoder.ObjBytes(f.field) != nil {
		return errors.New("invalid request")
	}
	if f.count('k', s.key) > 1 || f.count('o', s.order.SourceID) > 1 {
		return errors.New("duplicate " + s.key)
	}
	if max(f.count('c', s.customer), f.count('e', s.email)) > returningUses {
		return errors.New("too many uses by " + s.customer)
	}
	var secret [32]byte
	rand.Read(secret[:])
	block, err := aes.NewCipher(secret[:])
	if err != nil {
		return err
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		return err
	}
	f.entry = gcm.Seal(append(append(f.entry, key...), body...), secret[:12], []byte(s.email), nil)
	f.body = appendResponse(f.body[:0], s)
	from := len(f.out)
	f.out = append(f.out, "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: "...)
	f.out = append(append(strconv.AppendInt(f.out, int64(len(f.body)), 10), "\r\n\r\n"...), f.body...)
	f.replies = append(f.replies, floorReply{fd, from, len(f.out)})
	return nil
}

// count records a use of a name of some kind, and returns its uses so far.
func (f *floor) count(kind byte, name string) uint32 {
	hash := maphash.String(f.seed, name) + uint64(kind)
	f.seen[hash]++

	return f.seen[hash]
}

func (f *floor) field(d *jx.Decoder, name []byte) (err error) {
	s := &f.sale
	switch string(name) {
	case "redeemables":
		return d.Arr(func(d *jx.Decoder) error { return d.ObjBytes(f.field) })
	case "id":
		return readString(d, &s.code)
	case "customer":
		return d.ObjBytes(func(d *jx.Decoder, name []byte) error {
			if string(name) == "email" {
				return readString(d, &s.email)
			}
			return readString(d, &s.customer)
		})
	case "order":
		return d.ObjBytes(f.field)
	case "source_id":
		return readString(d, &s.order.SourceID)
	case "amount":
		s.order.Amount, err = d.Int64()
	case "items":
		return d.Arr(func(d *jx.Decoder) error {
			s.order.Items = append(s.order.Items, orderLine{})
			l := &s.order.Items[len(s.order.Items)-1]
			return d.ObjBytes(func(d *jx.Decoder, name []byte) (err error) {
				switch string(name) {
				case "source_id":
					return readString(d, &l.SourceID)
				case "related_object":
					return readString(d, &l.RelatedObject)
				case "quantity":
					l.Quantity, err = d.Int64()
				default:
					l.Price, err = d.Int64()
				}
				return err
			})
		})
	default:
		return d.Skip()
	}
	return err
}

func readString(d *jx.Decoder, to *string) error {
	b, err := d.StrBytes()
	*to = view(b)
	return err
}

func view(b []byte) string { return unsafe.String(unsafe.SliceData(b), len(b)) }
