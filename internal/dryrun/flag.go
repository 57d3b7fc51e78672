package dryrun

import (
	"iter"

	"github.com/go-faster/jx"
)

// Name is the documented spelling of the flag.
const Name = "dry"

// Unsupported completes an error that starts with the flag's name.
const Unsupported = "is not supported: this operation has no dry run, and nothing was changed"

// Flag is a field or parameter that requests a dry run. A JSON string keeps its quotes in Value.
type Flag struct {
	Name, Value string
}

// IsName reports whether name spells the flag. Words such as "preview" do not count, because valid
// requests use them as data.
func IsName(name []byte) bool {
	switch string(name) {
	case Name, "dry_run", "dry-run", "dryRun":
		return true
	}

	return false
}

// IsSet reports whether a field requests a dry run. Only false and null do not, so that an unclear
// value is never executed.
func IsSet(name, value []byte) bool {
	return IsName(name) && string(value) != "false" && string(value) != "null"
}

// InParams returns the flags that are set in a query or form.
func InParams(params iter.Seq2[[]byte, []byte]) (flags []Flag) {
	for name, value := range params {
		if IsSet(name, value) {
			flags = append(flags, Flag{string(name), string(value)})
		}
	}

	return flags
}

// InJSON returns the flags that are set at the top level of an object, up to its first syntax error.
func InJSON(body []byte) (flags []Flag) {
	d := jx.DecodeBytes(body)
	fields, err := d.ObjIter()

	for err == nil && fields.Next() {
		name := fields.Key()
		d.Next() // skips white space

		var value jx.Raw
		value, err = d.Raw()

		if IsSet(name, value) {
			flags = append(flags, Flag{string(name), string(value)})
		}
	}

	return flags
}
