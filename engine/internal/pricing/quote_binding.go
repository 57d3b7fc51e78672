package pricing

import (
	"cmp"
	"encoding/binary"
	"maps"
	"slices"
	"strconv"

	"github.com/scrip-engine/scrip/engine/internal/orders/ledger"
	"github.com/scrip-engine/scrip/engine/internal/pricing/offerterms"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/discount"
	"github.com/scrip-engine/scrip/wire"
)

// ruleInput names a value of the request; see discount.Rules.Inputs.
type ruleInput struct{ object, key string }

// ruleInputs lists the values that the rules of the request's offers read. A quote binds only those,
// so that a redemption can add other metadata, such as a payment ID.
func (in *Input) ruleInputs() (inputs []ruleInput) {
	for i := range in.Offers {
		for _, rule := range in.Offers[i].Rules {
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

// bindingOf returns a keyed digest of everything in the request and on its order that the price depends
// on. Any difference voids a quote.
func bindingOf(r *Result, inputs []ruleInput) uint64 {
	const typicalLineBytes = 64

	r.buf.binding = slices.Grow(r.buf.binding[:0], typicalLineBytes*(len(r.Cart.Order.Items)+3))
	f := r.Input.Secret.NewFingerprinter(r.buf.binding)

	addInts := func(values ...int64) {
		for _, value := range values {
			f.AddInt(value)
		}
	}

	cart := &r.Cart.Order
	addInts(int64(len(cart.Items)), ledger.OrderAmount(r.Cart.Completed), int64(r.Cart.Currency))

	requested := r.Input.Order.Items

	for i := range cart.Items {
		item, line := &cart.Items[i], &requested[i]

		f.AddString(item.ProductID)
		f.AddString(item.SKUID)
		f.AddString(item.SourceID)
		f.Add(line.Metadata)
		f.Add(line.SKU.Metadata)
		f.Add(line.Product.Metadata)
		f.AddInt(item.Portions())
		f.AddInt(ledger.CostOf(item))

		// Filters read a line's own name only if the catalog lacks its product.
		if len(r.Cart.lines) == 0 || r.Cart.lines[i].Product == nil && r.Cart.lines[i].Sku == nil {
			f.AddString(cmp.Or(line.SKU.SKU, line.Product.Name))
		}
	}

	f.AddString(strconv.FormatBool(r.Input.selectsPromotions()))

	for i := range r.Input.named() {
		code := r.Input.Offers[i].Requested

		f.AddString(FoldedCode(r.Input.Project, code.ID))
		f.AddString(code.Reward.ID)
		addInts(code.Gift.Credits.Or(-1), code.Reward.Points.Or(-1))
	}

	addInts(int64(r.Input.CustomerSource.Hi), int64(r.Input.CustomerSource.Lo))
	f.AddString(r.Input.Store)
	f.AddString(strconv.FormatBool(r.Input.InStore))

	if identifiers := r.Input.Identifiers; len(identifiers) > 0 { // sorting allocates even without keys
		for _, name := range slices.Sorted(maps.Keys(identifiers)) {
			f.AddString(name)
			f.AddString(identifiers[name])
		}
	}

	for _, input := range inputs {
		f.Add(valueOf(r, input))
	}

	addInts(r.Input.Earlier.Taken, r.Input.Earlier.OtherCards, int64(len(r.Input.Earlier.Members)))

	for i := range r.Cart.priorSteps {
		addInts(r.Cart.priorSteps[i].Off)
		addInts(r.Cart.priorSteps[i].Lines...)
	}

	return f.Sum()
}

// valueOf returns the request's value for an input, or nil.
func valueOf(r *Result, input ruleInput) []byte {
	var metadata wire.Raw

	switch input.object {
	case discount.InputAccessKey:
		return binary.AppendUvarint(nil, uint64(r.Input.AccessKey))
	case discount.InputOrderMetadata:
		metadata = r.Cart.Completed.Metadata
	case discount.InputMetadata:
		metadata = r.Input.Metadata
	default:
		profile, _ := r.Input.Facts.Customer()
		if profile == nil {
			return nil
		}

		if input.object == discount.InputCustomer {
			return discount.CustomerInput(profile, input.key)
		}

		metadata = profile.Metadata
	}

	value, _ := metadata.Field(input.key)

	return value
}

// FoldedCode normalizes a code by the project's rules.
func FoldedCode(p *catalog.Project, text string) string {
	folded, err := offerterms.CodeRules(p).AppendFolded(nil, []byte(text))
	if err != nil {
		return text
	}
	return string(folded)
}
