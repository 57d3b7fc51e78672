package shopsim

import (
	"errors"
	"fmt"
	"maps"
	"slices"
)

// fields maps the paths of a response to their values. An empty value stands for an absent field.
type fields map[string]string

// expecting returns an operation whose response must have the given fields, and no error key unless they
// include one.
func expecting(r Request, want fields) Operation {
	all := fields{"key": ""}
	maps.Copy(all, want)

	return Operation{Request: r, want: all}
}

// canceling returns the cancellation of the order at a path. Its response states the refund, but its rollbacks can
// finish later.
func canceling(order string, r Request, refund string) Operation {
	op := expecting(r, fields{"refund_amount": refund})
	op.Completion = new(get(order))

	return op
}

// Verify returns an error unless r has the values that the workload expects. It finds faults that all
// servers share, and checks strings that Compare ignores.
func (op Operation) Verify(r Response) error {
	var differences []error

	for _, path := range slices.Sorted(maps.Keys(op.want)) {
		if got, want := r.Fields[path], op.want[path]; got != want {
			differences = append(differences, fmt.Errorf("%s = %q, want %q", path, got, want))
		}
	}

	if len(differences) == 0 {
		return nil
	}

	return fmt.Errorf("%w\nin %d %s", errors.Join(differences...), r.Status, r.Body)
}
