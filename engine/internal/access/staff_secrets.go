package access

import (
	"context"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// authenticatorIssuer is the name shown in authenticator apps.
const authenticatorIssuer = "Scrip"

// reauthenticate verifies the signed-in member's password.
func (p *Service) reauthenticate(ctx context.Context, c *core.Call, field, password string) (*catalog.Document, error) {
	_, d, err := p.currentStaff(c)
	if err != nil {
		return nil, err
	}
	member, _ := p.staffMembers.Of(d)
	tries := p.signIns.attempt(d.ID, auth.Visitor{}.Network, "")
	if err := tries.admit(c); err != nil {
		return nil, err
	}
	done, err := p.signIns.acquire(ctx, c)
	if err != nil {
		return nil, err
	}
	defer done()
	if member == nil || !staff.VerifyPassword(member.Password, password) {
		tries.failed()
		return nil, core.Field(c, wire.KeyInvalidPayload, field, "does not match your current password")
	}
	tries.passed()
	return d, nil
}

// ChangeStaffPassword changes the caller's password and revokes their other sessions.
func (p *Service) ChangeStaffPassword(ctx context.Context, c core.Call, req *wire.StaffPassword) error {
	d, err := p.reauthenticate(ctx, &c, "current", req.Current)
	if err != nil {
		return err
	}
	stored, _ := p.staffMembers.Of(d)
	if err := staff.CheckPassword(req.Password, d.Key, stored.Name); err != nil {
		return core.Field(&c, wire.KeyInvalidPayload, "password", err.Error())
	}
	hash := staff.HashPassword(req.Password)
	if _, err := p.editMember(ctx, &c, d.Ordinal, func(_ *catalog.Document, body *staffBody) error {
		body.Password = hash
		return nil
	}); err != nil {
		return err
	}
	return p.revokeSessions(ctx, &c, d.Ordinal, core.CallerState(&c.Caller).Session)
}

// BeginSecondFactor returns the setup data for an authenticator app, or removes the second factor
// and returns nil. Setup takes effect with ConfirmSecondFactor.
func (p *Service) BeginSecondFactor(ctx context.Context, c core.Call, req *wire.StaffFactorBegin) (*wire.StaffFactor, error) {
	d, err := p.reauthenticate(ctx, &c, "password", req.Password)
	if err != nil {
		return nil, err
	}
	if req.Remove {
		_, err := p.editMember(ctx, &c, d.Ordinal, func(_ *catalog.Document, body *staffBody) error {
			body.Factor, body.Step, body.Backup = "", 0, nil
			return nil
		})
		return nil, err
	}

	secret, uri, err := staff.NewAuthenticator(authenticatorIssuer, d.Key)
	if err != nil {
		return nil, err
	}

	return &wire.StaffFactor{Secret: secret, URI: uri, Object: "staff_second_factor"}, nil
}

// ConfirmSecondFactor enables the second factor and returns the backup codes, which are shown only
// once.
func (p *Service) ConfirmSecondFactor(ctx context.Context, c core.Call, req *wire.StaffFactorConfirm) (*wire.StaffBackupCodes, error) {
	d, err := p.reauthenticate(ctx, &c, "password", req.Password)
	if err != nil {
		return nil, err
	}
	step, ok := staff.AuthenticatorStep(req.Secret, req.Code, p.core.Clock.UnixMilli(), 0)
	if !ok {
		return nil, core.Field(&c, wire.KeyInvalidPayload, "code", "does not match the authenticator app. Check the clocks of your phone and the server")
	}
	shown, stored := staff.NewBackupCodes()
	if _, err := p.editMember(ctx, &c, d.Ordinal, func(_ *catalog.Document, body *staffBody) error {
		body.Factor, body.Step, body.Backup = req.Secret, step, stored
		return nil
	}); err != nil {
		return nil, err
	}
	return &wire.StaffBackupCodes{Codes: shown, Object: "staff_backup_codes"}, nil
}
