package orders

import (
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
)

// AddCustomers adds customer_source_id to a Voucherify order export by joining it with the customer
// export.
func AddCustomers(w io.Writer, orders, customers *spreadsheet.Table) error {
	id, source, named := find(customers.Header(), "id"), find(customers.Header(), "source_id"), find(orders.Header(), "customer_id")
	switch {
	case len(id) == 0 || len(source) == 0:
		return fileErrorf("The customer file needs the columns id and source_id")
	case len(named) == 0:
		return fileErrorf("The order file needs the column customer_id")
	}
	sources := map[string]string{}
	err := eachPadded(customers, func(cells []string) error {
		// the reader reuses cells
		sources[strings.Clone(cells[id[0]])] = strings.Clone(cells[source[0]])
		return nil
	})
	if err != nil {
		return fmt.Errorf("customer file: %w", err)
	}
	out := csv.NewWriter(w)
	if err := out.Write(append([]string{added[sourceID][0]}, orders.Header()...)); err != nil {
		return err
	}
	err = eachPadded(orders, func(cells []string) error { return out.Write(append([]string{sources[cells[named[0]]]}, cells...)) })
	out.Flush()
	return errors.Join(err, out.Error())
}

// eachPadded visits rows padded to the header's width, stopping at the first error.
func eachPadded(t *spreadsheet.Table, yield func(cells []string) error) error {
	for {
		cells, err := t.Read()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err == nil {
			err = yield(append(cells[:len(cells):len(cells)], make([]string, max(len(t.Header())-len(cells), 0))...))
		}
		if err != nil {
			return err
		}
	}
}
