package discount

import (
	"encoding/json"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/scrip-engine/scrip/wire"
)

// Schema validates the metadata of an object type. It is immutable and safe for concurrent use.
type Schema struct {
	definedOnly bool
	properties  map[string]*schemaProperty
	names       []string // sorted property names
}

// schemaProperty is one member of metadata.
type schemaProperty struct {
	Type     string `json:"type"`
	Optional bool   `json:"optional"`
	Array    bool   `json:"array"` // a list of such values
	Deleted  bool   `json:"deleted"`
	// ObjectType names another schema, which a value of type object meets.
	ObjectType  string            `json:"object_type"`
	MinLength   *int              `json:"min_length"` // in characters, like the next two
	MaxLength   *int              `json:"max_length"`
	ExactLength *int              `json:"exact_length"`
	Eq          []json.RawMessage `json:"eq"`
	Ne          []json.RawMessage `json:"ne"`
	Lt          json.Number       `json:"lt"`
	Lte         json.Number       `json:"lte"`
	Gt          json.Number       `json:"gt"`
	Gte         json.Number       `json:"gte"`
	// DisplayName and DisplayNames label a consent and do not affect validation.
	DisplayName  string            `json:"display_name"`
	DisplayNames map[string]string `json:"display_names"`
}

// schemaTypes maps property types to their mismatch messages.
var schemaTypes = map[string]string{
	"string": "must be a string", "number": "must be a number", "boolean": "must be true or false", "object": "must be an object",
	"date": "must be a date like 2026-01-31", "datetime": "must be a timestamp like 2026-01-31T12:00:00Z",
	"image_url": "must be a URL that begins with https:// or http://", "geopoint": "must be latitude and longitude, like 48.40, 9.99",
}

// SchemaPropertiesMax limits the validation cost per write.
const SchemaPropertiesMax = 100

// ReadSchema reads the properties of a schema. The error is a *wire.FieldError.
func ReadSchema(properties wire.Raw, definedOnly bool) (*Schema, error) {
	var members map[string]json.RawMessage
	if len(properties) > 0 && json.Unmarshal(properties, &members) != nil {
		return nil, badFilter("properties", "must be an object")
	}
	if len(members) > SchemaPropertiesMax {
		return nil, badFilter("properties", "has more than "+strconv.Itoa(SchemaPropertiesMax)+" members")
	}
	s := &Schema{definedOnly: definedOnly, properties: map[string]*schemaProperty{}, names: slices.Sorted(maps.Keys(members))}
	for _, name := range s.names {
		p, at := new(schemaProperty), "properties."+name
		if err := decodeStrictly(members[name], p); err != nil {
			return nil, badFilter(at, "cannot be read: "+describeJSONError(err))
		}
		if schemaTypes[p.Type] == "" {
			return nil, badFilter(at+".type", "is "+quoted(p.Type)+"; valid values: "+strings.Join(slices.Sorted(maps.Keys(schemaTypes)), ", "))
		}
		s.properties[name] = p
	}
	return s, nil
}

// Check validates metadata. named resolves the schemas of nested objects, which are unconstrained
// without one. An error is a *wire.FieldError under path.
func (s *Schema) Check(path string, metadata wire.Raw, named func(objectType string) *Schema) error {
	return s.check(path, metadata, named)
}

func (s *Schema) check(path string, object []byte, named func(string) *Schema) error {
	var members map[string]json.RawMessage
	if len(object) > 0 && json.Unmarshal(object, &members) != nil {
		return badFilter(path, "must be an object")
	}
	for _, name := range s.names {
		p, value := s.properties[name], members[name]
		switch there := len(value) > 0 && string(value) != "null"; {
		case there && !p.Deleted:
			if err := p.check(path+"."+name, value, named); err != nil {
				return err
			}
		case !there && !p.Optional && !p.Deleted:
			return badFilter(path+"."+name, "is required by the metadata schema")
		}
	}
	if !s.definedOnly {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(members)) {
		if p := s.properties[name]; (p == nil || p.Deleted) && string(members[name]) != "null" {
			return badFilter(path+"."+name, "is not in the metadata schema"+didYouMean(name, s.names))
		}
	}
	return nil
}

