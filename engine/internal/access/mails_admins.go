package access

import (
	"context"

	"github.com/scrip-engine/scrip/catalog"
	"github.com/scrip-engine/scrip/staff"
	"github.com/scrip-engine/scrip/wire"
)

// NotifyAdmins emails owners and admins a link to a console page, if email is available.
func (p *Service) NotifyAdmins(ctx context.Context, template, page string, values map[string]string) {
	c := p.campaigns.Default()
	if !p.SendsMail() {
		return
	}
	values["link"] = p.PublicAddress(page)
	for _, m := range p.Admins() {
		if err := p.mailMember(ctx, &c, &m, Mail{Template: template, Values: values}); err != nil {
			p.core.WarnThrottled("mails-tell", "failed to queue an email to an admin", "member", m.ID, "error", err)
		}
	}
}

// Admins returns the active owners and admins. All projects share one team.
func (p *Service) Admins() (all []wire.StaffMember) {
	p.core.Catalog.View().EachDocument(p.campaigns.Default().Caller.Project, catalog.DocumentStaff, func(d *catalog.Document) {
		if m := p.renderMember(d); m.State == wire.StaffActive && (m.Role == staff.Owner.String() || m.Role == staff.Admin.String()) {
			all = append(all, m)
		}
	})
	return all
}
