package httpapi

import (
	"math/rand/v2"

	"github.com/valyala/fasthttp"
)

const headerRequestID = "X-Request-Id"

// requestID propagates the client's X-Request-Id if it is safe for logs and headers, or generates
// one.
func requestID(h *fasthttp.RequestHeader) string {
	if given := canonicalHeader(h, headerRequestID); saneRequestID(given) {
		return string(given)
	}
	return newRequestID()
}

func saneRequestID(id []byte) bool {
	if len(id) == 0 || len(id) > requestIDBytesMax {
		return false
	}
	for _, c := range id {
		switch {
		case c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z', c >= '0' && c <= '9':
		case c == '-', c == '_', c == '.', c == ':', c == '/', c == '+', c == '=':
		default:
			return false
		}
	}
	return true
}

// newRequestID returns a random ID. It is only for tracing, so it need not be unpredictable.
func newRequestID() string {
	const alphabet = "0123456789abcdefghjkmnpqrstvwxyz" // Crockford's, lower case
	const prefix = "req_"
	id := [len(prefix) + 13]byte{'r', 'e', 'q', '_'}
	bits := rand.Uint64()
	for i := len(prefix); i < len(id); i++ {
		id[i] = alphabet[bits&31]
		bits >>= 5
	}
	return string(id[:])
}
