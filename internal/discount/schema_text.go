package discount

import (
	"encoding/json"
	"strings"
)

// FromText converts a file cell to the property's type. Undefined or mismatched values stay
// strings, for Check to validate.
func (s *Schema) FromText(name, text string) json.RawMessage {
	quoted := func(text string) json.RawMessage {
		value, err := json.Marshal(text)
		if err != nil {
			panic("encode string: " + err.Error())
		}
		return value
	}
	var p *schemaProperty
	if s != nil {
		p = s.properties[name]
	}
	if p == nil {
		return quoted(text)
	}
	convert := func(text string) json.RawMessage {
		text = strings.TrimSpace(text)
		switch p.Type {
		case "number", "boolean", "object":
			if raw := json.RawMessage(text); json.Valid(raw) && p.hasType(raw) {
				return raw
			}
		}
		return quoted(text)
	}
	if !p.Array {
		return convert(text)
	}
	var list []json.RawMessage
	for part := range strings.SplitSeq(text, ",") {
		list = append(list, convert(part))
	}
	value, err := json.Marshal(list)
	if err != nil {
		return quoted(text)
	}
	return value
}
