package bench

import (
	"cmp"
	"fmt"

	orderfile "github.com/scrip-engine/scrip/internal/importer/orders"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
	"github.com/scrip-engine/scrip/wire"
)

// replayBytesMax bounds the encoded orders that are held in memory.
const replayBytesMax = 256 << 20

// replayOrder is an order without its ID and personal data.
type replayOrder struct {
	members  string // the JSON members amount and items
	customer uint64 // 0 for a guest
}

// ordersFile is a file of orders, prepared for replay.
type ordersFile struct {
	orders       []replayOrder
	customers    map[wire.Person]uint64
	items, bytes int
	skipped      int
	firstProblem string
}

// readOrders reads any file that the order history import accepts or, with mapping entries, that a
// backtest accepts. It skips invalid orders, and fails if no valid one remains.
func readOrders(path string, entries ...string) (_ *ordersFile, err error) {
	f := &ordersFile{customers: map[wire.Person]uint64{}}
	if len(entries) > 0 {
		err = shopload.EachMappedOrder(path, entries, shopload.AnyCurrency, f.add)
	} else {
		err = shopload.EachOrder(path, f.add)
	}
	if err != nil {
		return nil, err
	}

	if len(f.orders) == 0 {
		return nil, shopload.NoValidOrders(f.firstProblem)
	}
	return f, nil
}

func (f *ordersFile) add(o *orderfile.Order) error {
	var itemsAmount int64
	for i := range o.Items {
		itemsAmount += o.Items[i].Amount.Value
	}
	amount := max(o.Amount, itemsAmount)
	switch {
	case o.Bad != "":
		f.skip(o.Bad)
	case o.TooLong:
		f.skip(fmt.Sprintf("line %d: the order has more than %d line items", o.Line, wire.OrderItemsMax))
	case amount == 0:
		f.skip(fmt.Sprintf("line %d: the order needs a total or line items with prices", o.Line))
	default:
		if o.Customer != (wire.Person{}) && f.customers[o.Customer] == 0 {
			f.customers[o.Customer] = uint64(len(f.customers) + 1)
		}
		text := (&wire.Order{Amount: wire.Some(amount), Items: o.Items}).AppendJSON(nil)
		f.orders = append(f.orders, replayOrder{members: string(text[1 : len(text)-1]), customer: f.customers[o.Customer]})
		f.items += len(o.Items)
		f.bytes += len(text)
	}
	if f.bytes > replayBytesMax {
		return fmt.Errorf("the orders exceed %d MiB of memory; remove the rows from line %d on", replayBytesMax>>20, o.Line)
	}
	return nil
}

func (f *ordersFile) skip(problem string) {
	f.skipped++
	f.firstProblem = cmp.Or(f.firstProblem, problem)
}
