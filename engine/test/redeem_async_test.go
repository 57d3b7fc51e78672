package test

import (
	"context"
	"errors"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/bootstrap/bootstraptest"
	"github.com/scrip-engine/scrip/raftstore"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/wire"
)

// promise waits for an answer that comes later.
type promise chan error

func (p promise) Answered(err error) { p <- err }

// redeemEither redeems the one way or the other, by the length of the key: whatever
// a test says of a redemption holds for both.
func redeemEither(ctx context.Context, e *Engine, c Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	if len(c.Key)%2 == 0 {
		return e.redemption.Redeem(ctx, c, req, out)
	}
	return redeemLater(ctx, e, c, req, out)
}

func redeemLater(ctx context.Context, e *Engine, c Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	to := make(promise, 2)
	later, err := e.redemption.RedeemLater(ctx, c, req, out, to)
	if !later {
		return err
	}
	return <-to
}

// Redeem stands before the engine's own in every test.
func (w *world) Redeem(ctx context.Context, c Call, req *wire.RedeemRequest, out *wire.RedeemResponse) error {
	return redeemEither(ctx, w.Engine, c, req, out)
}

// Without it: an answer that needs no disk could come from another goroutine, after
// the caller has let go of the request, and a success could be told twice.
func TestOnlySuccessesCompleteAsynchronously(t *testing.T) {
	ctx := context.Background()
	w := newWorld(t, 1)
	w.shop().Create("ONE", `{"discount":{"type":"AMOUNT","amount_off":1},"redemption":{"quantity":1}}`)
	ask := func(key, code string) (later bool, out wire.RedeemResponse, err error) {
		t.Helper()
		to := make(promise, 2)
		later, err = w.redemption.RedeemLater(ctx, w.shop().Keyed(key), bootstraptest.Request(t, code, ""), &out, to)
		if later {
			err = <-to
		}
		if len(to) > 0 {
			t.Errorf("told once more: %v", <-to)
		}
		return later, out, err
	}
	later, first, err := ask("k", "ONE")
	if w.ok(err); !later {
		t.Error("a success came before its disk write")
	}
	later, again, err := ask("k", "ONE")
	if w.ok(err); later || again.Redemptions[0].ID != first.Redemptions[0].ID || !again.Redemptions[0].Replayed {
		t.Errorf("its retry: later %v, %+v", later, again.Redemptions[0])
	}
	for code, key := range map[string]string{"ONE": wire.KeyQuantityExceeded, "NONE": wire.KeyNotFound} {
		later, _, err = ask("other", code)
		if w.wants(err, key); later {
			t.Errorf("the refusal of %s came later", code)
		}
	}
	if _, err := w.node.Backup(ctx, "backup"); err != nil {
		t.Errorf("somebody did not leave the gate: %v", err)
	}
}

// Without it: a panic behind the log would end the process and everybody's request.
func TestPanicAfterTheLogIsAResponse(t *testing.T) {
	w := newWorld(t, 1)
	var call Call
	var out wire.RedeemResponse
	to := make(promise, 2)
	r := w.redemption.NewRedemption(&call, bootstraptest.Request(t, "ANY", ""))
	r.Async.Ctx, r.Async.Out, r.Async.To = context.Background(), &out, to
	if err := w.core.Gate.Enter(context.Background()); err != nil {
		t.Fatal(err)
	}
	r.OnResult(shard.Reply{}, raftstore.Commit{}, nil) // of a redemption that has no shard
	if err := <-to; !errors.Is(err, ErrPanic) || len(to) > 0 {
		t.Errorf("told %v", err)
	}
}
