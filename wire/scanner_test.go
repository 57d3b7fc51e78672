package wire

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"github.com/go-faster/jx"
)

// scanValue reads any value through the scanner's own iterators.
func scanValue(s *scanner) (value any, ok bool) {
	switch kind := s.Next(); kind {
	case jx.String:
		text, err := s.StrBytes()
		return string(text), err == nil
	case jx.Object, jx.Array:
		object, list, it := map[string]any{}, []any{}, s.iterate()
		for it.Next() {
			if value, ok = scanValue(s); !ok {
				return nil, false
			}
			object[string(it.key)], list = value, append(list, value)
		}
		if kind == jx.Array {
			return list, !it.failed
		}
		return object, !it.failed
	}
	raw, err := s.Raw()
	return decodeAny(raw), err == nil
}

func decodeAny(b []byte) (value any) {
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	if err := d.Decode(&value); err != nil {
		return err
	}
	return value
}

func checkScanner(t *testing.T, body []byte) {
	var r reader
	if r.start(body) != nil {
		return // rejected before scanning
	}
	got, ok := scanValue(&r.d)
	ok = ok && r.finish(nil) == nil
	if ok != json.Valid(r.body) || ok && !reflect.DeepEqual(got, decodeAny(r.body)) {
		t.Errorf("%q: valid %v, value %v", body, ok, got)
	}
}

const scannerSample = `{"a":12,"b":[0, -1.5e2,{},[],null], "c\n":"é\u00e9\"","d":{"e":true,"a name of several words":30}}`

// Every truncation and single-byte edit of the sample is read as encoding/json reads it.
func TestScannerMatchesEncodingJSON(t *testing.T) {
	for i := range len(scannerSample) {
		checkScanner(t, []byte(scannerSample[:i]))
		for _, edit := range append(strings.Split("{}[]\",:\\ \n\x0001-.ex", ""), "") {
			checkScanner(t, []byte(scannerSample[:i]+edit+scannerSample[i:]))
			checkScanner(t, []byte(scannerSample[:i]+edit+scannerSample[i+1:]))
		}
	}
}

func FuzzScanner(f *testing.F) {
	f.Add([]byte(scannerSample))
	f.Fuzz(checkScanner)
}
