package wire

import (
	"errors"
	"io"

	"github.com/go-faster/jx"
)

// scanner tokenizes a JSON body. It reads punctuation, plain strings and plain integers itself,
// which is nearly all of a checkout, and leaves every other value to jx. Its methods behave like
// those of jx.Decoder.
type scanner struct {
	buf []byte
	pos int

	// isDepthUnchecked defers the check of DepthMax until a list or an object is left to jx. Until then,
	// the structure of the caller bounds the depth.
	isDepthUnchecked bool
}

var errSyntax = errors.New("invalid JSON")

func (s *scanner) ResetBytes(b []byte) { *s = scanner{buf: b} }

// peek skips white space and returns the next byte, or 0 at the end.
func (s *scanner) peek() byte {
	for ; s.pos < len(s.buf); s.pos++ {
		if c := s.buf[s.pos]; c > ' ' || c != ' ' && c != '\n' && c != '\t' && c != '\r' {
			return c
		}
	}
	return 0
}

// consume reads c if it is next.
func (s *scanner) consume(c byte) bool {
	if s.peek() != c {
		return false
	}
	s.pos++
	return true
}

// Next returns the type of the next value.
func (s *scanner) Next() jx.Type {
	switch s.peek() {
	case '"':
		return jx.String
	case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9':
		return jx.Number
	case '{':
		return jx.Object
	case '[':
		return jx.Array
	case 't', 'f':
		return jx.Bool
	case 'n':
		return jx.Null
	}
	return jx.Invalid
}

// rest returns a decoder for the unread input. Reading from it does not advance s.
func (s *scanner) rest() *jx.Decoder {
	if s.startsNestedTooDeeply() {
		return jx.DecodeBytes(nil) // reader.finish replaces the error
	}

	return jx.DecodeBytes(s.buf[s.pos:])
}

func (s *scanner) startsNestedTooDeeply() bool {
	next := spaceEnd(s.buf, s.pos)
	isContainer := next < len(s.buf) && (s.buf[next] == '{' || s.buf[next] == '[')

	return isContainer && s.isTooDeep()
}

// isTooDeep runs a deferred check of the whole input.
func (s *scanner) isTooDeep() bool {
	s.isDepthUnchecked = s.isDepthUnchecked && exceedsDepthMax(s.buf)

	return s.isDepthUnchecked
}

// Raw validates the next value and returns its text.
func (s *scanner) Raw() (jx.Raw, error) {
	b, n := s.buf[s.pos:], 0
	for n < len(b) && b[n]-'0' <= 9 {
		n++
	}
	if n == 0 || b[0] == '0' || n == len(b) || b[n] != ',' && b[n] != '}' {
		raw, err := s.rest().Raw()
		if err != nil {
			return nil, err
		}
		n = len(raw)
	}
	s.pos += n
	return b[:n], nil
}

// Skip is Raw without the text. It returns io.EOF at the end of the input.
func (s *scanner) Skip() error {
	if s.peek() == 0 && s.pos == len(s.buf) {
		return io.EOF
	}
	_, err := s.Raw()
	return err
}

// StrBytes reads a string. The result aliases the input unless it has escapes.
func (s *scanner) StrBytes() ([]byte, error) {
	if s.peek() != '"' {
		return nil, errSyntax
	}
	b := s.buf[s.pos+1:]
	for i := plainPrefixSize(alias(b)); i < len(b); i++ {
		c := b[i]
		if c == '"' {
			s.pos += i + 2
			return b[:i], nil
		}
		if c < ' ' || c == '\\' {
			break
		}
	}
	raw, err := s.Raw()
	if err != nil {
		return nil, err
	}
	return jx.DecodeBytes(raw).StrBytes()
}

// iterator walks the elements of an array or the fields of an object.
type iterator struct {
	s       *scanner
	key     []byte // of the current field
	end     byte   // the closing bracket; 0 once it was read
	started bool
	failed  bool
}

// iterate enters the object or array that Next has reported.
func (s *scanner) iterate() iterator {
	it := iterator{s: s, end: ']'}
	if s.peek() == '{' {
		it.end = '}'
	}
	s.pos++
	return it
}

// Next advances to the next value, which the caller must read.
func (it *iterator) Next() bool {
	s := it.s
	if it.failed || it.end == 0 || s.consume(it.end) {
		it.end = 0
		return false
	}
	it.failed = s.pos == len(s.buf) || it.started && !s.consume(',')
	it.started = true
	if it.end == '}' && !it.failed {
		var err error
		it.key, err = s.StrBytes()
		it.failed = err != nil || !s.consume(':') || s.peek() == 0 && s.pos == len(s.buf)
	}
	return !it.failed
}
