package productkeys

import (
	"strings"

	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/internal/text/spelling"
)

// Keys holds the identifiers in the metadata of a product or SKU.
type Keys struct {
	Barcodes []string

	// ItemNumber is the SKU of a product with another source ID, as in WooCommerce.
	ItemNumber string

	// VariantOf is the handle or parent ID that the variants of one product share.
	VariantOf string

	// IsParent marks a product that is sold only through its variants, as in WooCommerce.
	IsParent bool
}

// Of returns the keys in a JSON object. Any other input has none.
func Of(metadata []byte) Keys {
	if len(metadata) == 0 {
		return Keys{}
	}

	d := jx.GetDecoder()
	defer jx.PutDecoder(d)
	d.ResetBytes(metadata)

	var found members
	if d.ObjBytes(found.read) != nil {
		return Keys{}
	}

	return Keys{
		Barcodes:   found.barcodes,
		ItemNumber: found.first[roleItemNumber],
		VariantOf:  found.variantOf(),
		IsParent:   found.first[roleType] == "variable",
	}
}

// members collects the values of the keys that have a role.
type members struct {
	barcodes []string
	first    [roleType + 1]string
}

func (m *members) read(d *jx.Decoder, key []byte) error {
	r := roleOf(key)

	switch {
	case r == roleNone:
		return d.Skip()
	case r == roleBarcode && d.Next() == jx.Array:
		return d.Arr(func(d *jx.Decoder) error { return m.readValue(d, r) })
	}

	return m.readValue(d, r)
}

func (m *members) readValue(d *jx.Decoder, r role) error {
	text, err := readScalar(d)
	text = strings.TrimSpace(text)

	switch {
	case text == "" || IsDamaged(text):
	case r == roleBarcode:
		m.barcodes = appendBarcodes(m.barcodes, text)
	case m.first[r] == "":
		m.first[r] = spelling.Whole(text)
	}

	return err
}

// readScalar returns "" for anything but a string or number.
func readScalar(d *jx.Decoder) (string, error) {
	switch d.Next() {
	case jx.String:
		return d.Str()
	case jx.Number:
		number, err := d.Raw()
		return string(number), err
	default:
		return "", d.Skip()
	}
}

func (m *members) variantOf() string {
	hasOptions := m.first[roleOption] != "" && m.first[roleOption] != "Default Title"
	isVariation := strings.HasPrefix(strings.ToLower(m.first[roleType]), "variation")

	var parent string

	switch {
	case m.first[roleVariantOf] != "":
		parent = m.first[roleVariantOf]
	case isVariation && m.first[roleParent] != "":
		parent = m.first[roleParent]
	case hasOptions:
		parent = strings.ToLower(m.first[roleHandle])
	}

	// A placeholder would make one product of all those without a parent.
	switch spelling.Fold(parent) {
	case "", "0", "na", "nan", "no", "none", "null", "false":
		return ""
	}

	return strings.TrimPrefix(parent, "id:")
}
