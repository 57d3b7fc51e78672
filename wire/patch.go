package wire

import (
	"bytes"
	"iter"
)

// Patch returns v with the keys of change merged in. A null value removes its key.
func (v Raw) Patch(change Raw) Raw { return v.merge(change, true) }

// Fill is like Patch but ignores nulls.
func (v Raw) Fill(change Raw) Raw { return v.merge(change, false) }

// merge merges two lists that are sorted by their keys.
func (v Raw) merge(change Raw, nullRemoves bool) Raw {
	current, patch := v.members(), change.members()
	w := writer{}
	w.open()
	for len(current) > 0 || len(patch) > 0 {
		order := -1
		switch {
		case len(current) == 0:
			order = 1
		case len(patch) > 0:
			order = bytes.Compare(current[0].key, patch[0].key)
		}
		if order < 0 {
			w.member(current[0])
			current = current[1:]
			continue
		}
		item, null := patch[0], string(patch[0].value) == "null"
		if patch = patch[1:]; order == 0 {
			if null && !nullRemoves {
				item, null = current[0], false
			}
			current = current[1:]
		}
		if !null {
			w.member(item)
		}
	}
	w.close()
	if len(w.buf) == len("{}") {
		return nil
	}
	return w.buf
}

// Field returns the value of one key, as canonical JSON.
func (v Raw) Field(name string) (value []byte, ok bool) {
	for key, value := range v.All() {
		if string(key) == name {
			return value, true
		}
	}

	return nil, false
}

// All yields the keys of the object, with their values as JSON. Both may alias v.
func (v Raw) All() iter.Seq2[[]byte, []byte] {
	return func(yield func(key, value []byte) bool) {
		if len(v) == 0 || v[0] != '{' {
			return
		}

		for i := spaceEnd(v, 1); i < len(v) && v[i] == '"'; {
			var m member
			if m, i = memberAt(v, i); m.value == nil || !yield(m.key, m.value) {
				return
			}
		}
	}
}

func (v Raw) members() []member {
	if len(v) == 0 {
		return nil
	}
	return appendMembers(nil, v)
}

// member writes a member whose value is canonical.
func (w *writer) member(m member) {
	w.comma()
	w.buf = append(appendString(w.buf, alias(m.key)), ':')
	w.buf = append(w.buf, m.value...)
}
