package network

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"github.com/scrip-engine/scrip/internal/encoding/binread"
	"github.com/scrip-engine/scrip/internal/encoding/crc32c"
)

// hello is the handshake message, sent by the client and then the server. Little endian:
//
//	magic "SCRIPNET" | length u16 | body | crc32c u32 of the preceding bytes
//	body: oldest version u16 | newest version u16 | purpose u8 | incarnation u64 |
//	      cluster, node, address, rejection and name, each with a uvarint length
//
// Later versions may only append fields.
type hello struct {
	oldest, newest uint16 // supported protocol versions
	purpose        purpose
	incarnation    uint64 // random per process
	cluster, node  string
	address        string // advertised address
	rejection      string // set if the server rejects the connection
	name           string // human-readable name
}

type purpose uint8

const (
	forFrames    purpose = 1
	forStream    purpose = 2
	forDiscovery purpose = 3
)

const (
	helloMagic    = "SCRIPNET"
	helloBytesMax = 5 << 10
	helloTextMax  = 1 << 10

	oldestVersion = 1
	newestVersion = 1
)

var errNotScrip = errors.New("the peer does not speak Scrip's protocol")

func appendHello(dst []byte, h hello) []byte {
	start := len(dst)
	dst = append(dst, helloMagic...)
	dst = append(dst, 0, 0) // the length
	dst = binary.LittleEndian.AppendUint16(dst, h.oldest)
	dst = binary.LittleEndian.AppendUint16(dst, h.newest)
	dst = append(dst, byte(h.purpose))
	dst = binary.LittleEndian.AppendUint64(dst, h.incarnation)
	for _, text := range []string{h.cluster, h.node, h.address, h.rejection, h.name} {
		text = text[:min(len(text), helloTextMax)]
		dst = binary.AppendUvarint(dst, uint64(len(text)))
		dst = append(dst, text...)
	}
	binary.LittleEndian.PutUint16(dst[start+8:], uint16(len(dst)-start-10))
	return binary.LittleEndian.AppendUint32(dst, crc32c.Sum(dst[start:]))
}

// readHello returns errNotScrip if the bytes belong to another protocol.
func readHello(r io.Reader) (hello, error) {
	head := make([]byte, 10)
	if _, err := io.ReadFull(r, head); err != nil {
		return hello{}, err
	}
	n := int(binary.LittleEndian.Uint16(head[8:]))
	if string(head[:8]) != helloMagic || n > helloBytesMax+5*10 {
		return hello{}, errNotScrip
	}
	rest := make([]byte, n+4)
	if _, err := io.ReadFull(r, rest); err != nil {
		return hello{}, err
	}
	if crc32c.Sum(head, rest[:n]) != binary.LittleEndian.Uint32(rest[n:]) {
		return hello{}, fmt.Errorf("%w: checksum of the handshake", ErrCorrupt)
	}
	b := binread.New(rest[:n])
	h := hello{oldest: b.U16(), newest: b.U16(), purpose: purpose(b.U8()), incarnation: b.U64()}
	for _, to := range []*string{&h.cluster, &h.node, &h.address, &h.rejection, &h.name} {
		*to = string(b.Bytes(helloTextMax))
	}
	if !b.Ok() {
		return hello{}, fmt.Errorf("%w: handshake: %s", ErrCorrupt, b.Fault())
	}
	return h, nil
}

// check returns the reason to reject the peer, or "". expected is the dialed node, and is empty on
// the server.
func (h hello) check(self Self, expected string) string {
	if rejection := h.checkVersion(self); rejection != "" {
		return rejection
	}
	switch {
	case h.cluster != self.Cluster:
		return fmt.Sprintf("node %s belongs to cluster %s, node %s to cluster %s", h.node, h.cluster, self.Node, self.Cluster)
	case h.node == "" || h.node == self.Node:
		return fmt.Sprintf("both peers identify as node %s: a node connected to itself, or two have the same id", self.Node)
	case expected != "" && h.node != expected:
		return fmt.Sprintf("reached node %s, but expected node %s", h.node, expected)
	}
	return ""
}

func (h hello) checkVersion(self Self) string {
	if h.oldest <= newestVersion && h.newest >= oldestVersion {
		return ""
	}
	return fmt.Sprintf("node %s speaks versions %d to %d of the protocol, node %s speaks %d to %d",
		h.node, h.oldest, h.newest, self.Node, oldestVersion, newestVersion)
}
