package wire

import (
	"bytes"
	"slices"
	"strconv"
	"unicode/utf16"
	"unicode/utf8"
)

// Raw is a canonical JSON object: keys sorted bytewise, no white space, and one encoding per string
// and exact integer. The empty object is nil. It is written to responses verbatim.
type Raw []byte

func (v Raw) append(dst []byte) []byte {
	if len(v) == 0 {
		return append(dst, "{}"...)
	}
	return append(dst, v...)
}

// MarshalJSON writes the object.
func (v Raw) MarshalJSON() ([]byte, error) { return v.append(nil), nil }

// UnmarshalJSON keeps a copy of an object in canonical form; null gives nil.
func (v *Raw) UnmarshalJSON(b []byte) error {
	*v = nil
	if bytes.Equal(b, []byte("null")) {
		return nil
	}
	var r reader
	if err := r.start(b); err != nil {
		return err
	}
	var space []byte
	if err := r.finish(r.raw(v, &space)); err != nil {
		return err
	}
	return nil
}

// Canonical appends the canonical form of a JSON value to dst (W7): keys sorted bytewise, no white
// space, minimal escapes, and exact integers in plain digits. Other numbers are only stored and
// compared, so they are copied verbatim; those beyond float64 are rejected because clients could
// not read them back. An error is a *FieldError. dst and raw must not overlap, and raw is not
// retained.
func Canonical(dst, raw []byte) ([]byte, error) {
	var r reader
	if err := r.start(raw); err != nil {
		return dst, err
	}
	value, syntax := r.d.Raw()
	if syntax != nil {
		return dst, r.finish(syntaxErr())
	}
	if err := r.finish(nil); err != nil {
		return dst, err
	}
	out, err := canonical(dst, value)
	if err != nil {
		return dst, err
	}
	return out, nil
}

// canonical requires a well-formed value within the depth limit, optionally surrounded by white
// space. Each level rescans its contents, so the cost is O(size × depth).
func canonical(dst, raw []byte) ([]byte, *FieldError) {
	raw = raw[spaceEnd(raw, 0):]
	switch raw[0] {
	case '{':
		return canonicalObject(dst, raw)
	case '[':
		return canonicalArray(dst, raw)
	case '"':
		return appendString(dst, alias(unquote(raw[:stringEnd(raw, 0)+1]))), nil
	case 't', 'f', 'n':
		return append(dst, raw[:valueEnd(raw, 0)]...), nil
	}
	lit := raw[:valueEnd(raw, 0)]
	if v, err := parseInt(lit, 0); err == nil {
		return strconv.AppendInt(dst, v, 10), nil
	}
	if _, err := strconv.ParseFloat(alias(lit), 64); err != nil {
		return dst, fieldErr(KeyInvalidPayload, "", "is a number beyond the range of a double")
	}
	return append(dst, lit...), nil
}

type member struct{ key, value []byte }

// appendMembers appends the members of the well-formed object raw, in order.
func appendMembers(dst []member, raw []byte) []member {
	for i := spaceEnd(raw, 1); raw[i] != '}'; {
		var m member
		m, i = memberAt(raw, i)
		dst = append(dst, m)
	}

	return dst
}

// memberAt returns the member that begins at i, and the index of the next one or of the closing brace.
// In a truncated object, that index is len(raw).
func memberAt(raw []byte, i int) (m member, next int) {
	keyEnd := i + 1 + plainPrefixSize(alias(raw[i+1:]))

	if isPlainKey := keyEnd < len(raw) && raw[keyEnd] == '"'; isPlainKey {
		m.key = raw[i+1 : keyEnd]
	} else if keyEnd = stringEnd(raw, i); keyEnd < len(raw) {
		m.key = unquote(raw[i : keyEnd+1])
	}

	start := spaceEnd(raw, spaceEnd(raw, keyEnd+1)+1) // skip the colon

	end := valueEnd(raw, start)
	if next = spaceEnd(raw, end); next >= len(raw) {
		return member{}, len(raw)
	}

	if raw[next] == ',' {
		next = spaceEnd(raw, next+1)
	}

	m.value = raw[start:end]

	return m, next
}

