package wire

import (
	"bytes"
	"slices"
)

// Most metadata is a flat object of ASCII strings, booleans and small integers, without white space.
// Its members are already canonical, so one pass finds them and they only need sorting. As in
// order_plain.go, the general decoder handles everything else.

// plainMembersMax keeps the members of a plain object on the stack.
const plainMembersMax = 8

// plainRaw is reader.raw for a plain object. It reports false, and consumes nothing, for any other.
func (r *reader) plainRaw(dst *Raw, space *[]byte) bool {
	text := r.d.buf[r.d.pos:]

	var few [plainMembersMax]member

	members, size := plainMembers(few[:0], text)
	if size == 0 {
		return false
	}

	if hasAscendingKeys(members) && r.ownsBody {
		*dst = text[:size:size]
		r.d.pos += size

		return true
	}

	slices.SortFunc(members, func(a, b member) int { return bytes.Compare(a.key, b.key) })
	if !hasAscendingKeys(members) {
		return false // a key occurs twice
	}

	start := len(*space)
	*space = appendPlainObject(slices.Grow(*space, size), members)
	*dst = slices.Clip((*space)[start:])
	r.d.pos += size

	return true
}

func hasAscendingKeys(members []member) bool {
	for i := 1; i < len(members); i++ {
		if bytes.Compare(members[i-1].key, members[i].key) >= 0 {
			return false
		}
	}

	return true
}

// appendPlainObject requires at least one member.
func appendPlainObject(dst []byte, members []member) []byte {
	separator := byte('{')

	for _, m := range members {
		dst = append(append(dst, separator, '"'), m.key...)
		dst = append(append(dst, '"', ':'), m.value...)
		separator = ','
	}

	return append(dst, '}')
}

// plainMembers appends the members of the object that text starts with. The size is 0 if the object is
// empty or not plain.
func plainMembers(dst []member, text []byte) (members []member, size int) {
	for rest := text[1:]; len(dst) < plainMembersMax; {
		keySize := plainStringSize(rest)
		if keySize == 0 || keySize == len(rest) || rest[keySize] != ':' {
			break
		}

		key, value := rest[1:keySize-1], rest[keySize+1:]

		valueSize := plainValueSize(value)
		if valueSize == 0 || valueSize == len(value) {
			break
		}

		dst = append(dst, member{key, value[:valueSize]})
		rest = value[valueSize+1:]

		if separator := value[valueSize]; separator == '}' {
			return dst, len(text) - len(rest)
		} else if separator != ',' {
			break
		}
	}

	return nil, 0
}

// plainValueSize returns the size of the plain value that text starts with, or 0.
func plainValueSize(text []byte) int {
	if size := plainStringSize(text); size > 0 {
		return size
	}

	for _, literal := range [...]string{"true", "false"} {
		if bytes.HasPrefix(text, []byte(literal)) {
			return len(literal)
		}
	}

	var unused Opt[int64]

	return plainAmount(&unused, alias(text))
}

// plainStringSize returns the size, with quotes, of the unescaped ASCII string that text starts with, or 0.
func plainStringSize(text []byte) int {
	if len(text) == 0 || text[0] != '"' {
		return 0
	}

	end := 1 + plainPrefixSize(alias(text[1:]))
	if end == len(text) || text[end] != '"' {
		return 0
	}

	return end + 1
}
