package bench

import (
	"bytes"
	"net/http"

	"github.com/scrip-engine/scrip/internal/workload/rehearsal"
	"github.com/scrip-engine/scrip/internal/workload/shopload"
)

// shopperScript sends each shopper of a crowd through the two calls of docs/guides/checkout.md. Op.Key is their number.
type shopperScript struct {
	crowd    *rehearsal.Crowd
	course   *course
	shoppers *Counter
	endingOf func(visit uint64) ending

	unconfirmed []Op // payments to retry
}

// Next starts a visit.
func (s *shopperScript) Next(op *Op) bool {
	op.Kind, op.Key = kindReserveForPayment, s.shoppers.take(1)

	return op.Key < uint64(len(s.crowd.Visits))
}

// Done records a response in the shopper's visit.
func (s *shopperScript) Done(op *Op, v *Verdict) (continues bool) {
	visit := &s.crowd.Visits[op.Key]

	if op.Kind == Redeem {
		if v.Class == Succeeded {
			visit.Outcome = rehearsal.Paid
		} else {
			s.unconfirmed = append(s.unconfirmed, Op{Kind: Redeem, Key: op.Key, payment: bytes.Clone(op.payment)})
		}

		return false
	}

	visit.At = s.course.elapsed()

	switch {
	case visit.Reason != "":
		visit.Outcome = rehearsal.Declined
	case v.Class != Succeeded:
	case s.endingOf(mix(op.Key)%abandonCycle) == abandons:
		visit.Outcome = rehearsal.Abandoned
	default:
		visit.Outcome, op.Kind = rehearsal.Paying, Redeem
		return true
	}

	return false
}

// abandonCycle is the period of abandonEnding. Shoppers get a random position in it, since carts and returning
// customers have periods too.
const abandonCycle = 10_000

var limitScopeField = []byte(`"limit_scope":"`)

// shopperProtocol stores the content of each quote in its visit.
type shopperProtocol struct {
	*shopProtocol
	crowd *rehearsal.Crowd
}

// AppendRequest renders op. The crowd supplies the code.
func (p *shopperProtocol) AppendRequest(dst []byte, op *Op) []byte {
	p.shape.fillVisit(&p.visit, op)
	p.visit.Code = p.visit.Code[:0]

	return p.encoder.Append(dst, p.shape.callOf(op.Kind), &p.visit)
}

// Judge classifies a response.
func (p *shopperProtocol) Judge(op *Op, r *Reply, v *Verdict) {
	switch {
	case r.Status != http.StatusOK:
		p.classifyError(op.Kind, r, v)
	case !p.shape.callOf(op.Kind).Succeeded(r.Body):
		p.judgeInvalid(op, r, v)
	case op.Kind == Redeem:
		v.IDs = append(v.IDs, op.Key) // for the progress
	case p.crowd.RecordQuote(int(op.Key), r.Body) != nil:
		v.markUnknown(op.Kind, string(reasonUnreadable))
	default:
		op.payment = shopload.KeepQuote(op.payment[:0], r.Body)
	}

	// A cart that the server rejects, for example for an unknown product, is no fault of the machine.
	if v.Class == Failed && r.Status < http.StatusInternalServerError {
		v.Class = Refused
	}

	if op.Kind != Redeem && v.Class == Refused {
		p.crowd.Visits[op.Key].Reason = rehearsal.Reason(string(v.Name), string(valueAfter(r.Body, limitScopeField)))
	}
}

func (p *shopperProtocol) judgeInvalid(op *Op, r *Reply, v *Verdict) {
	if !bytes.Contains(r.Body, invalidField) {
		v.markUnknown(op.Kind, string(reasonUnreadable))
		return
	}

	v.Class, v.Name = Refused, valueAfter(r.Body, keyField)
}
