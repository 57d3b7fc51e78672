package shard

import (
	"fmt"

	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/internal/journal/codec"
	"github.com/scrip-engine/scrip/shard/tables"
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

func (v *Verifier) verifyBody(kind journal.Kind, body []byte) error {
	if kind != journal.KindOrder {
		return verifyBody(kind, body)
	}

	order := Order{Parts: v.parts}
	err := decodeOrder(body, &order, new(Customer))
	v.parts = order.Parts

	return err
}

func verifyBody(kind journal.Kind, body []byte) error {
	switch kind {
	case journal.KindRedeem:
		return verifyRedeem(body)
	case journal.KindRollback:
		return decodeRollback(body, new(Rollback))
	case journal.KindCreate:
		return verifyCreate(body)
	case journal.KindImport:
		return verifyImport(body)
	case journal.KindEnable:
		return new(Enable).fields(codec.NewDecoder(body)).End()
	case journal.KindUpdate:
		return new(Update).fields(codec.NewDecoder(body)).End()
	case journal.KindDelete:
		return new(Delete).fields(codec.NewDecoder(body)).End()
	case journal.KindBalance:
		return new(Balance).fields(codec.NewDecoder(body)).End()
	case journal.KindFence:
		return new(Fence).fields(codec.NewDecoder(body)).End()
	case journal.KindCustomer:
		return decodeCustomer(body, new(Customer))
	case journal.KindForget:
		return new(Forget).fields(codec.NewDecoder(body)).End()
	case journal.KindSettings:
		return new(Settings).fields(codec.NewDecoder(body)).End()
	case journal.KindClaim:
		return new(Claim).fields(codec.NewDecoder(body)).End()
	case journal.KindArchive:
		return new(Archive).fields(codec.NewDecoder(body)).End()
	case journal.KindReplace:
		return decodeReplace(body, new(Replace), new(Order), new(Customer))
	case journal.KindPast:
		return decodePast(body, new(Order), new(Customer))
	case journal.KindRelease:
		return new(Release).fields(codec.NewDecoder(body)).End()
	case journal.KindOrderRollback, journal.KindReturn:
		return decodeReversal(kind, body, new(Reversal))
	case journal.KindPublish:
		return verifyPublish(body)
	case journal.KindSale:
		return new(Sale).fields(codec.NewDecoder(body)).End()
	case journal.KindHappening:
		return new(Happening).fields(codec.NewDecoder(body)).End()
	case journal.KindExpire:
		return new(Expire).fields(codec.NewDecoder(body)).End()
	case journal.KindPending:
		return new(ChangePending).fields(codec.NewDecoder(body)).End()
	case journal.KindWithdraw:
		return new(Withdraw).fields(codec.NewDecoder(body)).End()
	case journal.KindTransfer:
		return new(Transfer).fields(codec.NewDecoder(body)).End()
	case journal.KindTryPIN:
		return new(TryPIN).fields(codec.NewDecoder(body)).End()
	case journal.KindTakeOver:
		return new(TakeOver).fields(codec.NewDecoder(body)).End()
	case journal.KindRetire, journal.KindRetirePublications:
		return new(Retire).fields(codec.NewDecoder(body)).End()
	case journal.KindTrimCreations:
		return new(TrimCreations).fields(codec.NewDecoder(body)).End()
	case journal.KindPackIssues:
		return new(PackIssues).fields(codec.NewDecoder(body)).End()
	case journal.KindMessage:
		return verifyMessage(body)
	case journal.KindCampaign:
		return campaignFields(codec.NewDecoder(body), new(tables.Campaign)).End()
	}
	return fmt.Errorf("kind %d: %w", kind, codec.ErrFormat)
}

func verifyCreate(body []byte) error {
	q := new(Create)
	if err := q.fields(codec.NewDecoder(body)).End(); err != nil {
		return err
	}
	if _, err := q.Rules.AppendFolded(nil, q.Code.Issued); err != nil { // as Apply will do
		return fmt.Errorf("text of a code: %w", codec.ErrFormat)
	}
	return nil
}