func canonicalObject(dst, raw []byte) ([]byte, *FieldError) {
	var few [16]member // avoids allocating for typical metadata
	members := appendMembers(few[:0], raw)
	slices.SortFunc(members, func(a, b member) int { return bytes.Compare(a.key, b.key) })
	dst = append(dst, '{')
	for i, m := range members {
		if i > 0 {
			if bytes.Equal(members[i-1].key, m.key) {
				return dst, fieldErr(KeyInvalidPayload, string(m.key), "occurs twice")
			}
			dst = append(dst, ',')
		}
		dst = append(appendString(dst, alias(m.key)), ':')
		var bad *FieldError
		if dst, bad = canonical(dst, m.value); bad != nil {
			return dst, PrefixField(string(m.key), bad)
		}
	}
	return append(dst, '}'), nil
}

func canonicalArray(dst, raw []byte) ([]byte, *FieldError) {
	dst = append(dst, '[')
	i := spaceEnd(raw, 1)
	for n := 0; raw[i] != ']'; n++ {
		end := valueEnd(raw, i)
		if n > 0 {
			dst = append(dst, ',')
		}
		var bad *FieldError
		if dst, bad = canonical(dst, raw[i:end]); bad != nil {
			return dst, PrefixField(IndexPath(n), bad)
		}
		if i = spaceEnd(raw, end); raw[i] == ',' {
			i = spaceEnd(raw, i+1)
		}
	}
	return append(dst, ']'), nil
}

// spaceEnd returns the index of the first non-space byte at or after i.
func spaceEnd(b []byte, i int) int {
	for i < len(b) && (b[i] == ' ' || b[i] == '\n' || b[i] == '\r' || b[i] == '\t') {
		i++
	}
	return i
}

// valueEnd returns the index after the well-formed value that begins at i.
func valueEnd(b []byte, i int) int {
	depth := 0
	for ; i < len(b); i++ {
		switch b[i] {
		case '"':
			i = stringEnd(b, i)
			if depth == 0 {
				return i + 1
			}
		case '{', '[':
			depth++
		case '}', ']':
			if depth == 0 {
				return i // end of the enclosing container
			}
			if depth--; depth == 0 {
				return i + 1
			}
		case ',', ' ', '\n', '\r', '\t':
			if depth == 0 {
				return i
			}
		}
	}
	return i
}

// IndexPath returns the segment of a field path for an array element.
func IndexPath(i int) string { return "[" + strconv.Itoa(i) + "]" }

// unquote decodes a well-formed JSON string. Without escapes, the result aliases quoted.
func unquote(quoted []byte) []byte {
	s := quoted[1 : len(quoted)-1]
	if bytes.IndexByte(s, '\\') < 0 {
		return s
	}
	out := make([]byte, 0, len(s))
	for i := 0; i < len(s); i++ {
		if s[i] != '\\' {
			out = append(out, s[i])
			continue
		}
		if unit, ok := escapedUnit(s[i:]); ok {
			i += 5
			if utf16.IsSurrogate(unit) { // reader.start rejects unpaired surrogates
				low, _ := escapedUnit(s[i+1:])
				unit = utf16.DecodeRune(unit, low)
				i += 6
			}
			out = utf8.AppendRune(out, unit)
			continue
		}
		i++
		out = append(out, unescaped(s[i]))
	}
	return out
}

func unescaped(c byte) byte {
	switch c {
	case 'b':
		return '\b'
	case 'f':
		return '\f'
	case 'n':
		return '\n'
	case 'r':
		return '\r'
	case 't':
		return '\t'
	}
	return c // quote, slash or backslash
}
