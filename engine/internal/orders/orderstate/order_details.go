package orderstate

import (
	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/engine/internal/render"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// detailsOfSale encodes and encrypts the fields of an order for its write.
func (svc *Service) detailsOfSale(c *core.Call, sale *shard.Sale, order wire.Order, was *ShopOrder) ([]byte, error) {
	holder, keepsLines := svc.holderOfLines(sale.Customer, &order, was)
	if keepsLines {
		order.Items = nil
	}

	details, err := svc.encodeOrder(c, &order)
	if err != nil {
		return nil, err
	}

	if domain.OrderHasStrings(&order) {
		if details, err = svc.encryptFor(journal.KindSale, sale.Project, sale.Customer, details, order.Items, was); err != nil {
			return nil, domain.HistoryError(c, err)
		}
	}

	if keepsLines {
		details = journal.AppendLinesOf(details, holder)
	}

	return details, nil
}

// encryptFor encrypts the strings in the details of an order's record. lines are those that the details contain.
func (svc *Service) encryptFor(kind journal.Kind, project uint32, customer coupon.ID, details []byte, lines []wire.OrderItem, was *ShopOrder) ([]byte, error) {
	cipher := svc.domain.Cipher(kind, project)
	cipher.Lines = lines

	owner, err := svc.OtherOwner(was, customer)
	if err != nil {
		return nil, err
	}

	if owner != (coupon.ID{}) {
		details = cipher.EncryptCopied(owner, details, domain.EncryptedDetailsBytesMax)
	}

	return cipher.EncryptFor(customer, details, domain.EncryptedDetailsBytesMax), nil
}

// holderOfLines returns the record that already stores an order's lines, if its write may refer to it.
func (svc *Service) holderOfLines(customer coupon.ID, order *wire.Order, was *ShopOrder) (holder coupon.ID, ok bool) {
	stored := was.findLines(func(l *render.Lines) bool { return l.Are(order.Items) })
	if stored == nil {
		return coupon.ID{}, false
	}

	isErasedTogether := stored.Customer == customer
	isWithinLimit := stored.BytesMax+len(order.Metadata) <= coupon.KeptBytesMax

	return stored.Holder, isErasedTogether && isWithinLimit
}

// encodeOrder encodes an order's fields in ascending tag order.
func (svc *Service) encodeOrder(c *core.Call, o *wire.Order) ([]byte, error) {
	items, size := svc.domain.EncodeLines(o.Items)
	if err := core.CheckBytes(c, wire.KeyInvalidOrder, "items", size+len(o.Metadata), coupon.KeptBytesMax); err != nil {
		return nil, err
	}

	const otherFieldsBytes = 128 // typically

	b := make([]byte, 0, len(items)+len(o.Metadata)+otherFieldsBytes)
	b = journal.AppendDetail(b, journal.TagOrderSource, []byte(o.SourceID))
	if string(o.Metadata) != "{}" {
		b = journal.AppendLong(b, journal.TagOrderMetadata, o.Metadata)
	}
	b = append(b, items...)

	return journal.AppendDetail(b, journal.TagOrderStatus, []byte(o.Status)), nil
}
