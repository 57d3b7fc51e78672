package wire

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"unicode/utf8"
)

// reader decodes one body. Handwritten and reflective decoders share it, so each JSON rule is
// implemented once.
type reader struct {
	d    scanner
	body []byte

	ownsBody bool // metadata may alias the body, as strings always do

	line    int          // current order line
	lineID  int          // offset of the value of its id, or 0
	amounts []lineAmount // deferred line amounts

	ignoredLimit string // path of the first field for which isIgnoredLimit holds

	skipped       []skippedField
	orderCustomer *orderCustomer // nil unless the order names one
}

// start runs whole-body checks and resets r to body. An empty body counts as {}, since the SDK
// sends none if all fields are optional.
func (r *reader) start(body []byte) *FieldError {
	if err := r.startShallow(body); err != nil {
		return err
	}

	if r.d.isTooDeep() {
		return depthErr()
	}

	return nil
}

// startShallow is start for a decoder that does not recurse. The depth is then only checked if the body
// has a value that the decoder does not read itself.
func (r *reader) startShallow(body []byte) *FieldError {
	if len(bytes.TrimLeft(body, " \t\r\n")) == 0 {
		body = emptyObject
	}
	r.body = body
	r.d = scanner{buf: body, isDepthUnchecked: true}
	if !utf8.Valid(body) {
		return fieldErr(KeyInvalidPayload, "", "the body is not valid UTF-8")
	}
	if bytes.Contains(body, unicodeEscape) && loneSurrogate(body) {
		return fieldErr(KeyInvalidPayload, "", "the body has an unpaired surrogate in a string")
	}
	return nil
}

var (
	emptyObject   = []byte("{}")
	openBrace     = []byte("{")
	openBracket   = []byte("[")
	unicodeEscape = []byte(`\u`)
)

// finish rejects trailing data and adds the position to a syntax error.
func (r *reader) finish(err *FieldError) *FieldError {
	if err == nil {
		if r.d.Skip() == io.EOF {
			return nil
		}
		err = syntaxErr()
	}
	if r.d.isTooDeep() {
		return depthErr()
	}
	if err.syntax {
		err.Message = "is not valid JSON" + position(r.body)
		if err.Field == "" {
			err.Message = "the body " + err.Message
		}
	}
	return err
}

func syntaxErr() *FieldError {
	return &FieldError{Key: KeyInvalidPayload, Message: "is not valid JSON", syntax: true}
}

func depthErr() *FieldError {
	return fieldErr(KeyInvalidPayload, "", "the body is nested deeper than %d levels", DepthMax)
}

// position describes where the standard library finds the body malformed.
func position(body []byte) string {
	var raw json.RawMessage
	var bad *json.SyntaxError
	if !errors.As(json.Unmarshal(body, &raw), &bad) {
		return ""
	}
	before := body[:min(bad.Offset, int64(len(body)))]
	line := bytes.Count(before, []byte("\n")) + 1
	column := len(before) - bytes.LastIndexByte(before, '\n') - 1
	return fieldErr("", "", " (line %d, column %d: %v)", line, column, bad).Message
}

// exceedsDepthMax tolerates malformed JSON, which is rejected later.
func exceedsDepthMax(body []byte) bool {
	if bytes.Count(body, openBrace)+bytes.Count(body, openBracket) <= DepthMax {
		return false
	}

	depth := 0
	for i := 0; i < len(body); i++ {
		switch body[i] {
		case '"':
			i = stringEnd(body, i)
		case '{', '[':
			if depth++; depth > DepthMax {
				return true
			}
		case '}', ']':
			depth--
		}
	}
	return false
}

// stringEnd returns the index of the quote that closes the string at i, or the
// end of the body.
func stringEnd(body []byte, i int) int {
	i++
	i += plainPrefixSize(alias(body[i:]))

	for ; i < len(body) && body[i] != '"'; i++ {
		if body[i] == '\\' {
			i++
		}
	}
	return i
}

// loneSurrogate reports whether body escapes an unpaired surrogate. Decoding would replace it with
// U+FFFD, making distinct codes equal.
func loneSurrogate(body []byte) bool {
	for i := 0; i < len(body); i++ {
		if body[i] != '\\' {
			continue
		}
		unit, ok := escapedUnit(body[i:])
		if !ok {
			i++ // another escape, or malformed: skip the escaped byte
			continue
		}
		i += 5
		if unit < 0xd800 || unit > 0xdfff {
			continue
		}
		low, ok := escapedUnit(body[i+1:])
		if unit >= 0xdc00 || !ok || low < 0xdc00 || low > 0xdfff {
			return true
		}
		i += 6
	}
	return false
}

// escapedUnit reads the \uXXXX at the start of b.
func escapedUnit(b []byte) (rune, bool) {
	if len(b) < 6 || b[0] != '\\' || b[1] != 'u' {
		return 0, false
	}
	var unit rune
	for _, c := range b[2:6] {
		switch {
		case c >= '0' && c <= '9':
			unit = unit<<4 | rune(c-'0')
		case c|0x20 >= 'a' && c|0x20 <= 'f':
			unit = unit<<4 | rune(c|0x20-'a'+10)
		default:
			return 0, false
		}
	}
	return unit, true
}
