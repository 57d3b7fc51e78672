package demo

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"

	"github.com/scrip-engine/scrip/client"
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

// withApprovals requires approvals only while request runs, so that the demo keeps its default
// settings. That takes two admins. They are deleted afterward, because a server with active users
// issues no link for its first owner.
func (s *demoShop) withApprovals(ctx context.Context, request func() error) error {
	first, err := s.addAdmin(ctx, "alex@bicicleta.example")
	if err != nil {
		return err
	}

	second, err := s.addAdmin(ctx, "robin@bicicleta.example")
	if err != nil {
		return err
	}

	if err := s.requireApprovals(ctx, true); err != nil {
		return err
	}

	if err := request(); err != nil {
		return err
	}

	return errors.Join(s.requireApprovals(ctx, false), s.services.Access.DeleteStaff(ctx, s.call, first), s.services.Access.DeleteStaff(ctx, s.call, second))
}

func (s *demoShop) addAdmin(ctx context.Context, email string) (id string, err error) {
	link, err := s.services.Access.InviteStaff(ctx, s.call, &wire.StaffMemberCreate{Email: email, Role: staff.Admin.String()})
	if err != nil {
		return "", err
	}

	_, err = s.services.Access.UseStaffLink(ctx, s.call, auth.Visitor{}, &wire.StaffLinkUse{Token: link.Token, Password: rand.Text()})

	return link.Member.ID, err
}

func (s *demoShop) requireApprovals(ctx context.Context, required bool) error {
	settings := wire.ReleasesUpdate{Campaigns: wire.Some(required)}
	_, err := s.services.Access.UpdateProject(ctx, s.call, &wire.ProjectUpdate{Releases: wire.Some(settings)})

	return err
}

// requestPlan requests approval of a week's plan. An approved change runs as its requester, so the
// key remains, but its token is discarded.
func (s *demoShop) requestPlan(ctx context.Context, week int) error {
	key, err := s.services.Access.CreateKey(ctx, s.call, &wire.APIKeyCreate{Name: "Merchandising", Role: engine.RoleUser})
	if err != nil {
		return err
	}

	caller, ok := s.services.Access.Authenticate([]byte(key.AppID), []byte(key.Secret))
	if !ok {
		return errors.New("the requester's key was rejected")
	}

	call := engine.Call{Caller: caller, Ask: &engine.Ask{Reason: "Next week's prices, including the mug clearance"}}
	if err := s.importPlan(ctx, call, week); !client.Is(err, wire.KeyReleaseRequired) {
		return cmp.Or(err, errors.New("the plan was applied without approval"))
	}

	if err := s.services.Access.Ask(ctx, call); !client.Is(err, wire.KeyReleaseRequested) {
		return err
	}

	return nil
}
