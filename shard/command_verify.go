package shard

import (
	"fmt"
)

// Verify decodes a command without applying it. Proposers must call it, because a malformed
// committed command stops the group (R6). Errors wrap ErrFormat.
func Verify(cmd []byte) error {
	var h Header
	body, _, err := decodeCommand(cmd, &h)
	if err != nil {
		return err
	}
	if err := verifyBody(h.Kind, body); err != nil {
		return fmt.Errorf("%v: %w", h.Kind, err)
	}
	return nil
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
		return new(Enable).fields(reading(body)).end()
	case KindUpdate:
		return new(Update).fields(reading(body)).end()
	case KindDelete:
		return new(Delete).fields(reading(body)).end()
	case KindBalance:
		return new(Balance).fields(reading(body)).end()
	case KindFence:
		return new(Fence).fields(reading(body)).end()
	case KindCustomer:
		return decodeCustomer(body, new(Customer))
	case KindForget:
		return new(Forget).fields(reading(body)).end()
	case KindSettings:
		return new(Settings).fields(reading(body)).end()
	case KindClaim:
		return new(Claim).fields(reading(body)).end()
	case KindArchive:
		return new(Archive).fields(reading(body)).end()
	case KindOrder:
		return decodeOrder(body, new(Order), new(Customer))
	case KindReplace:
		return decodeReplace(body, new(Replace), new(Order), new(Customer))
	case KindPast:
		return decodePast(body, new(Order), new(Customer))
	case KindRelease:
		return new(Release).fields(reading(body)).end()
	case KindOrderRollback, KindReturn:
		return decodeReversal(kind, body, new(Reversal))
	case KindPublish:
		return verifyPublish(body)
	case KindSale:
		return new(Sale).fields(reading(body)).end()
	case KindHappening:
		return new(Happening).fields(reading(body)).end()
	case KindExpire:
		return new(Expire).fields(reading(body)).end()
	case KindPending:
		return new(ChangePending).fields(reading(body)).end()
	case KindWithdraw:
		return new(Withdraw).fields(reading(body)).end()
	case KindTransfer:
		return new(Transfer).fields(reading(body)).end()
	case KindTryPIN:
		return new(TryPIN).fields(reading(body)).end()
	case KindTakeOver:
		return new(TakeOver).fields(reading(body)).end()
	case KindMessage:
		return verifyMessage(body)
	case KindCampaign:
		return new(Campaign).fields(reading(body)).end()
	}
	return fmt.Errorf("kind %d: %w", kind, ErrFormat)
}

func verifyCreate(body []byte) error {
	q := new(Create)
	if err := q.fields(reading(body)).end(); err != nil {
		return err
	}
	if _, err := q.Rules.AppendFolded(nil, q.Code.Issued); err != nil { // as Apply will do
		return fmt.Errorf("text of a code: %w", ErrFormat)
	}
	return nil
}
