package wire

import "strings"

// Members indexes the top level of a JSON object for repeated lookups. Values alias the input.
type Members struct{ list []member }

// Read indexes a well-formed object. Other values have no members.
func (m *Members) Read(object []byte) {
	m.list = m.list[:0]
	if len(object) > 0 && object[0] == '{' {
		m.list = appendMembers(m.list, object)
	}
}

// At returns the value at a path such as "gift.balance", or nil. Keys may contain dots.
func (m *Members) At(path string) []byte { return lookupPath(m.list, path) }

func lookupPath(list []member, path string) []byte {
	for i := range list {
		rest, begins := strings.CutPrefix(path, string(list[i].key))
		switch value := list[i].value; {
		case !begins:
		case rest == "":
			return value
		case rest[0] == '.' && value[0] == '{':
			if found := lookupPath(appendMembers(nil, value), rest[1:]); found != nil {
				return found
			}
		}
	}
	return nil
}

// AppendObject appends the response encoding of v.
func AppendObject(dst []byte, v any) ([]byte, error) { return appendElement(dst, v) }

// AppendText appends text as a JSON string.
func AppendText(dst []byte, text string) []byte { return appendString(dst, text) }