func (p *schemaProperty) check(path string, value []byte, named func(string) *Schema) error {
	if !p.Array {
		return p.checkOne(path, value, named)
	}
	var list []json.RawMessage
	if json.Unmarshal(value, &list) != nil {
		return badFilter(path, "must be a list, according to the metadata schema")
	}
	for i := range list {
		if err := p.checkOne(path+"["+strconv.Itoa(i)+"]", list[i], named); err != nil {
			return err
		}
	}
	return nil
}

func (p *schemaProperty) checkOne(path string, value []byte, named func(string) *Schema) error {
	if !p.hasType(value) {
		return badFilter(path, schemaTypes[p.Type]+", according to the metadata schema")
	}
	switch p.Type {
	case "object":
		if s := named(p.ObjectType); p.ObjectType != "" && s != nil {
			return s.check(path, value, func(string) *Schema { return nil }) // one level, as in the API
		}
	case "string":
		return p.checkText(path, value)
	case "number":
		return p.checkNumber(path, value)
	}
	return nil
}

func (p *schemaProperty) hasType(value []byte) bool {
	text, isText := "", value[0] == '"'
	if isText && json.Unmarshal(value, &text) != nil {
		return false
	}
	switch p.Type {
	case "string":
		return isText
	case "number":
		_, ok := readNumber(string(value))
		return ok
	case "boolean":
		return string(value) == "true" || string(value) == "false"
	case "object":
		return value[0] == '{'
	case "date":
		_, err := time.Parse(time.DateOnly, text)
		return err == nil
	case "datetime":
		_, err := wire.ParseTime(text)
		return err == nil
	case "image_url":
		address, err := url.Parse(text)
		return err == nil && (address.Scheme == "https" || address.Scheme == "http") && address.Host != ""
	}
	latitude, longitude, both := strings.Cut(text, ",")
	return both && isDegree(latitude, 90) && isDegree(longitude, 180)
}

func isDegree(text string, limit float64) bool {
	n, err := strconv.ParseFloat(strings.TrimSpace(text), 64)
	return err == nil && n >= -limit && n <= limit
}

func (p *schemaProperty) checkText(path string, value []byte) error {
	var text string
	if json.Unmarshal(value, &text) != nil {
		return badFilter(path, schemaTypes[p.Type])
	}
	length := utf8.RuneCountInString(text)
	switch {
	case p.MinLength != nil && length < *p.MinLength:
		return badFilter(path, "must have at least "+strconv.Itoa(*p.MinLength)+" characters, according to the metadata schema")
	case p.MaxLength != nil && length > *p.MaxLength:
		return badFilter(path, "must have at most "+strconv.Itoa(*p.MaxLength)+" characters, according to the metadata schema")
	case p.ExactLength != nil && length != *p.ExactLength:
		return badFilter(path, "must have "+strconv.Itoa(*p.ExactLength)+" characters, according to the metadata schema")
	}
	return p.checkListed(path, value)
}

func (p *schemaProperty) checkNumber(path string, value []byte) error {
	n, _ := readNumber(string(value))
	for _, bound := range [...]struct {
		limit json.Number
		holds func(order int) bool
		words string
	}{
		{p.Lt, func(order int) bool { return order < 0 }, "less than "},
		{p.Lte, func(order int) bool { return order <= 0 }, "at most "},
		{p.Gt, func(order int) bool { return order > 0 }, "more than "},
		{p.Gte, func(order int) bool { return order >= 0 }, "at least "},
	} {
		if limit, ok := readNumber(bound.limit.String()); ok && !bound.holds(n.compare(limit)) {
			return badFilter(path, "must be "+bound.words+bound.limit.String()+", according to the metadata schema")
		}
	}
	return p.checkListed(path, value)
}

// checkListed checks a value against Eq and Ne.
func (p *schemaProperty) checkListed(path string, raw []byte) error {
	v, ok := readValue(raw)
	among := func(list []json.RawMessage) bool {
		return slices.ContainsFunc(list, func(element json.RawMessage) bool {
			w, known := readValue(element)
			return ok && known && v.equals(&w)
		})
	}
	if len(p.Eq) > 0 && !among(p.Eq) || among(p.Ne) {
		return badFilter(path, "is not one of the values allowed by the metadata schema")
	}
	return nil
}

// WithoutRequired returns a copy of the schema in which every property is optional.
func (s *Schema) WithoutRequired() *Schema {
	relaxed := *s
	relaxed.properties = maps.Clone(s.properties)

	for _, name := range s.names {
		optional := *s.properties[name]
		optional.Optional = true
		relaxed.properties[name] = &optional
	}

	return &relaxed
}
