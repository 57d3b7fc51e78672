package redemption

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/ledger"
	"github.com/scrip-engine/scrip/promo"
	"github.com/scrip-engine/scrip/wire"
)

// ruleInput names a value of the request; see promo.Rules.Inputs.
type ruleInput struct{ object, key string }

// ruleInputs lists the values that the rules of the request's offers read. A quote binds only those,
// so that a redemption can add other metadata, such as a payment ID.
func (in *Input) ruleInputs() (inputs []ruleInput) {
	for i := range in.Codes {
		for _, rule := range in.Codes[i].Rules {
			if rule.Rules == nil {
				continue
			}

			for object, key := range rule.Rules.Inputs {
				if input := (ruleInput{object, key}); !slices.Contains(inputs, input) {
					inputs = append(inputs, input)
				}
			}
		}
	}

	return inputs
}

// binding returns a keyed digest of everything in the request and on its order that the price depends
// on. Any difference voids a quote.
func (ev *Evaluation) binding(inputs []ruleInput) uint64 {
	const typicalLineBytes = 64

	ev.buf.binding = slices.Grow(ev.buf.binding[:0], typicalLineBytes*(len(ev.Cart.Order.Items)+3))
	f := ev.Service.core.Secret.NewFingerprinter(ev.buf.binding)

	addInts := func(values ...int64) {
		for _, value := range values {
			f.AddInt(value)
		}
	}

	cart := &ev.Cart.Order
	addInts(int64(len(cart.Items)), ledger.OrderAmount(ev.Order), int64(ev.Cart.Currency))

	requested := ev.effectiveOrder().Items

	for i := range cart.Items {
		item, line := &cart.Items[i], &requested[i]

		f.AddString(item.ProductID)
		f.AddString(item.SKUID)
		f.AddString(item.SourceID)
		f.Add(line.Metadata)
		f.Add(line.SKU.Metadata)
		f.Add(line.Product.Metadata)
		addInts(item.Quantity, ledger.CostOf(item))

		// Filters read a line's own name only if the catalog lacks its product.
		if len(ev.lines) == 0 || ev.lines[i].Product == nil && ev.lines[i].Sku == nil {
			f.AddString(cmp.Or(line.SKU.SKU, line.Product.Name))
		}
	}

	f.AddString(strconv.FormatBool(ev.automatic.selects))

	for i := range ev.named() {
		code := ev.Codes[i].requested

		f.AddString(foldedCode(ev.Project, code.ID))
		f.AddString(code.Reward.ID)
		addInts(code.Gift.Credits.Or(-1), code.Reward.Points.Or(-1))
	}

	addInts(int64(ev.Customer.Source.Hi), int64(ev.Customer.Source.Lo))
	f.AddString(ev.branch)
	f.AddString(strconv.FormatBool(ev.req.Options.InStore))

	for _, name := range slices.Sorted(maps.Keys(ev.req.Identifiers)) {
		f.AddString(name)
		f.AddString(ev.req.Identifiers[name])
	}

	for _, input := range inputs {
		f.Add(ev.valueOf(input))
	}

	addInts(ev.paid.taken, ev.paid.otherCards, int64(len(ev.paid.stack.codes)))

	for i := range ev.paid.steps {
		addInts(ev.paid.steps[i].off)
		addInts(ev.paid.steps[i].Lines...)
	}

	return f.Sum()
}

// valueOf returns the request's value for an input, or nil.
func (ev *Evaluation) valueOf(input ruleInput) []byte {
	var metadata wire.Raw

	switch input.object {
	case promo.InputAccessKey:
		return binary.AppendUvarint(nil, uint64(ev.Call.Caller.Key))
	case promo.InputOrderMetadata:
		metadata = ev.Order.Metadata
	case promo.InputMetadata:
		metadata = ev.req.Metadata
	default:
		profile := ev.customerProfile()
		if profile == nil {
			return nil
		}

		if input.object == promo.InputCustomer {
			return promo.CustomerInput(&profile.Customer, input.key)
		}

		metadata = profile.Customer.Metadata
	}

	value, _ := metadata.Field(input.key)

	return value
}
