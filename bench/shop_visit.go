package bench

import (
	"bytes"
	"encoding/json"
	"net/http"
	"sync/atomic"

	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// visitSteps are the requests of a visit, indexed by Op.Step.
var visitSteps = [...]Kind{kindPrice, kindPrice, kindPrice, firstCheckoutStep: kindReserve, kindReserveForPayment, Redeem, kindMarkPaid}

var visitCalls = [allKinds]shopload.Call{
	kindPrice:             shopload.Price,
	kindReserve:           shopload.Reserve,
	kindReserveForPayment: shopload.ReserveForPayment,
	Redeem:                shopload.Redeem,
	kindMarkPaid:          shopload.MarkPaid,
	kindRelease:           shopload.Release,
	kindReturn:            shopload.Return,
}

func (s *Shape) callOf(kind Kind) shopload.Call {
	if kind == Redeem && s.paysInRedemption {
		return shopload.RedeemPaid
	}

	return visitCalls[kind]
}

const (
	firstCheckoutStep = 3
	reasonForeign     = "foreign promotion"
)

// visitScript sends the steps of each visit on one connection.
type visitScript struct {
	redeemScript
	sales chunks[sale]
	// foreign stops all lanes once a cart gets a promotion that the benchmark did not create.
	foreign *atomic.Bool
}

// Next starts a visit.
func (s *visitScript) Next(op *Op) bool {
	if s.foreign.Load() || !s.redeemScript.Next(op) {
		return false
	}

	op.Kind = visitSteps[0]
	if s.customers == 0 {
		op.Customer = op.Key
	}

	return true
}

// Done advances a visit. If pricing is shed, the shopper stops browsing and checks out, as a shop
// would allow. Any other failure ends the visit.
func (s *visitScript) Done(op *Op, v *Verdict) bool {
	s.record(op, v)

	switch {
	case op.Kind == kindPrice && v.Class == Shed:
		op.Step = firstCheckoutStep
	case op.Kind == kindMarkPaid || v.Class != Succeeded:
		return false
	default:
		op.Step++
	}

	if op.Kind == kindReserveForPayment {
		op.quote = v.total
	}
	op.Kind = visitSteps[op.Step]

	return true
}

func (s *visitScript) record(op *Op, v *Verdict) {
	if op.Kind == Redeem {
		s.ledger.record(op, v)
	}

	switch {
	case string(v.Name) == reasonForeign:
		s.foreign.Store(true)
	case op.Kind == Redeem && v.Class == Unknown:
		s.sales.add(sale{key: op.Key, quote: op.quote, state: saleUnknown})
	case op.Kind == kindMarkPaid && (v.Class == Unknown || v.Class == Shed):
		s.sales.add(sale{key: op.Key, quote: op.quote, state: saleRedeemed})
	case op.Kind == kindMarkPaid:
		s.sales.add(sale{key: op.Key, quote: op.quote, state: saleFinished})
	}
}

// fillVisit describes op in v, reusing its buffers.
func (s *Shape) fillVisit(v *shopload.Visit, op *Op) {
	v.Number, v.Quote, v.Reservation = op.Key, op.quote, s.reservation
	v.Payment = op.payment
	v.ID = s.AppendKey(v.ID[:0], op.Key)
	v.Customer = s.AppendCustomer(v.Customer[:0], op.Customer)
	v.Code = s.Codes.Append(v.Code[:0], op.Code)
}

// shopProtocol is the HTTP protocol with the requests of a visit.
type shopProtocol struct {
	*HTTP
	encoder *shopload.Encoder
	visit   shopload.Visit
}

// AppendRequest renders op.
func (p *shopProtocol) AppendRequest(dst []byte, op *Op) []byte {
	p.shape.fillVisit(&p.visit, op)
	return p.encoder.Append(dst, p.shape.callOf(op.Kind), &p.visit)
}

// Judge classifies a response and reads its total.
func (p *shopProtocol) Judge(op *Op, r *Reply, v *Verdict) {
	switch {
	case op.Kind == kindRelease && r.Status < http.StatusMultipleChoices:
	case r.Status != http.StatusOK || op.Kind == Redeem:
		p.HTTP.Judge(op, r, v)
	case op.Kind == kindReturn:
		judgeReturn(r, v)
	default:
		p.judgeTotal(op, r, v)
	}
}

func judgeReturn(r *Reply, v *Verdict) {
	var returned struct{ Amount int64 }
	if json.Unmarshal(r.Body, &returned) != nil {
		v.markUnknown(kindReturn, string(reasonUnreadable))
		return
	}

	v.refund = returned.Amount
}

func (p *shopProtocol) judgeTotal(op *Op, r *Reply, v *Verdict) {
	succeeded := p.shape.callOf(op.Kind).Succeeded(r.Body)
	total, hasTotal := p.shape.shop.FinalTotal(r.Body)
	reserves := op.Kind == kindReserve || op.Kind == kindReserveForPayment

	switch {
	case !succeeded && bytes.Contains(r.Body, invalidField):
		v.Class, v.Name = Refused, valueAfter(r.Body, keyField)
	case !succeeded || !hasTotal:
		v.markUnknown(op.Kind, string(reasonUnreadable))
	case reserves && p.shape.shop.HasForeignPromotion(r.Body):
		v.Class, v.Name = Failed, []byte(reasonForeign)
	default:
		v.total = total

		if op.Kind == kindReserveForPayment && p.shape.paysInRedemption {
			op.payment = shopload.KeepQuote(op.payment[:0], r.Body)
		}
	}
}
