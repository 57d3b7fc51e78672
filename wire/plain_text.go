package wire

import (
	"encoding/binary"
	"math/bits"
	"slices"
	"strings"
	"unicode/utf8"
	"unsafe"

	"github.com/segmentio/asm/ascii"
)

// Plain text is the same in a Go string and in a JSON string: ASCII without quotes, backslashes and
// control characters. Nearly all strings of a checkout are plain, and are handled a word at a time.

const (
	wordBytes     = 8
	halfWordBytes = 4

	// From this size on, as for a quote token, vector instructions are faster than words.
	longTextBytes = 256
)

func isPlain(c byte) bool { return c-' ' < utf8.RuneSelf-' ' && c != '"' && c != '\\' }

// specialBytes searches a word for bytes that are not plain. The lowest set bit of the result is in
// the first such byte.
func specialBytes(w uint64) uint64 {
	const each = 0x0101010101010101

	// Flipping this bit swaps the quote with the space, so one comparison finds it and the control bytes.
	const quoteBit = '"' ^ ' '

	return (w | (w ^ each*quoteBit - each*(' '+1)) | (w ^ each*'\\' - each)) & (each * 0x80)
}

// wordAt and halfWordAt skip the bounds checks, which would double the cost of their callers. The
// caller must ensure that the bytes exist.
func wordAt(start *byte, offset int) *[wordBytes]byte {
	return (*[wordBytes]byte)(unsafe.Add(unsafe.Pointer(start), offset))
}

func halfWordAt(start *byte, offset int) *[halfWordBytes]byte {
	return (*[halfWordBytes]byte)(unsafe.Add(unsafe.Pointer(start), offset))
}

// plainPrefixSize returns the number of plain bytes at the start of text.
func plainPrefixSize(text string) int {
	size := 0

	for ; size+wordBytes <= len(text); size += wordBytes {
		word := binary.LittleEndian.Uint64(wordAt(unsafe.StringData(text), size)[:])
		if special := specialBytes(word); special != 0 {
			return size + bits.TrailingZeros64(special)/8
		}
	}

	for size < len(text) && isPlain(text[size]) {
		size++
	}

	return size
}

// appendString appends s as encoding/json does without HTML escaping. Invalid UTF-8 becomes U+FFFD.
func appendString(dst []byte, s string) []byte {
	size := len(s) + len(`""`)
	if cap(dst)-len(dst) < size {
		return appendString(slices.Grow(dst, size), s)
	}

	quoted := dst[len(dst) : len(dst)+size]
	quoted[0], quoted[size-1] = '"', '"'

	to, from, le := &quoted[1], unsafe.StringData(s), binary.LittleEndian

	var special uint64

	// The last word overlaps the one before it.
	switch {
	case len(s) >= wordBytes:
		if len(s) >= longTextBytes {
			return appendLongString(dst, s)
		}

		last := len(s) - wordBytes

		for offset := 0; offset < last; offset += wordBytes {
			word := le.Uint64(wordAt(from, offset)[:])
			le.PutUint64(wordAt(to, offset)[:], word)
			special |= specialBytes(word)
		}

		word := le.Uint64(wordAt(from, last)[:])
		le.PutUint64(wordAt(to, last)[:], word)
		special |= specialBytes(word)
	case len(s) >= halfWordBytes:
		last := len(s) - halfWordBytes

		head, tail := le.Uint32(halfWordAt(from, 0)[:]), le.Uint32(halfWordAt(from, last)[:])
		le.PutUint32(halfWordAt(to, 0)[:], head)
		le.PutUint32(halfWordAt(to, last)[:], tail)
		special = specialBytes(uint64(head) | uint64(tail)<<32)
	case len(s) > 0:
		const plainFiller = 0x61616161_61000000

		middle, last := len(s)/2, len(s)-1

		quoted[1], quoted[1+middle], quoted[1+last] = s[0], s[middle], s[last]
		special = specialBytes(uint64(s[0]) | uint64(s[middle])<<8 | uint64(s[last])<<16 | plainFiller)
	}

	if special != 0 {
		return appendEscapedString(dst, s)
	}

	return dst[:len(dst)+size]
}

func appendLongString(dst []byte, s string) []byte {
	if !ascii.ValidPrintString(s) || strings.Contains(s, `"`) || strings.Contains(s, `\`) {
		return appendEscapedString(dst, s)
	}

	return append(append(append(dst, '"'), s...), '"')
}
