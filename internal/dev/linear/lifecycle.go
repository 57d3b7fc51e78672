package linear

import "github.com/anishathalye/porcupine"

// Action is an operation on a redeemed order.
type Action string

// A cancellation takes effect in two steps: Cancel records it, which ends changes and returns, and
// CancelRefund then rolls back the order's redemptions.
const (
	Checkout      Action = "checkout"
	Change        Action = "change"
	ReturnUnit    Action = "return"
	RollbackOrder Action = "rollback"
	Cancel        Action = "cancel"
	CancelRefund  Action = "cancel refund"
	ReadCharge    Action = "read charge"
)

// UnitCharge is the amount that the gift card pays for each unit of the order.
const UnitCharge = 900

// LifecycleInput is an operation on an order of identical units that a gift card pays in full.
type LifecycleInput struct {
	Action Action
	Units  int64 // the new quantity, for Checkout and Change
}

// LifecycleOutput is the result of such an operation.
type LifecycleOutput struct {
	Declined bool
	// Charge is the amount taken from the card, negative for a refund. For ReadCharge it is the
	// total so far.
	Charge int64
}

// BeginLifecycle is Begin for a history of one order. Every such operation must be ended.
func (h *History) BeginLifecycle(client int, in LifecycleInput) *Op { return h.begin(client, in) }

// EndLifecycle is End for an operation from BeginLifecycle.
func (op *Op) EndLifecycle(out LifecycleOutput) bool { return op.end(out) }

type lifecycle struct {
	units               int64
	redeemed, cancelled bool
}

// apply returns the state after in, and the only correct result.
func (s lifecycle) apply(in LifecycleInput) (lifecycle, LifecycleOutput) {
	next := s
	switch {
	case in.Action == ReadCharge:
		return s, LifecycleOutput{Charge: s.units * UnitCharge}
	case in.Action == Cancel:
		next.cancelled = true
	case in.Action == CancelRefund && s.cancelled:
		return lifecycle{cancelled: true}, LifecycleOutput{}
	case in.Action == Checkout, in.Action == Change && s.redeemed && !s.cancelled:
		next.units, next.redeemed = in.Units, true
	case in.Action == ReturnUnit && s.units > 0 && !s.cancelled:
		next.units--
	case in.Action == RollbackOrder && s.redeemed:
		next.units, next.redeemed = 0, false
	default:
		return s, LifecycleOutput{Declined: true}
	}
	return next, LifecycleOutput{Charge: (next.units - s.units) * UnitCharge}
}

func lifecycleModel() porcupine.Model {
	return porcupine.Model{
		Init: func() any { return lifecycle{} },
		Step: func(state, in, out any) (bool, any) {
			next, want := state.(lifecycle).apply(in.(LifecycleInput))
			return out == want, next
		},
	}
}
