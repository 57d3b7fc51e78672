package orderstate

import (
	"fmt"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/wire"
)

// A caller that may not read the stored metadata of a line gets a placeholder instead. Shops send the
// order of a response back, and rules and quotes depend on that metadata. Unlike an omitted field, a
// placeholder distinguishes such a line from one without metadata, and from another of its product.

// Placeholder returns what replaces the metadata of one of the order's lines.
func (svc *Service) Placeholder(order *ShopOrder, metadata wire.Raw) wire.Raw {
	digest := svc.core.Secret.KeyHash(fmt.Appendf(nil, "scrip/1/line %q %s", order.Name, []byte(metadata)))

	return fmt.Appendf(nil, `{%s"%016x"}`, domain.PlaceholderKey, digest.Lo)
}

// HasPlaceholders reports whether any line has a placeholder for its metadata.
func HasPlaceholders(lines []wire.OrderItem) bool {
	for i := range lines {
		if domain.IsPlaceholder(lines[i].Metadata) {
			return true
		}
	}

	return false
}

// ResolvePlaceholders returns lines with the order's metadata in place of their placeholders. It leaves
// unknown ones to CheckResolved, because a retry must still replay. It does not modify lines.
func (svc *Service) ResolvePlaceholders(c *core.Call, order *ShopOrder, lines []wire.OrderItem) ([]wire.OrderItem, error) {
	if !HasPlaceholders(lines) {
		return lines, nil
	}

	stored, err := order.knownLines()
	if err != nil {
		return nil, domain.HistoryError(c, err)
	}

	byPlaceholder := make(map[string]wire.Raw, len(stored))
	for i := range stored {
		byPlaceholder[string(svc.Placeholder(order, stored[i].Metadata))] = stored[i].Metadata
	}

	lines = slices.Clone(lines)
	resolvedBytes := 0

	for i := range lines {
		if metadata, found := byPlaceholder[string(lines[i].Metadata)]; found {
			lines[i].Metadata = metadata
			resolvedBytes += len(metadata)
		}
	}

	return lines, core.CheckBytes(c, wire.KeyInvalidOrder, "order.items", resolvedBytes, coupon.KeptBytesMax)
}

// knownLines returns the lines that the shop wrote, followed by those that it redeemed.
func (o *ShopOrder) knownLines() (lines []wire.OrderItem, err error) {
	if o.Sale != nil {
		if lines, _, err = o.sharedLines(); err != nil {
			return nil, err
		}
	}

	purchase, err := o.sharedPurchase()
	if err != nil {
		return nil, err
	}

	return slices.Concat(lines, purchase.Ledger.Items), nil
}

// CheckResolved rejects lines that still have a placeholder. They would get another price, and their
// metadata would be lost. field is the path of the lines in the request.
func CheckResolved(c *core.Call, field string, lines []wire.OrderItem) error {
	for i := range lines {
		if domain.IsPlaceholder(lines[i].Metadata) {
			return core.Field(c, wire.KeyInvalidOrder, fmt.Sprintf("%s[%d].metadata", field, i),
				"has a scrip_redacted placeholder that matches no line of this order. Validate the order again, or send the metadata itself")
		}
	}

	return nil
}
