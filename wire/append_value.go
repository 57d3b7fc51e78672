package wire

import (
	"encoding/binary"
	"math/bits"
	"strconv"
	"unicode/utf8"
)

// The functions in this file append one JSON value each.

// appendInt converts up to eight digits at once, one in each byte of a word. The lengths of amounts
// vary, so a loop over the digits would mispredict its exit.
func appendInt(dst []byte, v int64) []byte {
	u := uint64(v)

	switch {
	case u < 10:
		return append(dst, byte('0'+u))
	case u >= 1e8: // or negative
		return strconv.AppendInt(dst, v, 10)
	}

	// Each multiplication divides all lanes of the word: by 100, then by 10.
	fours := u/1e4 | u%1e4<<32
	hundreds := fours * 10486 >> 20 & 0x7f_0000007f
	pairs := hundreds | (fours-100*hundreds)<<16
	tens := pairs * 103 >> 10 & 0xf_000f_000f_000f
	digits := tens | (pairs-10*tens)<<8

	leadingZeros := bits.TrailingZeros64(digits) / 8
	dst = binary.LittleEndian.AppendUint64(dst, (digits|0x3030303030303030)>>(8*leadingZeros))

	return dst[:len(dst)-leadingZeros]
}

func appendOptInt(dst []byte, v Opt[int64]) []byte {
	if !v.Set || v.Null {
		return append(dst, "null"...)
	}
	return appendInt(dst, v.Value)
}

func appendBool(dst []byte, v bool) []byte { return strconv.AppendBool(dst, v) }
func appendOptBool(dst []byte, v Opt[bool]) []byte {
	if !v.Set || v.Null {
		return append(dst, "null"...)
	}
	return appendBool(dst, v.Value)
}

func appendOptPercent(dst []byte, v Opt[Percent]) []byte { return AppendPercent(dst, v.Value) }
func appendRaw(dst []byte, v Raw) []byte                 { return v.append(dst) }
func appendRaws(dst []byte, v []Raw) []byte              { return appendArray(dst, v, appendRaw) }
func appendStrings(dst []byte, v []string) []byte        { return appendArray(dst, v, appendString) }

func appendInts(dst []byte, v []int64) []byte {
	if v == nil {
		return append(dst, "null"...)
	}
	return appendArray(dst, v, appendInt)
}

func appendArray[T any](dst []byte, values []T, appendValue func([]byte, T) []byte) []byte {
	dst = append(dst, '[')
	for i, v := range values {
		if i > 0 {
			dst = append(dst, ',')
		}
		dst = appendValue(dst, v)
	}
	return append(dst, ']')
}

func appendQuotedTime(dst []byte, v Time) []byte { return append(AppendTime(append(dst, '"'), v), '"') }

// appendNullable writes null for an empty string, because strict clients require the field (W6).
func appendNullable(dst []byte, v Nullable) []byte {
	if v == "" {
		return append(dst, "null"...)
	}
	return appendString(dst, string(v))
}

const hexDigits = "0123456789abcdef"

func appendEscapedString(dst []byte, s string) []byte {
	dst = append(dst, '"')
	start := 0
	for i := 0; i < len(s); {
		c := s[i]
		if c >= ' ' && c != '"' && c != '\\' && c < utf8.RuneSelf {
			i++
			continue
		}
		if c < utf8.RuneSelf {
			dst = append(dst, s[start:i]...)
			dst = appendEscape(dst, c)
			i++
			start = i
			continue
		}
		r, size := utf8.DecodeRuneInString(s[i:])
		switch {
		case r == utf8.RuneError && size == 1:
			dst = append(append(dst, s[start:i]...), "\ufffd"...)
			start = i + size
		case r == '\u2028' || r == '\u2029':
			dst = append(append(dst, s[start:i]...), `\u202`...)
			dst = append(dst, hexDigits[r&0xf])
			start = i + size
		}
		i += size
	}
	return append(append(dst, s[start:]...), '"')
}

func appendEscape(dst []byte, c byte) []byte {
	switch c {
	case '"', '\\':
		return append(dst, '\\', c)
	case '\b':
		return append(dst, '\\', 'b')
	case '\f':
		return append(dst, '\\', 'f')
	case '\n':
		return append(dst, '\\', 'n')
	case '\r':
		return append(dst, '\\', 'r')
	case '\t':
		return append(dst, '\\', 't')
	}
	return append(dst, '\\', 'u', '0', '0', hexDigits[c>>4], hexDigits[c&0xf])
}

func appendOptString(dst []byte, v Opt[string]) []byte {
	if !v.Set || v.Null {
		return append(dst, "null"...)
	}
	return appendString(dst, v.Value)
}
