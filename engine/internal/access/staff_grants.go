package access

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/internal/coupon"
	"github.com/scrip-engine/scrip/internal/i18n/messages"
	"github.com/scrip-engine/scrip/wire"
)

// roleGrantedMail is the template that reports a grant by an API key.
const roleGrantedMail = "role_granted"

// requireTeamChange is requireGlobalAccess for changes to the team. Every role can read data that a
// management key cannot, so a restricted one may grant none.
func (p *Service) requireTeamChange(ctx context.Context, c *core.Call) error {
	if err := p.requireGlobalAccess(ctx, c); err != nil {
		return err
	}

	if key := p.core.Catalog.View().Key(c.Caller.Key); key != nil && key.Role == core.RoleManagementRestricted {
		return core.FailWith(c, wire.KeyForbidden, messages.KeyCannotChangeTeam)
	}

	return nil
}

// reportGrant notifies the owners if a management key gave access to member, or any key gave access
// as an admin. The grant is already committed and in the audit log, so a failure is only logged.
func (p *Service) reportGrant(ctx context.Context, c *core.Call, member wire.StaffMember) {
	key := p.core.Catalog.View().Key(c.Caller.Key)
	if key == nil {
		return
	}
	if key.Class != catalog.ManagementKey && member.Role != staff.Admin.String() {
		return
	}

	p.core.Log.Warn("an API key granted a role", "key", key.ID, "member", member.ID, "role", member.Role)

	// The caller's deadline must not suppress the notification.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), coupon.CommandMillisMax*time.Millisecond)
	defer cancel()

	values := map[string]string{"key": cmp.Or(key.Name, key.ID), "who": member.Email, "role": member.Role, "link": p.PublicAddress("/console/team")}
	if err := p.mailOwners(ctx, Mail{Template: roleGrantedMail, Values: values}); err != nil {
		p.core.Log.Warn("failed to notify the owners of a granted role", "member", member.ID, "error", err)
	}
}

func (p *Service) mailOwners(ctx context.Context, mail Mail) error {
	owners := slices.DeleteFunc(p.Admins(p.teamProject()), func(m wire.StaffMember) bool { return m.Role != staff.Owner.String() })
	if len(owners) == 0 || !p.SendsMail() {
		return nil
	}

	c := p.campaigns.Default()
	var errs []error
	for i := range owners {
		errs = append(errs, p.mailMember(ctx, &c, &owners[i], mail))
	}

	return errors.Join(errs...)
}
