package vouchers

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/journal"
	"github.com/scrip-engine/scrip/shard"
	"github.com/scrip-engine/scrip/shard/tables"
	"github.com/scrip-engine/scrip/wire"
)

// compilePIN returns the stored form of a new code's PIN. The caller handles generated PINs.
func (svc *Service) compilePIN(c *core.Call, w *wire.VoucherCreate) (coupon.PIN, error) {
	switch {
	case w.PIN != "":
		return svc.givenPIN(c, w.PIN, w.DrawPIN)
	case w.HasPIN && !w.DrawPIN:
		return coupon.PIN{}, core.Field(c, wire.KeyInvalidVoucher, "pin",
			"is missing, but has_pin is set. PINs are not exported: add the PIN, or omit has_pin to create the card without one")
	}
	return coupon.PIN{}, nil
}

func (svc *Service) givenPIN(c *core.Call, text string, draws bool) (coupon.PIN, error) {
	if draws {
		return coupon.PIN{}, core.Field(c, wire.KeyInvalidVoucher, "draw_pin", "cannot be combined with pin: either provide a PIN or generate one")
	}
	if err := coupon.CheckPIN(text); err != nil {
		return coupon.PIN{}, core.Field(c, wire.KeyInvalidVoucher, "pin", err.Error())
	}
	return svc.core.Secret.NewPIN(text), nil
}

// compilePINUpdate compiles a PIN change. by seeds a generated PIN.
func (svc *Service) compilePINUpdate(c *core.Call, v *tables.CodeView, w *wire.VoucherUpdate, by coupon.Hash, q *shard.Update) (err error) {
	switch {
	case w.PIN.Set && (!w.PIN.Null || w.DrawPIN):
		q.Set.PIN, err = svc.givenPIN(c, w.PIN.Value, w.DrawPIN)
	case w.DrawPIN:
		q.Set.PIN = svc.core.Secret.DrawPIN(by)
	case w.PIN.Null:
		q.DropsPIN = !v.PIN.IsZero()
	}
	return err
}

func changesPIN(q *shard.Update) bool { return !q.Set.PIN.IsZero() || q.DropsPIN }

// renderGeneratedPIN adds the PIN that this request generated, unless it has changed since.
func (svc *Service) renderGeneratedPIN(c *core.Call, out *wire.Voucher, by coupon.Hash) error {
	var l shard.Look
	r := svc.domain.ResolveText(domain.ProjectOf(c, svc.core.Catalog.View()), out.ID, nil)
	if err := r.Lookup(&l); err != nil {
		return core.AfterCommit(c, err)
	}
	if pin, drawn := svc.core.Secret.DrawnPIN(by, l.View.PIN); drawn {
		out.PIN = &pin
	}
	return nil
}

// EndPINWait lifts a card's PIN lockout and resets its failure count.
func (svc *Service) EndPINWait(ctx context.Context, c core.Call, ref string) (*wire.Voucher, error) {
	if err := svc.core.Admit(ctx, &c, core.RoleUser); err != nil {
		return nil, err
	}
	r, l, err := svc.domain.FindCode(ctx, &c, ref)
	if err != nil {
		return nil, err
	}
	if !svc.domain.IsPINLocked(&l.View) {
		return svc.voucherAt(&c, r.Group, l.View.Slot, l.View.Ordinal)
	}
	q := shard.Update{Ordinal: l.View.Ordinal, Project: l.View.Project, EndsPINWait: true}
	id := core.Identity{Key: core.GenerateKey(), Flags: shard.FlagMinted}
	out, err := svc.changeCode(ctx, &c, &r, l, journal.KindUpdate, id, func(cmd []byte) []byte { return shard.AppendUpdate(cmd, &q) })
	if err == nil {
		svc.domain.Audit(ctx, &c, "voucher.pin_wait_ended", out.ID)
	}
	return out, err
}

// auditPIN audits setting or removing a PIN.
func (svc *Service) auditPIN(ctx context.Context, c *core.Call, id string, q *shard.Update) {
	switch {
	case c.Caller.Staff == 0: // as auditVoucher
	case q.DropsPIN:
		svc.domain.Audit(ctx, c, "voucher.pin_removed", id)
	case changesPIN(q):
		svc.domain.Audit(ctx, c, "voucher.pin_set", id)
	}
}
