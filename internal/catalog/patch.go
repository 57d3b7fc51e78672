package catalog

// Patch is an optional field update: unchanged (the zero value), set, or cleared (JSON null).
// Updates to different fields thus never conflict.
type Patch[T any] struct {
	value T
	set   bool
	clear bool
}

// Set returns a patch that sets the field.
func Set[T any](value T) Patch[T] { return Patch[T]{value: value, set: true} }

// Clear returns a patch that clears the field.
func Clear[T any]() Patch[T] { return Patch[T]{clear: true} }

// IsZero reports whether the field is unchanged, as used by omitzero.
func (p Patch[T]) IsZero() bool { return !p.set && !p.clear }

// Get returns the new value; ok is false when the field is cleared or left alone.
func (p Patch[T]) Get() (value T, ok bool) { return p.value, p.set }

// IsClear reports whether the field is cleared.
func (p Patch[T]) IsClear() bool { return p.clear }

// Apply applies the patch to field, which must not be part of a published object.
func (p Patch[T]) Apply(field *T) {
	if !p.IsZero() {
		*field = p.value
	}
}

// MarshalJSON writes null or the value.
func (p Patch[T]) MarshalJSON() ([]byte, error) {
	if !p.set {
		return []byte("null"), nil
	}
	return marshal(p.value)
}

// UnmarshalJSON reads null as Clear and anything else as Set.
func (p *Patch[T]) UnmarshalJSON(data []byte) error {
	*p = Patch[T]{}
	if string(data) == "null" {
		p.clear = true
		return nil
	}
	p.set = true
	return unmarshal(data, &p.value)
}

// applyTo applies a nonzero patch and appends name to changed.
func (p Patch[T]) applyTo(field *T, name string, changed *[]string) {
	if p.IsZero() {
		return
	}
	*field = p.value // the zero value when cleared
	*changed = append(*changed, name)
}
