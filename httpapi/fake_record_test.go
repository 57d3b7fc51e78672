package httpapi

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/scrip-engine/scrip/engine"
)

// record logs a call of a generated method with all its arguments, as in
// `UpdateSink sink_1 {Name:ERP} in project 2`.
func (f *fake) record(c engine.Call, method string, args ...any) error {
	var words []any
	for _, arg := range args {
		words = append(words, describeValue(reflect.ValueOf(arg)))
	}

	if c.Caller.Project > 1 {
		words = append(words, "in project", c.Caller.Project)
	}

	return f.saw(c, method, words...)
}

// describeValue is like the verb %+v, but follows pointers and omits zero fields.
func describeValue(v reflect.Value) string {
	switch v.Kind() {
	case reflect.Invalid:
		return "nil"
	case reflect.Pointer:
		return describeValue(v.Elem())
	case reflect.Struct:
		return describeStruct(v)
	case reflect.Slice:
		if v.Type().Elem().Kind() == reflect.Uint8 {
			return string(v.Bytes())
		}

		items := make([]string, v.Len())
		for i := range items {
			items[i] = describeValue(v.Index(i))
		}
		return "[" + strings.Join(items, " ") + "]"
	}

	return fmt.Sprint(v)
}

func describeStruct(v reflect.Value) string {
	if strings.HasPrefix(v.Type().Name(), "Opt[") {
		return describeValue(v.FieldByName("Value"))
	}

	var fields []string
	for _, field := range reflect.VisibleFields(v.Type()) {
		value := v.FieldByIndex(field.Index)
		if field.IsExported() && !field.Anonymous && !value.IsZero() {
			fields = append(fields, field.Name+":"+describeValue(value))
		}
	}

	return "{" + strings.Join(fields, " ") + "}"
}
