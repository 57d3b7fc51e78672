package backtest

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/coupon"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/importer/extsort"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

const (
	errorsShown, errorBytesMax = 5, 300
	orderNumberBytesMax        = 255
	// identityBytes is the estimated memory per map entry.
	identityBytes = 64
	// groupingBytesMax is the memory for grouping the rows of the largest upload.
	groupingBytesMax = 12 << 20
)

// fileSource reads an upload with the order history importer.
type fileSource struct {
	*run
	file vfs.File

	invalid    int64
	errors     []string
	identities map[coupon.Hash]coupon.ID
}

// orders is a source. Invalid orders are counted and skipped.
func (f *fileSource) orders(ctx context.Context, yield func(*order) error) error {
	f.invalid, f.errors = 0, nil
	f.identities = map[coupon.Hash]coupon.ID{}
	info, err := f.file.Stat()
	if err != nil {
		return err
	}
	in := &pacedFile{ReaderAt: f.file, size: info.Size(), pace: pacer{run: f.run}}
	options := orders.Options{Currency: f.project.Currency, Zone: f.zone, Dates: f.job.Request.Dates, SumLines: true, ReuseOrders: true}
	options.Sort = extsort.Config{CreateFile: f.createSortFile, Step: func() error { return in.pace.step(ctx) }}
	f.sourceBytes.Add(min(in.size, groupingBytesMax))
	file, err := in.openOrders(ctx, f.job.Request.Map, options)
	if err != nil {
		return err
	}
	var out order
	var hasOrders, hasAmounts bool
	err = file.Each(func(o *orders.Order) (err error) {
		if problem := f.validate(o); problem != "" {
			f.invalid++
			if len(f.errors) < errorsShown {
				f.errors = append(f.errors, truncate(problem, errorBytesMax))
			}
			return nil
		}
		hasOrders = true
		hasAmounts = hasAmounts || o.Amount > 0
		if f.isAfterPeriod(int64(o.Placed)) {
			return nil
		}
		out.Order = wire.Order{SourceID: o.Number, Status: o.Status, Currency: o.Currency, Amount: wire.Some(o.Amount), Items: withUnitPrices(o.Items)}
		out.At, out.Redemptions = int64(o.Placed), int64(len(o.Codes))
		out.person, out.progress = o.Customer, 100*in.offset/in.size
		if out.Customer, err = f.identify(&o.Customer); err != nil {
			return err
		}
		return yield(&out)
	})
	switch {
	case err != nil || in.err != nil || hasAmounts:
		return cmp.Or(err, in.err)
	case hasOrders:
		return &spreadsheet.FileError{Message: "The file has no amounts. Add or map a column Total, or Quantity and Unit price"}
	case f.invalid > 0:
		return &spreadsheet.FileError{Message: "The file has no valid orders: " + f.errors[0]}
	}
	return &spreadsheet.FileError{Message: "The file has no orders"}
}

// validate returns why an order cannot be replayed, or "".
func (f *fileSource) validate(o *orders.Order) string {
	switch {
	case o.Bad != "":
		return o.Bad
	case o.Placed <= 0 || o.Placed >= wire.Time(f.job.document.Created+futureMax.Milliseconds()):
		return fmt.Sprintf("line %d: the date is before 1970 or too far in the future", o.Line)
	case len(o.Number) > orderNumberBytesMax:
		return fmt.Sprintf("line %d: the order number is longer than %d bytes", o.Line, orderNumberBytesMax)
	}
	return ""
}

// futureMax admits forecast orders, but not mistyped years.
const futureMax = 5 * 365 * 24 * time.Hour

// withUnitPrices restores the prices that price conditions test; the importer keeps line amounts.
func withUnitPrices(items []wire.OrderItem) []wire.OrderItem {
	for i := range items {
		if it := &items[i]; it.Amount.Value%it.Quantity.Value == 0 {
			it.Price = wire.Some(it.Amount.Value / it.Quantity.Value)
		}
	}
	return items
}

// identify returns the ID of a stored customer, or else one that no stored customer has.
func (f *fileSource) identify(person *wire.Person) (coupon.ID, error) {
	var buf [domain.RequestIdentifiersMax]shard.Name
	names := f.base.Domain.RequestIdentifiers(buf[:0], f.project, &wire.Customer{SourceID: person.SourceID, Email: person.Email, Phone: person.Phone})
	if len(names) == 0 {
		return coupon.ID{}, nil
	}
	name := names[0].Hash
	if id, ok := f.identities[name]; ok {
		return id, nil
	}
	stored, err := f.base.Customers.IdentifyCustomer(f.call, f.project, person.Customer())
	id := cmp.Or(stored.ID, coupon.ID{Slot: name.Slot(), Seq: coupon.SeqMax - uint64(len(f.identities))})
	f.identities[name] = id
	f.sourceBytes.Add(identityBytes)
	return id, err
}

// pacedFile throttles every pass of the importer row by row, and ends it when the run must stop.
type pacedFile struct {
	io.ReaderAt
	size, offset int64
	pace         pacer
	rewrite      func(cells []string) []string // applies the mapping, if any
	err          error
}

func (f *pacedFile) openOrders(ctx context.Context, entries []string, options orders.Options) (*orders.File, error) {
	if len(entries) > 0 {
		table, err := f.open(ctx)
		if err != nil {
			return nil, err
		}
		if f.rewrite, err = mapping.CompileOrders(table.Header(), entries, &options); err != nil {
			return nil, err
		}
	}
	return orders.Open(func() (*spreadsheet.Table, error) { return f.open(ctx) }, options)
}

func (f *pacedFile) open(ctx context.Context) (*spreadsheet.Table, error) {
	table, err := spreadsheet.Open(f, f.size, spreadsheet.Options{IsHeader: orders.IsHeader})
	if err != nil {
		return nil, err
	}
	table.Rewrite(func(cells []string) []string {
		if f.err == nil {
			f.err = f.pace.step(ctx)
		}
		if f.rewrite != nil {
			return f.rewrite(cells)
		}
		return cells
	})
	return table, nil
}

func (f *pacedFile) ReadAt(p []byte, offset int64) (int, error) {
	if f.err != nil {
		return 0, f.err
	}
	f.offset = offset
	return f.ReaderAt.ReadAt(p, offset)
}
