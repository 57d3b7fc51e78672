package bench

// checkoutScript sends visits with the two calls of docs/guides/checkout.md: a quote that reserves, then
// a paid redemption.
type checkoutScript struct {
	*visitScript
	pages    uint8 // cart pages before the quote
	endingOf func(visit uint64) ending

	// unredeemed counts the quotes that were, or may have been, granted and have no redemption.
	unredeemed int64
	abandoned  int64
}

// ending is what a shopper does with a valid quote.
type ending uint8

const (
	pays       ending = iota
	abandons          // the reservation stays until it expires
	failsToPay        // the shop releases the reservation
	returnsItem
)

// Next starts a visit.
func (s *checkoutScript) Next(op *Op) bool {
	if !s.visitScript.Next(op) {
		return false
	}

	if s.pages == 0 {
		op.Kind = kindReserveForPayment
	}

	return true
}

// Done advances a visit. Op.Step counts its cart pages.
func (s *checkoutScript) Done(op *Op, v *Verdict) bool {
	s.record(op, v)

	switch op.Kind {
	case kindPrice:
		op.Step++
		if op.Step == s.pages || v.Class == Shed {
			op.Kind = kindReserveForPayment
		}

		return v.Class == Succeeded || v.Class == Shed
	case kindReserveForPayment:
		return s.afterQuote(op, v)
	case Redeem:
		return s.afterRedemption(op, v)
	case kindReturn:
		s.afterReturn(op, v)
	}

	return false
}

func (s *checkoutScript) afterQuote(op *Op, v *Verdict) (continues bool) {
	if v.Class == Succeeded || v.Class == Unknown {
		s.unredeemed++
	}
	if v.Class != Succeeded {
		return false
	}

	switch s.endingOf(op.Key) {
	case abandons:
		s.abandoned++
		return false
	case failsToPay:
		op.Kind = kindRelease
	default:
		op.Kind, op.quote = Redeem, v.total
	}

	return true
}

func (s *checkoutScript) afterRedemption(op *Op, v *Verdict) (continues bool) {
	if v.Class != Succeeded {
		return false
	}

	s.unredeemed--

	if s.endingOf(op.Key) == returnsItem {
		op.Kind = kindReturn
		return true
	}

	s.sales.add(sale{key: op.Key, quote: op.quote, state: saleFinished})

	return false
}

func (s *checkoutScript) afterReturn(op *Op, v *Verdict) {
	sold := sale{key: op.Key, quote: op.quote, refund: v.refund, state: saleFinished}
	if v.Class == Unknown {
		sold.state = saleRefundUnknown
	}

	s.sales.add(sold)
}
