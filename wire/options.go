package wire

import (
	"slices"

	"github.com/go-faster/jx"
)

// Values of Options.ApplicationMode and of StackingRules.ApplicationMode.
const (
	ModeAll     = "ALL"     // one redeemable that is refused refuses all
	ModePartial = "PARTIAL" // it is left out, and the others are applied
)

// Options are what a request wants of the answer, and how it wants to be treated.
type Options struct {
	Expand []string `json:"expand,omitempty"`
	// ApplicationMode is ours: it stands in for that of the project's stacking rules.
	ApplicationMode string `json:"application_mode,omitempty" enum:"ALL,PARTIAL"`
}

// IsZero reports that nothing is wanted.
func (o Options) IsZero() bool { return len(o.Expand) == 0 && o.ApplicationMode == "" }

var (
	optionsFields    = fieldNames{"expand", "application_mode"}
	expandOptions    = []string{"order", "redeemable", "redemption", "category", "validation_rules"}
	applicationModes = []string{ModeAll, ModePartial}
)

func (o *Options) decode(r *reader) *FieldError {
	f := r.object(optionsFields)
	for f.next() {
		if f.index == 1 {
			f.done(r.enum(&o.ApplicationMode, applicationModes))
			continue
		}
		list := r.array(len(expandOptions))
		for list.next() {
			o.Expand = append(o.Expand, "")
			list.done(r.enum(&o.Expand[list.index], expandOptions))
		}
		f.done(list.err)
	}
	return f.err
}

// Identifiers are names and what a request says for each. Null and "" say nothing:
// a shop that does not know the device must not have all such customers counted as
// one.
type Identifiers map[string]string

func (v *Identifiers) decode(r *reader) *FieldError {
	if got := r.d.Next(); got != jx.Object {
		return r.wrongType("an object", got)
	}
	it := r.d.iterate()
	names := make([]string, 0, IdentifiersMax)
	for it.Next() {
		name := string(it.key)
		switch {
		case slices.Contains(names, name): // the reader's rule about fields (W5)
			return fieldErr(KeyInvalidPayload, name, "occurs twice")
		case len(names) == IdentifiersMax:
			return fieldErr(KeyInvalidPayload, "", "has more than %d names", IdentifiersMax)
		case name == "" || len(name) > IdentifierNameBytesMax:
			return fieldErr(KeyInvalidPayload, "", "has a name that is empty or longer than %d bytes", IdentifierNameBytesMax)
		}
		names = append(names, name)
		if err := v.add(r, name); err != nil {
			return under(name, err)
		}
	}
	if it.failed {
		return syntaxErr()
	}
	return nil
}

func (v *Identifiers) add(r *reader, name string) *FieldError {
	if r.d.Next() == jx.Null {
		if r.d.Skip() != nil {
			return syntaxErr()
		}
		return nil
	}
	var value string
	if err := r.text(&value, IDBytesMax); err != nil || value == "" {
		return err
	}
	if *v == nil {
		*v = Identifiers{}
	}
	(*v)[name] = value
	return nil
}

// append writes them in the order of their names.
func (v Identifiers) append(w *writer) {
	w.open()
	for _, name := range sortedKeys(v) {
		w.key(name)
		w.buf = appendString(w.buf, v[name])
	}
	w.close()
}
