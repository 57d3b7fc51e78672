package people

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// TellAdmins emails owners and admins a link to a console page, if email is available.
func (e *People) TellAdmins(ctx context.Context, template, page string, values map[string]string) {
	c := e.offers.Default()
	if !e.SendsMail() {
		return
	}
	values["link"] = e.PublicAddress(page)
	for _, m := range e.Admins() {
		if err := e.mailMember(ctx, &c, &m, Mail{Template: template, Values: values}); err != nil {
			e.core.WarnSeldom("mails-tell", "failed to queue an email to an admin", "member", m.ID, "error", err)
		}
	}
}

// Admins returns the active owners and admins. All projects share one team.
func (e *People) Admins() (all []wire.StaffMember) {
	e.core.Catalog.View().EachDocument(e.offers.Default().Caller.Project, catalog.DocumentStaff, func(d *catalog.Document) {
		if m := e.renderMember(d); m.State == wire.StaffActive && (m.Role == staff.Owner.String() || m.Role == staff.Admin.String()) {
			all = append(all, m)
		}
	})
	return all
}
