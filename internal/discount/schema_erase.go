package discount

import (
	"bytes"
	"encoding/json"

	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/wire"
)

// WithoutTexts returns the metadata that survives customer erasure: numbers, booleans and strings
// enumerated by the schema (eq). Other strings may be personal data. A nil schema enumerates none.
func (s *Schema) WithoutTexts(metadata wire.Raw, named func(objectType string) *Schema) wire.Raw {
	left := s.withoutTexts(metadata, named)
	if left == nil {
		return wire.Raw("{}")
	}

	return left
}

// propertyOf returns nil for a member that the schema lacks.
func (s *Schema) propertyOf(name []byte) *schemaProperty {
	if s != nil {
		if p := s.properties[string(name)]; p != nil && !p.Deleted {
			return p
		}
	}

	return nil
}

// withoutTexts returns nil for a non-object. The members of the result are sorted by key.
func (s *Schema) withoutTexts(object []byte, named func(string) *Schema) []byte {
	decoder := jx.DecodeBytes(object)

	members, err := decoder.ObjIter()
	if err != nil {
		return nil
	}

	var kept map[string]json.RawMessage

	for members.Next() {
		value, err := decoder.Raw()
		if err != nil {
			return nil
		}

		left := s.propertyOf(members.Key()).withoutTexts(bytes.TrimSpace(value), named)
		if left == nil {
			continue
		}

		if kept == nil {
			kept = map[string]json.RawMessage{}
		}
		kept[string(members.Key())] = left
	}

	switch {
	case members.Err() != nil:
		return nil
	case kept == nil:
		return []byte("{}")
	}

	return encoded(kept)
}

// withoutTexts returns nil for an erased string. p may be nil.
func (p *schemaProperty) withoutTexts(value json.RawMessage, named func(string) *Schema) json.RawMessage {
	switch value[0] {
	case '"':
		if p == nil || len(p.Eq) == 0 || p.checkListed("", value) != nil {
			return nil
		}
	case '{':
		var inner *Schema
		if p != nil && p.ObjectType != "" {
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
