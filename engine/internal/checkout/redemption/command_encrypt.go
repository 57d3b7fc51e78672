package redemption

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// encryptsMetadata reports whether the command may have strings to encrypt. A dry run renders its command.
func (b *commandBuilder) encryptsMetadata() bool { return !b.readOnly && b.hasMetadataStrings() }

func (b *commandBuilder) encryptMetadata(q *shard.Order) {
	if !b.encryptsMetadata() {
		return
	}

	details := &q.Details
	if !b.isStacked() {
		details = &q.Parts[0].Details
	}

	t := b.Service.domain.Cipher(journal.KindRedeem, q.Project)
	t.Lines = b.storedLines

	if b.copiesFrom != (coupon.ID{}) {
		b.endSpeculation()
		*details = t.EncryptCopied(b.copiesFrom, *details, domain.EncryptedDetailsBytesMax)
	}

	if q.NewCustomer == nil {
		*details = t.EncryptFor(q.Customer, *details, domain.EncryptedDetailsBytesMax)
	} else {
		q.NewCustomer.Fresh = true // a concurrent creation has a different key
		*details = t.Encrypt(*details, &q.NewCustomer.DataKey, domain.EncryptedDetailsBytesMax)
	}

	*details = domain.WithCompressedLines(*details) // see appendLines
}

func (co *checkout) hasMetadataStrings() bool {
	return domain.HasStrings(co.req.Metadata) || domain.OrderHasStrings(co.result.Cart.Completed)
}

// loadCopiesOwner determines whether the next command copies strings of another customer.
func (co *checkout) loadCopiesOwner() (err error) {
	co.copiesFrom = coupon.ID{}

	stored := cmp.Or(co.priorOrder.order, co.paid.order)
	if co.replaces != nil {
		stored = co.replaces.Order
	}

	if stored == nil || co.quote || !co.mayCopyStrings() {
		return nil
	}

	if err := co.requireBarrier(); err != nil {
		return err
	}

	if co.copiesFrom, err = co.Service.orderState.OtherOwner(stored, co.Customer.ID); err != nil {
		return domain.HistoryError(co.Call, err)
	}

	return nil
}

// mayCopyStrings reports whether the priced order has strings that are not from the request's own customer.
func (co *checkout) mayCopyStrings() bool {
	order := co.result.Cart.Completed
	if !domain.OrderHasStrings(order) {
		return false
	}

	// The request of a change is composed from the stored order.
	if co.replaces != nil || co.Customer.EffectiveID() == (coupon.ID{}) {
		return true
	}

	return slices.ContainsFunc(order.Items, func(line wire.OrderItem) bool {
		isSent := func(sent wire.OrderItem) bool { return bytes.Equal(sent.Metadata, line.Metadata) }

		return domain.HasStrings(line.Metadata) && !slices.ContainsFunc(co.req.Order.Items, isSent)
	})
}
