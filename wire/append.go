package wire

import (
	"maps"
	"slices"
	"strconv"
	"unsafe"
)

// writer appends one JSON value. Field names are constants and are not escaped.
type writer struct {
	buf []byte

	order              *OrderCalculated // the last order written
	orderFrom, orderTo int              // its position in buf
}

// appendOrderCalculated writes an order. Responses repeat their order, so a repetition is copied.
func (w *writer) appendOrderCalculated(o *OrderCalculated) {
	if o == w.order {
		w.buf = append(w.buf, w.buf[w.orderFrom:w.orderTo]...)
		return
	}
	from := len(w.buf)
	o.append(w)
	w.order, w.orderFrom, w.orderTo = o, from, len(w.buf)
}

// closeObject completes an object whose fields begin at start, each with a leading comma.
func closeObject(b []byte, start int) []byte {
	if len(b) == start {
		return append(b, "{}"...)
	}
	b[start] = '{'
	return append(b, '}')
}

func (w *writer) open()  { w.buf = append(w.buf, '{') }
func (w *writer) close() { w.buf = append(w.buf, '}') }

func (w *writer) comma() {
	if last := w.buf[len(w.buf)-1]; last != '{' && last != '[' {
		w.buf = append(w.buf, ',')
	}
}

func (w *writer) name(name string) {
	w.comma()
	w.buf = append(w.buf, '"')
	w.buf = append(w.buf, name...)
	w.buf = append(w.buf, '"', ':')
}

// openField begins an object-valued field, openList an array-valued one.
func (w *writer) openField(name string) { w.name(name); w.open() }
func (w *writer) openList(name string)  { w.name(name); w.buf = append(w.buf, '[') }
func (w *writer) closeList()            { w.buf = append(w.buf, ']') }

func (w *writer) str(name, v string) {
	w.name(name)
	w.buf = appendString(w.buf, v)
}

func (w *writer) optStr(name, v string) {
	if v != "" {
		w.str(name, v)
	}
}

func (w *writer) int(name string, v int64) {
	w.name(name)
	w.buf = appendInt(w.buf, v)
}

func (w *writer) optInt(name string, v Opt[int64]) {
	if v.Set {
		w.name(name)
		w.buf = appendOptInt(w.buf, v)
	}
}

func (w *writer) bool(name string, v bool) {
	w.name(name)
	w.buf = strconv.AppendBool(w.buf, v)
}

func (w *writer) ifTrue(name string, v bool) {
	if v {
		w.bool(name, true)
	}
}

func (w *writer) optBool(name string, v Opt[bool]) {
	if v, ok := v.Get(); ok {
		w.bool(name, v)
	}
}

func (w *writer) optTime(name string, v Time) {
	if v != 0 {
		w.name(name)
		w.buf = appendQuotedTime(w.buf, v)
	}
}

func (w *writer) optRaw(name string, v Raw) {
	if len(v) > 0 {
		w.name(name)
		w.buf = appendRaw(w.buf, v)
	}
}

// key is like name but escapes its argument.
func (w *writer) key(name string) {
	w.comma()
	w.buf = append(appendString(w.buf, name), ':')
}

func sortedKeys[V any](m map[string]V) []string { return slices.Sorted(maps.Keys(m)) }

// alias views b as a string without copying. The string lives as long as b is
// not written to; see Ownership in the package documentation.
func alias(b []byte) string {
	return unsafe.String(unsafe.SliceData(b), len(b))
}
