package shard

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/journal/codec"
)

// Verify decodes a command without applying it. Proposers must call it, because a malformed
// committed command stops the group (R6). Errors wrap ErrFormat.
func Verify(cmd []byte) error { return new(Verifier).Verify(cmd) }

// Verifier reuses memory for many calls of Verify. The zero value is ready for use.
type Verifier struct{ parts []Part }

// Verify is like the function Verify.
func (v *Verifier) Verify(cmd []byte) error {
	if carriesCodes(cmd) {
		rest, _, err := cutCarriedCodes(cmd)
		if err != nil {
			return err
		}

		cmd = rest
	}

	var h Header
	body, _, err := decodeCommand(cmd, &h)
	if err != nil {
		return err
	}
	if err := v.verifyBody(h.Kind, body); err != nil {
		return fmt.Errorf("%v: %w", h.Kind, err)
	}
	return nil
}

func (v *Verifier) verifyBody(kind Kind, body []byte) error {
	if kind != KindOrder {
		return verifyBody(kind, body)
	}

	order := Order{Parts: v.parts}
	err := decodeOrder(body, &order, new(Customer))
	v.parts = order.Parts

	return err
}

func verifyBody(kind Kind, body []byte) error {
	switch kind {
	case KindRedeem:
		return verifyRedeem(body)
	case KindRollback:
		return decodeRollback(body, new(Rollback))
	case KindCreate:
		return verifyCreate(body)
	case KindImport:
		return verifyImport(body)
	case KindEnable:
		return new(Enable).fields(codec.NewDecoder(body)).End()
	case KindUpdate:
		return new(Update).fields(codec.NewDecoder(body)).End()
	case KindDelete:
		return new(Delete).fields(codec.NewDecoder(body)).End()
	case KindBalance:
		return new(Balance).fields(codec.NewDecoder(body)).End()
	case KindFence:
		return new(Fence).fields(codec.NewDecoder(body)).End()
	case KindCustomer:
		return decodeCustomer(body, new(Customer))
	case KindForget:
		return new(Forget).fields(codec.NewDecoder(body)).End()
	case KindSettings:
		return new(Settings).fields(codec.NewDecoder(body)).End()
	case KindClaim:
		return new(Claim).fields(codec.NewDecoder(body)).End()
	case KindArchive:
		return new(Archive).fields(codec.NewDecoder(body)).End()
	case KindReplace:
		return decodeReplace(body, new(Replace), new(Order), new(Customer))
	case KindPast:
		return decodePast(body, new(Order), new(Customer))
	case KindRelease:
		return new(Release).fields(codec.NewDecoder(body)).End()
	case KindOrderRollback, KindReturn:
		return decodeReversal(kind, body, new(Reversal))
	case KindPublish:
		return verifyPublish(body)
	case KindSale:
		return new(Sale).fields(codec.NewDecoder(body)).End()
	case KindHappening:
		return new(Happening).fields(codec.NewDecoder(body)).End()
	case KindExpire:
		return new(Expire).fields(codec.NewDecoder(body)).End()
	case KindPending:
		return new(ChangePending).fields(codec.NewDecoder(body)).End()
	case KindWithdraw:
		return new(Withdraw).fields(codec.NewDecoder(body)).End()
	case KindTransfer:
		return new(Transfer).fields(codec.NewDecoder(body)).End()
	case KindTryPIN:
		return new(TryPIN).fields(codec.NewDecoder(body)).End()
	case KindTakeOver:
		return new(TakeOver).fields(codec.NewDecoder(body)).End()
	case KindRetire:
		return new(Retire).fields(codec.NewDecoder(body)).End()
	case KindTrimCreations:
		return new(TrimCreations).fields(codec.NewDecoder(body)).End()
	case KindMessage:
		return verifyMessage(body)
	case KindCampaign:
		return campaignFields(codec.NewDecoder(body), new(Campaign)).End()
	}
	return fmt.Errorf("kind %d: %w", kind, ErrFormat)
}

func verifyCreate(body []byte) error {
	q := new(Create)
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	if _, err := q.Rules.AppendFolded(nil, q.Code.Issued); err != nil { // as Apply will do
		return fmt.Errorf("text of a code: %w", ErrFormat)
	}
	return nil
}
