package httpapi

import (
	"context"

	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// The fake engine's methods for people. The token of a session is the name of a role.

func (f *fake) StaffCaller(token []byte) (engine.Caller, bool) {
	role, err := staff.ParseRole(string(token))
	return engine.Caller{Project: 1, Role: engine.RoleAdmin, Staff: role}, err == nil
}

func (f *fake) entry(c engine.Call, method string, args ...any) (*engine.Entry, error) {
	if err := f.saw(c, method, args...); err != nil {
		return nil, err
	}
	return &engine.Entry{Token: "owner", Device: "device", Session: wire.StaffSession{ID: "sts_1", Rights: map[string]string{}, ExpiresAt: 4102444800000, Object: "staff_session"}}, nil
}

func (f *fake) SignIn(_ context.Context, c engine.Call, from engine.Visitor, req *wire.StaffSignIn) (*engine.Entry, error) {
	return f.entry(c, "SignIn", req.Email, req.Password, from.Agent, from.Device)
}

func (f *fake) UseStaffLink(_ context.Context, c engine.Call, _ engine.Visitor, req *wire.StaffLinkUse) (*engine.Entry, error) {
	return f.entry(c, "UseStaffLink", req.Token, req.Password)
}

func (f *fake) EnterStaff(_ context.Context, c engine.Call, _ engine.Visitor, who *engine.Identity) (*engine.Entry, error) {
	return f.entry(c, "EnterStaff", who.Email, who.Name, who.Role)
}

func (f *fake) ResetStaffPassword(_ context.Context, c engine.Call, _ engine.Visitor, req *wire.StaffReset) error {
	return f.saw(c, "ResetStaffPassword", req.Email)
}

func (f *fake) PutSavedFilter(_ context.Context, c engine.Call, req *wire.SavedFilterPut) (*wire.SavedFilter, error) {
	return &wire.SavedFilter{}, f.saw(c, "PutSavedFilter", req.Name)
}

func (f *fake) SetStaffLanguage(_ context.Context, c engine.Call, req *wire.StaffLanguage) error {
	return f.saw(c, "SetStaffLanguage", req.Language)
}

func (f *fake) ChangeStaffPassword(_ context.Context, c engine.Call, _ *wire.StaffPassword) error {
	return f.saw(c, "ChangeStaffPassword")
}

func (f *fake) BeginSecondFactor(_ context.Context, c engine.Call, req *wire.StaffFactorBegin) (*wire.StaffFactor, error) {
	if req.Remove {
		return nil, f.saw(c, "BeginSecondFactor", "remove")
	}
	return new(wire.StaffFactor), f.saw(c, "BeginSecondFactor")
}

func (f *fake) ConfirmSecondFactor(_ context.Context, c engine.Call, req *wire.StaffFactorConfirm) (*wire.StaffBackupCodes, error) {
	return new(wire.StaffBackupCodes), f.saw(c, "ConfirmSecondFactor", req.Code)
}

func (f *fake) OperatorKey(_ context.Context, req *wire.APIKeyCreate) (*wire.APIKey, error) {
	return &wire.APIKey{Secret: "token"}, f.saw(engine.Call{}, "OperatorKey", req.Name, req.Role)
}

func (f *fake) StaffLink(_ context.Context, email string, create bool) (*wire.StaffLink, error) {
	return new(wire.StaffLink), f.saw(engine.Call{}, "StaffLink", email, create)
}
