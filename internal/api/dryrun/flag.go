package dryrun

import (
	"bytes"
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

// IsSet reports whether a field requests a dry run.
func IsSet(name, value []byte) bool { return IsName(name) && !IsOff(value) }

// IsOff reports whether a value counts as absent: null, or else empty, 0 or false, in any case and
// quoted or not. No other value does, so that an unclear one is never executed.
func IsOff(value []byte) bool {
	if string(value) == "null" {
		return true
	}

	if last := len(value) - 1; last > 0 && value[0] == '"' && value[last] == '"' {
		value = value[1:last]
	}

	return len(value) == 0 || string(value) == "0" || bytes.EqualFold(value, []byte("false"))
}

// Params is a parsed query or form.
type Params interface {
	All() iter.Seq2[[]byte, []byte]
	// QueryString encodes the parameters again.
	QueryString() []byte
}

// InParams returns the flags that are set in a query or form. A bare name, as in "?dry", is set.
func InParams(params Params) (flags []Flag) {
	for name, value := range params.All() {
		isBare := IsName(name) && len(value) == 0 && hasBareName(params, name)
		if isBare || IsSet(name, value) {
			flags = append(flags, Flag{string(name), string(value)})
		}
	}

	return flags
}

func hasBareName(params Params, name []byte) bool {
	for param := range bytes.SplitSeq(params.QueryString(), []byte("&")) {
		if bytes.Equal(param, name) {
			return true
		}
	}

	return false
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

		isMalformed := IsName(name) && err != nil
		if isMalformed || IsSet(name, value) {
			flags = append(flags, Flag{string(name), string(value)})
		}
	}

	return flags
}
