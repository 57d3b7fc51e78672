package httpapi

import (
	"github.com/scrip-engine/scrip/engine"
	"github.com/scrip-engine/scrip/internal/auth/staff"
)

func mailRoutes(e *engine.Services) []route {
	return []route{
		{method: get, path: "/staff/v1/mails", name: "mails.list", access: accessAdmin, area: staff.Access, data: dataMasked, priority: priorityReport, body: bodyNone, handle: unpaged(e.Access.Mails)},
		{method: del, path: "/staff/v1/mails/{mailId}", name: "mails.delete", access: accessAdmin, area: staff.Access, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Access.DeleteMail)},
		{method: get, path: "/staff/v1/mail-texts", name: "mail_texts.list", access: accessAdmin, area: staff.Project, data: dataNone, priority: priorityReport, body: bodyNone, handle: unpaged(e.Access.MailTexts)},
		{method: put, path: "/staff/v1/mail-texts/{textId}", name: "mail_texts.update", access: accessAdmin, area: staff.Project, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyJSON, handle: byIDWithBody(e.Access.PutMailText)},
		{method: del, path: "/staff/v1/mail-texts/{textId}", name: "mail_texts.delete", access: accessAdmin, area: staff.Project, data: dataNone, approval: approvalNever, priority: priorityNormal, body: bodyNone, handle: deleteByID(e.Access.DeleteMailText)},
	}
}
