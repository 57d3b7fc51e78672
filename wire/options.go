package wire

import (
	"slices"

	"github.com/go-faster/jx"
)

// Values of Options.ApplicationMode and of StackingRules.ApplicationMode.
const (
	ModeAll     = "ALL"     // one declined redeemable declines all
	ModePartial = "PARTIAL" // declined redeemables are omitted and the rest applied
)

// Options controls how a request is processed and rendered.
type Options struct {
	Expand []string `json:"expand,omitempty"`
	// ApplicationMode overrides the project's stacking mode. Scrip extension.
	ApplicationMode string `json:"application_mode,omitempty" enum:"ALL,PARTIAL"`
	// AutomaticPromotions makes Scrip select the best promotions for the order, and Redeemables
	// optional. With NearMisses, a validation also lists those that a larger order would get. Scrip
	// extensions.
	AutomaticPromotions bool `json:"automatic_promotions,omitempty"`
	NearMisses          bool `json:"near_misses,omitempty"`
	// InStore limits AutomaticPromotions to in_store campaigns, as for a caller with a store. Scrip
	// extension.
	InStore bool `json:"in_store,omitempty"`
	// UnavailableGifts lists the products and SKUs, by ID or source ID, that automatic promotions must
	// not add to the order. Scrip extension.
	UnavailableGifts []string `json:"unavailable_gifts,omitempty" most:"100" max:"255"`
}

const unavailableGiftsMax = 100

// IsZero reports whether no option is set.
func (o Options) IsZero() bool {
	return len(o.Expand)+len(o.UnavailableGifts) == 0 && o.ApplicationMode == "" && !o.AutomaticPromotions && !o.NearMisses && !o.InStore
}

// ExpandsOrder reports whether a minimal response is to include the priced order with its lines.
func (o *Options) ExpandsOrder() bool { return slices.Contains(o.Expand, "order") }

var (
	optionsFields    = fieldNames{"expand", "application_mode", "automatic_promotions", "near_misses", "in_store", "unavailable_gifts"}
	expandOptions    = []string{"order", "redeemable", "redemption", "category", "validation_rules"}
	applicationModes = []string{ModeAll, ModePartial}
)

func (o *Options) decode(r *reader) *FieldError {
	f := r.object(optionsFields)
	for f.next() {
		switch f.index {
		case 0:
			list := r.array(len(expandOptions))
			for list.next() {
				o.Expand = append(o.Expand, "")
				list.done(r.enum(&o.Expand[list.index], expandOptions))
			}
			f.done(list.err)
		case 1:
			f.done(r.enum(&o.ApplicationMode, applicationModes))
		case 2:
			f.done(r.bool(&o.AutomaticPromotions))
		case 3:
			f.done(r.bool(&o.NearMisses))
		case 4:
			f.done(r.bool(&o.InStore))
		case 5:
			list := r.array(unavailableGiftsMax)
			for list.next() {
				o.UnavailableGifts = append(o.UnavailableGifts, "")
				list.done(r.text(&o.UnavailableGifts[list.index], IDBytesMax))
			}
			f.done(list.err)
		}
	}
	return f.err
}

// Identifiers maps identifier names to values. Null and "" are dropped, so customers with an
// unknown device do not share one counter.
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
		case slices.Contains(names, name): // W5
			return fieldErr(KeyInvalidPayload, name, "occurs twice")
		case len(names) == IdentifiersMax:
			return fieldErr(KeyInvalidPayload, "", "has more than %d names", IdentifiersMax)
		case name == "" || len(name) > IdentifierNameBytesMax:
			return fieldErr(KeyInvalidPayload, "", "has a name that is empty or longer than %d bytes", IdentifierNameBytesMax)
		}
		names = append(names, name)
		if err := v.add(r, name); err != nil {
			return PrefixField(name, err)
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

func (v Identifiers) append(w *writer) {
	w.open()
	for _, name := range sortedKeys(v) {
		w.key(name)
		w.buf = appendString(w.buf, v[name])
	}
	w.close()
}
