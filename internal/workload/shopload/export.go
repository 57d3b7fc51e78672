package shopload

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/internal/importer/extsort"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/wire"
)

// AnyCurrency is that of a file whose amounts need not match a catalog.
const AnyCurrency = "USD"

// EachOrder reads an export as the order history import does.
func EachOrder(path string, yield func(*orders.Order) error) error {
	return withFile(path, func(in io.ReaderAt, size int64) error {
		open := func() (*spreadsheet.Table, error) {
			return spreadsheet.Open(in, size, spreadsheet.Options{IsHeader: orders.IsHeader})
		}

		file, err := orders.Open(open, readOptions(AnyCurrency))
		if err != nil {
			return err
		}

		return file.Each(yield)
	})
}

// EachMappedOrder reads an export as a backtest does, with optional mapping entries.
func EachMappedOrder(path string, entries []string, currency string, yield func(*orders.Order) error) error {
	return withFile(path, func(in io.ReaderAt, size int64) error {
		open := func(rewrite func([]string) []string) (*spreadsheet.Table, error) {
			table, err := spreadsheet.Open(in, size, spreadsheet.Options{IsHeader: orders.IsCartHeader})
			if err == nil {
				table.Rewrite(rewrite)
			}

			return table, err
		}

		mapped, err := mapping.OfCarts(open, entries, readOptions(currency))
		if err != nil {
			return err
		}

		file, err := mapped.Open()
		if err != nil {
			return err
		}

		return file.EachCart(func(c *orders.Cart) error {
			c.Bad = cmp.Or(c.Bad, c.BadLines) // a total cannot replace the lines here

			return yield(&c.Order)
		})
	})
}

// NoValidOrders is the error for a file whose orders were all skipped. firstProblem is empty if it has none.
func NoValidOrders(firstProblem string) error {
	if firstProblem == "" {
		return errors.New("no valid orders: add at least one below the header")
	}

	return fmt.Errorf("no valid orders: %s. If the file has another name for a column, pass --map", firstProblem)
}

func readOptions(currency string) orders.Options {
	// Dates and currencies are not replayed, so ambiguous ones need no decision.
	options := orders.Options{Currency: currency, Zone: time.UTC, Dates: wire.DatesDMY}
	options.Sort.CreateFile = func() (extsort.File, error) {
		return extsort.CreateFile(vfs.Default, filepath.Join(os.TempDir(), "scrip-orders-"+rand.Text()), nil)
	}

	return options
}

func withFile(path string, read func(in io.ReaderAt, size int64) error) error {
	info, err := os.Stat(path)
	if err != nil {
		return errors.Unwrap(err) // the caller names the path
	}
	if !info.Mode().IsRegular() {
		return errors.New("not a regular file; save the orders as a CSV file")
	}

	in, err := os.Open(path)
	if err != nil {
		return err
	}

	return errors.Join(read(in, info.Size()), in.Close())
}
