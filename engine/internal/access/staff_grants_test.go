package access

import (
	"slices"
	"strings"
	"testing"

	"github.com/scrip-engine/scrip/engine/internal/core"
	"github.com/scrip-engine/scrip/engine/internal/domain"
	"github.com/scrip-engine/scrip/internal/api/queries"
	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/wire"
)

func (c *crew) managementCall(owner core.Call, role string) core.Call {
	c.Helper()

	key, err := c.access.CreateKey(c.ctx, owner, &wire.APIKeyCreate{Name: "provisioning", Role: role})
	c.OK(err)

	if _, ok := c.access.Authenticate([]byte(key.AppID), []byte(key.Secret)); ok {
		c.Errorf("a %s key is accepted outside the management API", role)
	}

	caller, ok := c.access.AuthenticateManagement([]byte(key.AppID), []byte(key.Secret))
	if !ok {
		c.Fatalf("a %s key is not accepted by the management API", role)
	}

	return core.Call{Caller: caller}
}

func invitationAs(role string) *wire.ManagedUserInvite {
	return &wire.ManagedUserInvite{Email: "new@shop.example", Projects: wire.Raw(`{"default":"` + role + `"}`)}
}

func TestRestrictedManagementKeyCannotChangeTheTeam(t *testing.T) {
	w := newCrew(t)
	owner := w.owner()
	w.invited(owner, "till@shop.example", "till")
	key := w.managementCall(w.as(owner), core.RoleManagementRestricted)

	for _, role := range staff.Roles() {
		w.Wants(w.access.InviteManagedUser(w.ctx, key, invitationAs(role.String())), wire.KeyForbidden)

		_, err := w.access.UpdateManagedUser(w.ctx, key, "till@shop.example", &wire.ManagedUserPut{Role: role.String()})
		w.Wants(err, wire.KeyForbidden)
	}

	// It can create a project, whose first key is no way around the restriction.
	project, err := w.access.CreateProject(w.ctx, key, &wire.ManagedProjectPut{Name: "outlet"})
	w.OK(err)
	admin, _ := w.access.Authenticate([]byte(project.ServerSideKey.AppID), []byte(project.ServerSideKey.AppToken))
	w.Wants(w.access.InviteManagedUser(w.ctx, core.Call{Caller: admin}, invitationAs("admin")), wire.KeyForbidden)
}

func TestGrantsByKeyAreAuditedAndMailed(t *testing.T) {
	w := newCrew(t, func(c *config) { c.ShowMails = true })
	session := w.owner()
	w.invited(session, "till@shop.example", "till")
	owner := w.as(session)
	key := w.managementCall(owner, core.RoleManagement)

	w.OK(w.access.InviteManagedUser(w.ctx, key, invitationAs("admin")))
	for range 2 { // the second request changes nothing
		_, err := w.access.UpdateManagedUser(w.ctx, key, "till@shop.example", &wire.ManagedUserPut{Role: "admin"})
		w.OK(err)
	}

	queue, err := w.access.Mails(w.ctx, owner)
	w.OK(err)
	log, err := w.access.Audit(w.ctx, owner, queries.AuditQuery{Event: "staff_member", Limit: 100})
	w.OK(err)

	for _, member := range []string{"new@shop.example", "till@shop.example"} {
		var recipients []string
		for _, mail := range queue.Data {
			if strings.Contains(mail.Text, "The API key provisioning gave "+member) {
				recipients = append(recipients, mail.To)
			}
		}
		if want := []string{"olga@shop.example"}; !slices.Equal(recipients, want) {
			t.Errorf("the grant to %s was mailed to %v, want %v", member, recipients, want)
		}

		audited := slices.ContainsFunc(log.Data, func(entry wire.AuditEntry) bool {
			text := domain.MustJSON(entry)
			return entry.ByType == wire.AuditByKey && strings.Contains(text, member) && strings.Contains(text, `"after":"admin"`)
		})
		if !audited {
			t.Errorf("the audit log lacks the grant to %s: %s", member, domain.MustJSON(log.Data))
		}
	}
}
