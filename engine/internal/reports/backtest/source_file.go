package backtest

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/importer/extsort"
	"github.com/scrip-engine/scrip/internal/importer/mapping"
	"github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/internal/importer/spreadsheet"
	"github.com/scrip-engine/scrip/internal/money"
	"github.com/scrip-engine/scrip/shard/tables"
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
	filePass
}

// filePass is the state of one reading of the file.
type filePass struct {
	in         pacedFile
	identities map[coupon.Hash]coupon.ID
	items      []wire.OrderItem // see orderOf

	hasOrders, hasAmounts bool
	firstError            string
	// invalid and errors describe the orders that may be in the period.
	invalid int64
	errors  []string
}

// openMapping starts a pass.
func (f *fileSource) openMapping(ctx context.Context) (*mapping.Carts, error) {
	info, err := f.file.Stat()
	if err != nil {
		return nil, err
	}

	f.filePass = filePass{
		in:         pacedFile{ReaderAt: f.file, size: info.Size(), pace: pacer{run: f.run}},
		identities: map[coupon.Hash]coupon.ID{},
	}
	f.sourceBytes.Add(min(f.in.size, groupingBytesMax))

	options := orders.Options{Currency: f.project.Currency, Zone: f.zone, Dates: f.job.Request.Dates}
	options.Sort = extsort.Config{CreateFile: f.createSortFile, Step: func() error { return f.in.pace.step(ctx) }}
	open := func(rewrite func([]string) []string) (*spreadsheet.Table, error) { return f.in.open(ctx, rewrite) }

	return mapping.OfCarts(open, f.job.Request.Map, options)
}

// orders is a source. Invalid orders are counted and skipped.
func (f *fileSource) orders(ctx context.Context, yield func(*order) error) error {
	carts, err := f.openMapping(ctx)
	if err != nil {
		return cmp.Or(f.in.err, err)
	}

	file, err := carts.Open()
	if err != nil {
		return cmp.Or(f.in.err, err)
	}

	var out order
	err = file.EachCart(func(c *orders.Cart) (err error) {
		if !f.admit(c) {
			return nil
		}

		out.Order = f.orderOf(c)
		out.At, out.Redemptions = int64(c.Placed), int64(len(c.Codes))
		out.lacksTime = isMidnight(c.Placed, f.zone)
		out.person, out.progress = c.Customer, 100*f.in.offset/f.in.size
		if out.Customer, err = f.identify(&c.Customer); err != nil {
			return err
		}

		return yield(&out)
	})

	switch {
	case err != nil || f.in.err != nil || f.hasAmounts:
		return cmp.Or(err, f.in.err)
	case f.hasOrders:
		return &spreadsheet.FileError{Message: "The file has no amounts. Add or map a column Total, or Quantity and Unit price"}
	case f.firstError != "":
		return &spreadsheet.FileError{Message: "The file has no valid orders: " + f.firstError}
	}

	return &spreadsheet.FileError{Message: "The file has no orders"}
}

func isMidnight(at wire.Time, zone *time.Location) bool {
	hour, minute, second := time.UnixMilli(int64(at)).In(zone).Clock()

	return hour+minute+second == 0
}

// admit counts a cart and reports whether to replay it.
func (f *fileSource) admit(c *orders.Cart) bool {
	at := int64(c.Placed)
	problem := truncate(f.validate(&c.Order), errorBytesMax)
	if problem == "" {
		f.hasOrders = true
		f.hasAmounts = f.hasAmounts || c.Amount > 0
		return !f.isAfterPeriod(at)
	}

	f.firstError = cmp.Or(f.firstError, problem)
	if f.isPlausible(c.Placed) && (at < int64(f.job.Request.From) || f.isAfterPeriod(at)) {
		return false
	}

	f.invalid++
	if len(f.errors) < errorsShown {
		f.errors = append(f.errors, problem)
	}

	return false
}

func (f *fileSource) isPlausible(placed wire.Time) bool {
	return placed > 0 && placed < wire.Time(f.job.document.Created+futureMax.Milliseconds())
}

// validate returns why an order cannot be replayed, or "".
func (f *fileSource) validate(o *orders.Order) string {
	switch {
	case o.Bad != "":
		return o.Bad
	case !f.isPlausible(o.Placed):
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
		switch it := &items[i]; {
		case it.IsNegative():
		case it.IsMeasured():
			price, isInRange := money.MulDivHalfUp(it.Amount.Value, int64(wire.MeasureUnit), int64(it.Measure))
			it.Price = wire.Opt[int64]{Value: price, Set: isInRange}
		case it.Amount.Value%it.Quantity.Value == 0:
			it.Price = wire.Some(it.Amount.Value / it.Quantity.Value)
		}
	}
	return items
}

// identify returns the ID of a stored customer, or else one that no stored customer has.
func (f *fileSource) identify(person *wire.Person) (coupon.ID, error) {
	var buf [domain.RequestIdentifiersMax]tables.Name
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
	err          error
}

func (f *pacedFile) open(ctx context.Context, rewrite func(cells []string) []string) (*spreadsheet.Table, error) {
	table, err := spreadsheet.Open(f, f.size, spreadsheet.Options{IsHeader: orders.IsCartHeader})
	if err != nil {
		return nil, err
	}
	table.Rewrite(func(cells []string) []string {
		if f.err == nil {
			f.err = f.pace.step(ctx)
		}
		return rewrite(cells)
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
