package spreadsheet

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"strconv"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/internal/coupon"
)

// xmlReader parses the XML subset used by XLSX, without DOCTYPE. encoding/xml is ten times slower
// and does not bound text.
type xmlReader struct {
	in          *bufio.Reader // its buffer size limits text length
	tag         bool          // "<" was consumed
	selfClosing bool
	name        []byte
	long        []byte // scratch for tokens containing ">"
}

type nodeKind uint8

const (
	nodeText nodeKind = iota
	nodeBegin
	nodeEnd
)

// node is valid until the next read.
type node struct {
	kind  nodeKind
	name  []byte // without namespace prefix
	attrs []byte
	text  []byte
}

func newXMLReader(in io.Reader) *xmlReader {
	return &xmlReader{in: bufio.NewReaderSize(in, coupon.CSVLineBytesMax)}
}

func (x *xmlReader) next() (node, error) {
	if x.selfClosing {
		x.selfClosing = false
		return node{kind: nodeEnd, name: x.name}, nil
	}
	for {
		if !x.tag {
			text, err := x.until('<')
			if err != nil && (!errors.Is(err, io.EOF) || len(bytes.TrimSpace(text)) > 0) {
				return node{}, unexpectedEOF(err)
			}
			if err != nil {
				return node{}, io.EOF
			}
			if x.tag = true; len(text) > 1 {
				text, err = decodeEntities(text[:len(text)-1])
				return node{kind: nodeText, text: text}, err
			}
		}
		x.tag = false
		found, ok, err := x.readTag()
		if err != nil || ok {
			return found, err
		}
	}
}

func (x *xmlReader) until(end byte) ([]byte, error) {
	text, err := x.in.ReadSlice(end)
	if errors.Is(err, bufio.ErrBufferFull) {
		err = errors.New("a cell exceeds the maximum row length")
	}
	return text, err
}

func unexpectedEOF(err error) error {
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}

// readTag parses the token after "<". ok is false for comments and declarations.
func (x *xmlReader) readTag() (found node, ok bool, err error) {
	tag, err := x.until('>')
	if err != nil {
		return node{}, false, unexpectedEOF(err)
	}
	switch tag[0] {
	case '!':
		return x.readSpecial(tag)
	case '?':
		return node{}, false, nil
	case '/':
		return node{kind: nodeEnd, name: local(bytes.TrimSpace(tag[1 : len(tag)-1]))}, true, nil
	}
	if bytes.IndexByte(tag, '"') >= 0 || bytes.IndexByte(tag, '\'') >= 0 {
		if tag, err = x.completeTag(tag); err != nil {
			return node{}, false, err
		}
	}
	if tag = tag[:len(tag)-1]; len(tag) > 0 && tag[len(tag)-1] == '/' {
		x.selfClosing, tag = true, tag[:len(tag)-1]
	}
	end := bytes.IndexAny(tag, " \t\r\n")
	if end < 0 {
		end = len(tag)
	}
	found = node{kind: nodeBegin, name: local(tag[:end]), attrs: tag[end:]}
	if len(found.name) == 0 || bytes.IndexByte(tag[:end], '<') >= 0 {
		return node{}, false, errors.New("an element has no name")
	}
	if x.selfClosing {
		x.name = append(x.name[:0], found.name...)
	}
	return found, true, nil
}

// completeTag extends a tag whose ">" was inside an attribute.
func (x *xmlReader) completeTag(tag []byte) ([]byte, error) {
	for from, quote := 0, byte(0); ; {
		for _, c := range tag[from:] {
			if quote == 0 && (c == '"' || c == '\'') {
				quote = c
			} else if c == quote {
				quote = 0
			}
		}
		if quote == 0 {
			return tag, nil
		}
		if from == 0 {
			x.long = append(x.long[:0], tag...)
		}
		more, err := x.until('>')
		if err != nil {
			return nil, unexpectedEOF(err)
		}
		if from = len(x.long); from > coupon.CSVLineBytesMax {
			return nil, errors.New("an element is too long")
		}
		x.long = append(x.long, more...)
		tag = x.long
	}
}

// readSpecial reads a comment or CDATA section.
func (x *xmlReader) readSpecial(tag []byte) (found node, ok bool, err error) {
	const comment, text = "!--", "![CDATA["
	begin, end := comment, "-->"
	if bytes.HasPrefix(tag, []byte(text)) {
		begin, end = text, "]]>"
	} else if !bytes.HasPrefix(tag, []byte(comment)) {
		return node{}, false, errors.New("it has a DOCTYPE")
	}
	x.long = append(x.long[:0], tag[len(begin):]...)
	for !bytes.HasSuffix(x.long, []byte(end)) {
		more, err := x.until('>')
		if err != nil {
			return node{}, false, unexpectedEOF(err)
		}
		if x.long = append(x.long, more...); len(x.long) > coupon.CSVLineBytesMax {
			return node{}, false, errors.New("a string is too long")
		}
	}
	return node{kind: nodeText, text: x.long[:len(x.long)-len(end)]}, begin == text, nil
}

func local(name []byte) []byte { return name[bytes.IndexByte(name, ':')+1:] }

// attr returns an attribute by local name, or "".
func (n *node) attr(name string) string {
	for rest := n.attrs; ; {
		at := bytes.IndexByte(rest, '=')
		if at < 0 {
			return ""
		}
		own := local(bytes.TrimSpace(rest[:at]))
		rest = bytes.TrimLeft(rest[at+1:], " \t\r\n")
		if len(rest) == 0 {
			return ""
		}
		end := bytes.IndexByte(rest[1:], rest[0])
		if end < 0 {
			return ""
		}
		if string(own) == name {
			value, _ := decodeEntities(rest[1 : end+1]) // invalid entities are tolerated
			return string(value)
		}
		rest = rest[end+2:]
	}
}

// decodeEntities decodes entities and normalizes newlines. It may modify text.
func decodeEntities(text []byte) ([]byte, error) {
	if !utf8.Valid(text) {
		return text, errors.New("it is not in UTF-8")
	}
	if bytes.IndexByte(text, '\r') >= 0 {
		text = bytes.ReplaceAll(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), []byte("\r"), []byte("\n"))
	}
	from := bytes.IndexByte(text, '&')
	if from < 0 {
		return text, nil
	}
	out := text[:from]
	for rest := text[from:]; len(rest) > 0; {
		if rest[0] != '&' {
			n := bytes.IndexByte(rest, '&')
			if n < 0 {
				n = len(rest)
			}
			out, rest = append(out, rest[:n]...), rest[n:]
			continue
		}
		end := bytes.IndexByte(rest, ';')
		c, ok := escapeOf(rest[1:max(end, 1)])
		if !ok {
			return text, fmt.Errorf("%.10q is not a valid XML entity", rest)
		}
		out, rest = utf8.AppendRune(out, c), rest[end+1:]
	}
	return out, nil
}

func escapeOf(name []byte) (c rune, ok bool) {
	switch string(name) {
	case "amp":
		return '&', true
	case "lt":
		return '<', true
	case "gt":
		return '>', true
	case "quot":
		return '"', true
	case "apos":
		return '\'', true
	}
	if len(name) < 2 || name[0] != '#' {
		return 0, false
	}
	digits, base := name[1:], 10
	if digits[0] == 'x' {
		digits, base = digits[1:], 16
	}
	n, err := strconv.ParseUint(string(digits), base, 31)
	return rune(n), err == nil && utf8.ValidRune(rune(n))
}
