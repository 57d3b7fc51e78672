package lists

import (
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// textField omits the empty string.
func textField[O any](get func(*O) string) appendField[O] {
	return func(dst []byte, object *O) []byte {
		if text := get(object); text != "" {
			return wire.AppendText(dst, text)
		}

		return dst
	}
}

// flagField omits false.
func flagField[O any](get func(*O) bool) appendField[O] {
	return func(dst []byte, object *O) []byte {
		if get(object) {
			return append(dst, "true"...)
		}

		return dst
	}
}

// timeField omits zero.
func timeField[O any](get func(*O) int64) appendField[O] {
	return func(dst []byte, object *O) []byte {
		if at := get(object); at != 0 {
			return append(wire.AppendTime(append(dst, '"'), wire.Time(at)), '"')
		}

		return dst
	}
}

// documentFields returns the direct fields that products and tiers have in common.
func documentFields() map[string]appendField[catalog.Document] {
	return map[string]appendField[catalog.Document]{
		"id":         textField(func(d *catalog.Document) string { return d.ID }),
		"created_at": timeField(func(d *catalog.Document) int64 { return d.Created }),
		"updated_at": timeField(func(d *catalog.Document) int64 { return int64(domain.ChangedAt(d)) }),
	}
}

// AppendStates appends the value of StateMember. Its first element is the value of active.
func AppendStates(dst []byte, active bool, start, end wire.Time, now int64) []byte {
	if active {
		dst = append(dst, `[true,"enabled"`...)
	} else {
		dst = append(dst, `[false,"disabled"`...)
	}

	switch {
	case end != 0 && int64(end) <= now:
		dst = append(dst, `,"expired"`...)
	case int64(start) > now:
		dst = append(dst, `,"before_start"`...)
	case active:
		dst = append(dst, `,"active"`...)
	}

	return append(dst, ']')
}
