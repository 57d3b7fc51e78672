package wire

import "github.com/go-faster/jx"

// EachField calls each for the members of a valid JSON object until it returns false.
func EachField(object []byte, each func(name string, value []byte) bool) {
	var d jx.Decoder
	d.ResetBytes(object)
	if d.Next() != jx.Object {
		return
	}
	fields, err := d.ObjIter()
	for err == nil && fields.Next() {
		name := string(fields.Key())
		d.Next()
		var value jx.Raw
		if value, err = d.Raw(); err == nil && !each(name, value) {
			return
		}
	}
}

// IDOf returns the string "id" member of a JSON object, or "".
func IDOf(object []byte) (id string) {
	EachField(object, func(name string, value []byte) bool {
		if name == "id" && len(value) > 1 && value[0] == '"' {
			id = string(value[1 : len(value)-1])
		}
		return name != "id"
	})
	return id
}
