package access

import (
	"context"

	"github.com/scrip-engine/scrip/internal/auth/staff"
	"github.com/scrip-engine/scrip/internal/catalog"
	"github.com/scrip-engine/scrip/wire"
)

// NotifyAdmins emails a project's owners and admins a link to a console page, if email is available.
func (p *Service) NotifyAdmins(ctx context.Context, project uint32, template, page string, values map[string]string) {
	c := p.campaigns.Default()
	if !p.SendsMail() {
		return
	}
	values["link"] = p.PublicAddress(page)
	for _, m := range p.Admins(project) {
		if err := p.mailMember(ctx, &c, &m, Mail{Template: template, Values: values}); err != nil {
			p.core.WarnThrottled("mails-tell", "failed to queue an email to an admin", "member", m.ID, "error", err)
		}
	}
}

// Admins returns a project's active owners and admins.
func (p *Service) Admins(project uint32) (all []wire.StaffMember) {
	p.core.Catalog.View().EachDocument(p.teamProject(), catalog.DocumentStaff, func(d *catalog.Document) {
		if role := p.roleIn(project, d); role == staff.Owner || role == staff.Admin {
			all = append(all, p.renderMember(d))
		}
	})
	return all
}
