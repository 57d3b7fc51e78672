package network

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// Frame is a request or response. The wire format is little endian:
//
//	version u8 | kind u8 | state u8 | 0 u8 | group u32 | call u64 | patience u32 ms |
//	length u32 | crc32c u32 | body
//
// The CRC covers the preceding fields and the body. frame_test.go has golden bytes.
type Frame struct {
	Kind  uint8
	State State
	Group uint32
	// Call matches a response to its request.
	Call uint64
	// Patience is the request's timeout.
	Patience time.Duration
	Body     []byte
}

// State distinguishes requests from responses.
type State uint8

const (
	// Request marks a request.
	Request State = 0
	// Answer marks a successful response.
	Answer State = 1
	// Refusal marks an error response, whose body is the message.
	Refusal State = 2
	// sendBody requests a stream's body.
	sendBody State = 3
)

const (
	frameVersion = 1
	headerSize   = 28
	headerSumAt  = headerSize - 4
	// BodyBytesMax limits a frame's body. It fits 4 MiB of log entries plus a 1 MiB command, with
	// headroom.
	BodyBytesMax = 8 << 20
)

// ErrCorrupt means that a frame failed verification. Its connection is closed.
var ErrCorrupt = errors.New("corrupt frame")

// AppendFrame encodes f.
func AppendFrame(dst []byte, f Frame) []byte {
	start := len(dst)
	dst = append(dst, frameVersion, f.Kind, byte(f.State), 0)
	dst = binary.LittleEndian.AppendUint32(dst, f.Group)
	dst = binary.LittleEndian.AppendUint64(dst, f.Call)
	dst = binary.LittleEndian.AppendUint32(dst, uint32(min(f.Patience.Milliseconds(), 1<<31)))
	dst = binary.LittleEndian.AppendUint32(dst, uint32(len(f.Body)))
	dst = binary.LittleEndian.AppendUint32(dst, crc32c.Sum(dst[start:], f.Body))
	return append(dst, f.Body...)
}

// ReadFrame reads one frame. The caller owns the body.
func ReadFrame(r io.Reader) (Frame, error) {
	var head [headerSize]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return Frame{}, err
	}
	u32 := binary.LittleEndian.Uint32
	if head[0] != frameVersion {
		return Frame{}, fmt.Errorf("%w: version %d, this binary supports %d", ErrCorrupt, head[0], frameVersion)
	}
	n := u32(head[20:])
	if n > BodyBytesMax {
		return Frame{}, fmt.Errorf("%w: a body of %d bytes, at most %d", ErrCorrupt, n, BodyBytesMax)
	}
	f := Frame{
		Kind: head[1], State: State(head[2]), Group: u32(head[4:]), Call: binary.LittleEndian.Uint64(head[8:]),
		Patience: time.Duration(u32(head[16:])) * time.Millisecond, Body: make([]byte, n),
	}
	if _, err := io.ReadFull(r, f.Body); err != nil {
		return Frame{}, err
	}
	if crc32c.Sum(head[:headerSumAt], f.Body) != u32(head[headerSumAt:]) {
		return Frame{}, fmt.Errorf("%w: checksum", ErrCorrupt)
	}
	return f, nil
}
