package codefile

import (
	"bytes"

	"github.com/go-faster/jx"

	"github.com/scrip-engine/scrip/wire"
)

// listOf normalizes an import body to a JSON array. It also accepts API list pages and one or more
// bare objects.
func listOf(body []byte) []byte {
	if text := bytes.TrimLeft(body, " \t\r\n"); len(text) == 0 || text[0] != '{' {
		return body
	}
	var d jx.Decoder
	d.ResetBytes(body)
	list := []byte{'['}
	for d.Next() == jx.Object {
		item, err := d.Raw()
		if err != nil {
			return body
		}
		items := itemsOf(item)
		if items == nil {
			return body
		}
		if len(bytes.TrimSpace(items)) == 0 {
			continue
		}
		if len(list) > 1 {
			list = append(list, ',')
		}
		list = append(list, items...)
	}
	if rest := bytes.TrimRight(body, " \t\r\n"); rest[len(rest)-1] != '}' {
		return body
	}
	return append(list, ']')
}

// itemsOf returns the comma-separated codes in a voucher or list page, or nil for other objects.
func itemsOf(object []byte) (items []byte) {
	ref := ""
	wire.EachField(object, func(name string, value []byte) bool {
		switch {
		case name == "code":
			items = object
		case name == "data_ref" && len(value) > 2:
			ref = string(value[1 : len(value)-1])
		}
		return items == nil
	})
	if items != nil || ref == "" {
		return items
	}
	wire.EachField(object, func(name string, value []byte) bool {
		if name == ref && value[0] == '[' {
			items = value[1 : len(value)-1]
		}
		return items == nil
	})
	return items
}
