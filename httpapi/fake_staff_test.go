package httpapi

import (
	"context"
	"strings"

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

func (f *fake) SignOut(_ context.Context, c engine.Call) error { return f.saw(c, "SignOut") }

func (f *fake) StaffSession(_ context.Context, c engine.Call) (*wire.StaffSession, error) {
	return &wire.StaffSession{Rights: map[string]string{}}, f.saw(c, "StaffSession")
}

func (f *fake) StaffSessions(_ context.Context, c engine.Call) (*wire.List[wire.StaffSession], error) {
	return &wire.List[wire.StaffSession]{DataRef: wire.ListData}, f.saw(c, "StaffSessions")
}

func (f *fake) SavedFilters(_ context.Context, c engine.Call, project string) (*wire.List[wire.SavedFilter], error) {
	return &wire.List[wire.SavedFilter]{DataRef: wire.ListData}, f.saw(c, "SavedFilters", project)
}

func (f *fake) PutSavedFilter(_ context.Context, c engine.Call, req *wire.SavedFilterPut) (*wire.SavedFilter, error) {
	return &wire.SavedFilter{}, f.saw(c, "PutSavedFilter", req.Name)
}

func (f *fake) DeleteSavedFilter(_ context.Context, c engine.Call, id string) error {
	return f.saw(c, "DeleteSavedFilter", id)
}

func (f *fake) EndStaffSession(_ context.Context, c engine.Call, id string) error {
	return f.saw(c, "EndStaffSession", id)
}

func (f *fake) StaffMembers(_ context.Context, c engine.Call) (*wire.List[wire.StaffMember], error) {
	return &wire.List[wire.StaffMember]{DataRef: wire.ListData}, f.saw(c, "StaffMembers")
}

func (f *fake) InviteStaff(_ context.Context, c engine.Call, req *wire.StaffMemberCreate) (*wire.StaffLink, error) {
	return new(wire.StaffLink), f.saw(c, "InviteStaff", req.Email, req.Role)
}

func (f *fake) LinkStaff(_ context.Context, c engine.Call, id string) (*wire.StaffLink, error) {
	return new(wire.StaffLink), f.saw(c, "LinkStaff", id)
}

func (f *fake) UpdateStaff(_ context.Context, c engine.Call, id string, req *wire.StaffMemberUpdate) (*wire.StaffMember, error) {
	return new(wire.StaffMember), f.saw(c, "UpdateStaff", id, strings.TrimSpace(req.Role.Value))
}

func (f *fake) DeleteStaff(_ context.Context, c engine.Call, id string) error {
	return f.saw(c, "DeleteStaff", id)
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
