package lists

import (
	"encoding/base64"
	"encoding/binary"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/wire"
)

// A cursor is opaque to clients: a version, a kind, the list's position and an 8-byte MAC.
const cursorVersion = 1

type cursorKind byte

const (
	CursorEvents    cursorKind = 1
	cursorList      cursorKind = 2
	CursorCodes     cursorKind = 3
	CursorCatalog   cursorKind = 4
	CursorDeclines  cursorKind = 5
	CursorExport    cursorKind = 6 // a download link
	CursorPoints    cursorKind = 7
	cursorBytesMax             = 2048
	cursorMACBytes             = 8
	cursorHeadBytes            = 2
	cursorLabel                = "scrip/1/cursor"
)

func (svc *Service) SignCursor(kind cursorKind, body []byte) string {
	b := append([]byte{cursorVersion, byte(kind)}, body...)
	return base64.RawURLEncoding.EncodeToString(binary.BigEndian.AppendUint64(b, svc.cursorMAC(b)))
}

func (svc *Service) OpenCursor(c *core.Call, kind cursorKind, text string) ([]byte, error) {
	if len(text) <= cursorBytesMax {
		b, err := base64.RawURLEncoding.DecodeString(text)
		if n := len(b) - cursorMACBytes; err == nil && n >= cursorHeadBytes &&
			binary.BigEndian.Uint64(b[n:]) == svc.cursorMAC(b[:n]) && b[0] == cursorVersion && cursorKind(b[1]) == kind {
			return b[cursorHeadBytes:n], nil
		}
	}
	return nil, core.Field(c, wire.KeyInvalidQueryParams, "cursor", "is not a cursor returned by this list")
}

func (svc *Service) cursorMAC(b []byte) uint64 {
	return svc.core.Secret.KeyHash(append([]byte(cursorLabel), b...)).Hi
}
