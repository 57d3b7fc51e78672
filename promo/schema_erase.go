package promo

import (
	"bytes"
	"encoding/json"

	"github.com/scrip-engine/scrip/wire"
)

// WithoutTexts returns the metadata that survives customer erasure: numbers, booleans and strings
// enumerated by the schema (eq). Other strings may be personal data. A nil schema enumerates none.
func (s *Schema) WithoutTexts(metadata wire.Raw, named func(objectType string) *Schema) wire.Raw {
	left := s.withoutTexts(json.RawMessage(metadata), named)
	if left == nil {
		return wire.Raw("{}")
	}
	return wire.Raw(left)
}

// withoutTexts returns nil for a non-object.
func (s *Schema) withoutTexts(object json.RawMessage, named func(string) *Schema) json.RawMessage {
	var members map[string]json.RawMessage
	if json.Unmarshal(object, &members) != nil {
		return nil
	}
	for name, value := range members { // order: members are independent
		p := new(schemaProperty)
		if s != nil && s.properties[name] != nil && !s.properties[name].Deleted {
			p = s.properties[name]
		}
		if left := p.withoutTexts(value, named); left != nil {
			members[name] = left
		} else {
			delete(members, name)
		}
	}
	return encoded(members)
}

// withoutTexts returns nil for an erased string.
func (p *schemaProperty) withoutTexts(value json.RawMessage, named func(string) *Schema) json.RawMessage {
	switch value[0] {
	case '"':
		if len(p.Eq) == 0 || p.checkListed("", value) != nil {
			return nil
		}
	case '{':
		var inner *Schema
		if p.ObjectType != "" {
			inner = named(p.ObjectType)
		}
		return inner.withoutTexts(value, func(string) *Schema { return nil }) // one level, as in Check
	case '[':
		var list []json.RawMessage
		if json.Unmarshal(value, &list) != nil {
			return nil
		}
		left := []json.RawMessage{}
		for _, element := range list {
			if element = p.withoutTexts(element, named); element != nil {
				left = append(left, element)
			}
		}
		return encoded(left)
	}
	return value
}

// encoded marshals v without HTML escaping.
func encoded(v any) json.RawMessage {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	if e.Encode(v) != nil {
		return nil
	}
	return bytes.TrimSuffix(b.Bytes(), []byte("\n"))
}
